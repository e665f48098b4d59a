package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.StateMachine;
import io.quorate.internal.admin.AdminRequest;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.support.Ticks;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Orders of events in which a trial does not come true, and which {@link FailingSeedsTest} reaches too rarely. */
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, false", "raft, true"})
@Tag("slow")
class UndoneTrialTest {
    private static final SnapshotPolicy SHORT_LOG = new SnapshotPolicy(10, 1 << 20, 1, 0, 1 << 30, 12, 1 << 30);
    private static final ReplicaLimits SMALL_CACHE = new ReplicaLimits(
            true,
            ReplicaLimits.DEFAULT.deadlineTicks(),
            ReplicaLimits.DEFAULT.pendingBytes(),
            ReplicaLimits.DEFAULT.commandBytes(),
            1 << 20,
            256,
            ReplicaLimits.DEFAULT.inboxBytes(),
            ReplicaLimits.DEFAULT.waitingReads());

    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    /** The commands of all trials on all nodes, in their order. */
    private final List<String> tried = new ArrayList<>();

    private Consumer<String> inTrial = name -> {};
    private ShopCluster cluster;
    private SimCluster sim;
    private String leader;
    private String follower;

    private SimSetup setup() {
        return SimSetup.of(Quorate.with().protocol(protocol), 1);
    }

    private StateMachine<Shop> machine() {
        return Shop.plain(Release.FIXED, isStored, this::attempt).failingAlone();
    }

    private void start(SimSetup setup) {
        cluster = new ShopCluster(setup, machine());
        sim = cluster.sim;
        cluster.untilAllServe();
        leader = cluster.leader();
        follower = sim.others(leader).get(0);
        put(4); // A trial can now have several entries.
        sim.runFor(2_100); // The leader now tries undecided entries.
        tried.clear();
    }

    private void attempt(String name) {
        tried.add(name);
        inTrial.accept(name);
    }

    private CompletableFuture<Outcome<Integer>> propose(String node, String name) {
        return cluster.replica(node).propose(new Put(name));
    }

    private void put(int count) {
        IntStream.range(0, count).forEach(i -> cluster.result(propose(follower, "put")));
    }

    private void hangLeader(long micros) {
        Hang.applier(sim.node(leader), micros);
    }

    private void hangDiskOfLeader(long micros) {
        Hang.writer(sim.node(leader), micros);
    }

    private List<String> commonView() {
        cluster.untilAllServe();
        List<String> view = cluster.view(follower);
        sim.names().forEach(node -> assertThat(cluster.view(node)).as(node).isEqualTo(view));
        return view;
    }

    @Test
    void followersUndoACommandThatFailsOnTheirLateLeader() {
        start(setup());
        inTrial = name -> {
            if (tried.size() == 3) {
                throw new IllegalStateException("only on the leader");
            }
        };
        hangLeader(700_000);
        assertThat(cluster.done(propose(follower, "disputed"))).isCompletedExceptionally();
        assertThat(commonView()).doesNotContain("disputed", Shop.HALF);
    }

    @Test
    void aTrialIsUndoneIfASnapshotReplacesItsEntries() {
        start(setup().withSnapshots(SHORT_LOG, setup().transfers()).withDeadline(Ticks.ofMillis(20_000)));
        cluster.result(propose(leader, "before")); // A rewind would have to replay this entry.
        sim.isolate(leader);
        hangLeader(10_000_000);
        CompletableFuture<Outcome<Integer>> replaced = propose(leader, "replaced");
        put(30);
        // Messages from before the snapshot would truncate the log, which also voids the trial.
        sim.others(leader).forEach(sim::crash);
        sim.others(leader).forEach(sim::restart);
        put(1);
        sim.heal();
        cluster.until("the snapshot", () -> sim.snapshotsFetched() > 0);
        put(1);
        assertThat(replaced).isNotDone();

        if (cluster.done(replaced).join() instanceof Outcome.Decided<Integer> decided) {
            assertThat(decided.result()).isEqualTo(commonView().indexOf("replaced"));
        }
        assertThat(tried).contains("replaced");
        assertThat(cluster.result(propose(leader, "after")))
                .isEqualTo(commonView().indexOf("after"));
    }

    @Test
    void anEntryThatIsReplacedWhileTheLeaderReadsItIsNotApplied() {
        start(setup().with(SMALL_CACHE));
        String tooLongForTheCache = "x".repeat(1_000);
        inTrial = name -> hangLeader(100_000); // The next trial begins when its entry is on the disk only.
        put(1);
        inTrial = name -> {};
        sim.isolate(leader);
        CompletableFuture<Outcome<Integer>> replaced = propose(leader, tooLongForTheCache);
        sim.runFor(50);
        hangDiskOfLeader(2_500_000);
        put(3);
        assertThat(tried).containsOnly("put");
        sim.heal();
        assertThat(cluster.result(replaced)).isEqualTo(commonView().indexOf(tooLongForTheCache));
    }

    /** A snapshot is due after each entry, so the stamp before the command is a chunk of its own. */
    @Test
    void aLeaderThatIsCutOffShowsNoUndecidedStamp() {
        start(setup().withSnapshots(new SnapshotPolicy(1, 1 << 20, 1, 0, 1 << 30, 12, 1 << 30), setup().transfers()));
        sim.isolate(leader);
        var unused = propose(leader, "undecided");
        sim.runFor(100);
        assertThat(sim.status(leader).orElseThrow().last()).isGreaterThan(sim.decided() + 1);
        assertThat(cluster.replica(leader).status().applied()).isEqualTo(sim.decided());
    }

    @Test
    void aSlowTrialLeavesItsOtherEntriesToTheNextOne() {
        start(setup());
        inTrial = name -> {
            if (name.equals("slow")) { // The loop goes on while the applier is within the command.
                hangLeader(101_000);
                sim.runFor(100);
            }
        };
        CompletableFuture<List<String>> triedAtTheAnswer =
                propose(leader, "slow").thenApply(outcome -> List.copyOf(tried));
        cluster.result(propose(leader, "next"));
        assertThat(triedAtTheAnswer).isCompletedWithValue(List.of("slow"));
        assertThat(tried).containsExactly("slow", "next");
        assertThat(commonView()).endsWith("put", "slow", "next");
    }

    @Test
    void theBackupOfADegradedLeaderHasNothingOfItsTrial(@TempDir Path directory) throws IOException {
        start(setup());
        inTrial = name -> {
            if (name.equals("huge")) {
                throw new OutOfMemoryError("Java heap space");
            }
        };
        sim.isolate(leader);
        List.of("undecided", "huge").forEach(name -> propose(leader, name));
        cluster.until("the failure", () -> cluster.is(leader, State.DEGRADED));
        assertThat(tried).containsExactly("undecided", "huge");

        Path file = directory.resolve("backup");
        cluster.admin(leader).backup(new AdminRequest.Backup(true), file, false, (done, all) -> {});
        assertThat(file).content(StandardCharsets.ISO_8859_1).contains("put").doesNotContain("undecided");
    }
}
