package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.Replica;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.internal.change.DryRun;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster that serves before a change also serves during and after it, or the change is refused and names the node. */
@Tag("slow")
class ServingMembersTest {
    private static final long TIMEOUT_MILLIS = 200_000;
    private static final long SERVED_MILLIS = 1_000;
    private static final String[] NEW = {"n4", "n5", "n6"};

    private SimCluster cluster;
    private String leader;
    private List<String> followers;
    private int commands;
    private final List<String> progress = new ArrayList<>();

    private static SimSetup setup(Protocols protocol) {
        return SimSetup.of(protocol.factory(), 6).withNodes(3).withLater(3);
    }

    private void start(SimSetup setup) {
        cluster = new SimCluster(setup);
        cluster.world.expectsDegraded = true;
        cluster.runFor(4_000);
        leader = cluster.leader().orElseThrow();
        followers = configuration().voterIds().stream()
                .map(NodeId::text)
                .filter(node -> !node.equals(leader))
                .toList();
    }

    private Replica<?> replica() {
        return cluster.replica(leader).orElseThrow();
    }

    private Configuration configuration() {
        return replica().status().configuration().orElseThrow();
    }

    private Configuration voters(String... names) {
        return configuration().withVoters(names);
    }

    /** Makes a change while a client writes at any node that serves, and checks that no write waits for long. */
    private Result whileWriting(Change change) {
        change.onProgress(step -> progress.add(step.detail()));
        CompletableFuture<Result> result = change.result().toCompletableFuture();
        long end = cluster.nowMillis() + TIMEOUT_MILLIS;
        while (!result.isDone()) {
            assertThat(cluster.nowMillis()).as("%s", change.progress()).isLessThan(end);
            write();
            cluster.runFor(200);
        }
        write();
        return result.join();
    }

    private void write() {
        long end = cluster.nowMillis() + SERVED_MILLIS;
        Operation write = null;
        while (write == null || !write.isDecided()) {
            assertThat(cluster.nowMillis()).as(cluster::statuses).isLessThan(end);
            if (write == null || write.outcome().isPresent()) {
                write = cluster.leader()
                        .map(node -> cluster.propose(node, "c" + commands++))
                        .orElse(null);
            }
            cluster.runFor(5);
        }
    }

    private Result.Refused refusal(Change change) {
        Result result = whileWriting(change);
        assertThat(result).isInstanceOf(Result.Refused.class);
        return (Result.Refused) result;
    }

    private void assertIsDone(Configuration next) {
        assertThat(whileWriting(replica().reconfigure(next))).isInstanceOf(Result.Done.class);
    }

    private DryRun dryRun(Configuration next) throws IOException {
        return SimOperator.at(cluster, leader).dryRun(new ChangeRequest.Reconfigure(next));
    }

    private void degrade(String node) {
        cluster.node(node).life().orElseThrow().ledger.breakDown();
    }

    private void restart(String node) {
        cluster.crash(node);
        cluster.restart(node);
    }

    @ParameterizedTest
    @EnumSource
    void aMoveToDegradedNodesIsRefusedUntilTheyAreRepaired(Protocols protocol) throws IOException {
        start(setup(protocol));
        write();
        List.of(NEW).forEach(this::degrade);

        Result.Refused refused = refusal(replica().reconfigure(voters(NEW)));

        assertThat(refused.reason()).contains(NEW).contains("cannot serve", "status", "stays a learner");
        assertThat(refused.retry()).isFalse();
        assertThat(dryRun(voters(NEW))).satisfies(plan -> {
            assertThat(plan.possible()).isFalse();
            assertThat(plan.steps().get(0)).contains("n4 cannot serve");
        });
        List.of(NEW).forEach(this::restart);
        assertIsDone(voters(NEW));
    }

    /** A new learner lacks a quorum until the voters' first reports arrive. */
    @ParameterizedTest
    @EnumSource
    void aDryRunAcceptsALearnerThatHasJustJoined(Protocols protocol) throws IOException {
        for (long seed = 1; seed <= 10; seed++) {
            start(SimSetup.of(protocol.factory(), seed).withNodes(3).withLater(1));
            replica().addLearner(NodeId.of("n4"), false);
            assertThat(cluster.runUntil(() -> configuration().members().size() == 4, 5_000))
                    .isTrue();
            for (long end = cluster.nowMillis() + 1_000; cluster.nowMillis() < end; cluster.runFor(2)) {
                assertThat(dryRun(voters(leader, followers.get(0), "n4")).steps())
                        .as("seed %d", seed)
                        .noneMatch(step -> step.contains("makes no progress"));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLearnerThatIsAwaitedMustServe(Protocols protocol) {
        start(setup(protocol));
        write();
        degrade("n4");

        assertThat(refusal(replica().addLearner(NodeId.of("n4"), true)).reason())
                .contains("n4 cannot serve");
        assertThat(whileWriting(replica().addLearner(NodeId.of("n4"), false))).isInstanceOf(Result.Done.class);
    }

    @ParameterizedTest
    @EnumSource
    void theLastVotersThatServeAreNotRemoved(Protocols protocol) {
        start(setup(protocol));
        degrade(followers.get(0));
        write();
        cluster.runFor(2_000);

        assertThat(refusal(replica().reconfigure(voters(followers.get(0)))).reason())
                .contains(followers.get(0) + " cannot serve");
    }

    @ParameterizedTest
    @EnumSource
    void degradedVotersCanBeReplacedOneByOne(Protocols protocol) {
        start(setup(protocol).withNodes(5));
        followers.forEach(this::degrade);
        write();
        cluster.runFor(2_000);

        assertIsDone(voters(leader, followers.get(0), followers.get(1), followers.get(2), "n6"));
    }

    @ParameterizedTest
    @EnumSource
    void aClusterInWhichNoVoterServesCanStillChange(Protocols protocol) {
        start(setup(protocol));
        cluster.names().forEach(this::degrade);
        cluster.propose(leader, "fails everywhere");
        cluster.runFor(3_000);

        CompletableFuture<Result> result =
                replica().reconfigure(voters(NEW)).result().toCompletableFuture();

        assertThat(cluster.runUntil(result::isDone, 5_000)).isTrue();
        assertThat(result.join()).isInstanceOf(Result.Done.class);
    }

    @ParameterizedTest
    @EnumSource
    void aRemovalBesideADeadVoterNamesIt(Protocols protocol) throws IOException {
        start(setup(protocol));
        String dead = followers.get(0);
        cluster.crash(dead);
        cluster.runFor(4_000);

        assertThat(dryRun(voters(leader, dead)).possible()).isFalse();
        Result.Refused refused = refusal(replica().reconfigure(voters(leader, dead)));

        assertThat(refused.reason())
                .containsAnyOf(dead + " cannot serve, because it is silent", "replace them: [" + dead + "]");
        assertThat(refused.retry()).isTrue();
        assertIsDone(voters(leader, followers.get(1)));
    }

    /** No connection breaks, and the voter's last report is fresh. */
    @ParameterizedTest
    @EnumSource
    void aChangeThatNeedsAVoterWhichHasJustFallenSilentIsRefused(Protocols protocol) {
        start(setup(protocol));
        write();
        String silent = followers.get(0);
        cluster.isolate(silent);

        assertThat(refusal(replica().reconfigure(voters(leader, silent))).reason())
                .contains(silent);
    }

    /** Scripts retry on exit code 6, so the answer must not depend on whether the learner's last report is still fresh. */
    @ParameterizedTest
    @EnumSource
    void thePromotionOfAStoppedLearnerCanBeRetriedHoweverLongAgoItStopped(Protocols protocol) {
        for (int stoppedMillis : new int[] {200, 1_500, 2_500, 6_000}) {
            for (boolean missesAWrite : new boolean[] {false, true}) {
                start(setup(protocol));
                assertThat(whileWriting(replica().addLearner(NodeId.of("n4"), true)))
                        .isInstanceOf(Result.Done.class);
                cluster.runFor(2_000);
                cluster.crash("n4");
                if (missesAWrite) {
                    write();
                }
                cluster.runFor(stoppedMillis);
                Configuration next = voters(leader, followers.get(0), "n4");

                Result.Refused refused = refusal(replica().reconfigure(next));

                assertThat(refused.retry())
                        .as("after %d ms: %s", stoppedMillis, refused)
                        .isTrue();
                cluster.restart("n4");
                assertIsDone(next);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aNewNodeThatRunsButCannotBeReachedIsNamed(Protocols protocol) {
        start(setup(protocol).withLater(0));
        cluster.world.network.closePort(NodeId.of("n4"));
        cluster.join("n4");
        cluster.runFor(2_000);

        assertThat(refusal(replica().reconfigure(voters(leader, followers.get(0), "n4")))
                        .reason())
                .contains("n4 runs, but " + leader + " cannot connect to it", "firewall");
    }

    @ParameterizedTest
    @EnumSource
    void aDownloadThatOutlastsTheLogIsNamed(Protocols protocol) {
        // The window is too small for the entries that the new node could otherwise collect during a download.
        start(setup(protocol)
                .withBallast(50_000)
                .withSnapshots(
                        new SnapshotPolicy(10, 1 << 30, 1, 2, 1 << 30, 20, 1 << 30),
                        new TransferSettings(256, 512, 5_000, 1 << 30, 6_000)));
        for (int i = 0; i < 30; i++) {
            write();
        }
        Configuration next = voters(leader, followers.get(0), "n4");

        Result.Refused refused = refusal(replica().reconfigure(next));

        assertThat(refused.reason()).contains("n4 cannot serve", "outlasts the log", "snapshots.max-log-entries");
        assertThat(refused.retry()).isTrue();
        CompletableFuture<Result> withoutLoad = replica()
                .reconfigure(voters(leader, followers.get(0), "n4"))
                .result()
                .toCompletableFuture();
        cluster.runUntil(withoutLoad::isDone, TIMEOUT_MILLIS);
        assertThat(withoutLoad.getNow(null)).isInstanceOf(Result.Done.class);
    }

    /** The voter's log is less than a second old, but it has missed a burst of commands during its restart. */
    @ParameterizedTest
    @ValueSource(ints = {0, 500, 1_000})
    void aLargerQuorumWaitsForTheDownloadOfAVoterThatHasJustReturned(int quietMillis) {
        SnapshotPolicy shortLog = new SnapshotPolicy(10, 1 << 30, 1, 2, 1 << 30, 20, 1 << 30);
        start(setup(Protocols.OMNIPAXOS).withSnapshots(shortLog, TransferSettings.DEFAULT));
        cluster.runFor(quietMillis);
        String late = followers.get(0);
        cluster.crash(late);
        for (int i = 0; i < 50; i++) {
            write();
        }
        cluster.restart(late);
        Hang.snapshots(cluster.node(late), 8_000_000);
        long begin = cluster.nowMillis();

        assertIsDone(configuration().withQuorums(new Quorums(1, 3)));

        assertThat(cluster.nowMillis() - begin).isBetween(8_000L, 10_000L);
    }

    @ParameterizedTest
    @EnumSource
    void aShrinkWaitsUntilAQuorumOfTheNextVotersHasTheLog(Protocols protocol) {
        start(setup(protocol).withNodes(5).withLater(0).withMessages(2_048));
        List<String> late = followers.subList(0, 2);
        late.forEach(cluster::crash);
        for (int i = 0; i < 4_000; i++) {
            cluster.propose(leader, commands++ + "x".repeat(240));
            cluster.runFor(i % 20 == 0 ? 10 : 0);
        }
        cluster.runFor(1_000);
        cluster.traffic().limit(100_000);
        late.forEach(cluster::restart);
        cluster.runFor(1_500);

        assertIsDone(voters(leader, late.get(0), late.get(1)));

        assertThat(progress).anyMatch(detail -> detail.contains(late.get(0) + " catches up"));
    }
}
