package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Consistency;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.StateMachine;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** One scenario for each rule by which the leader judges the entries after the marker. */
@Tag("slow")
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, false", "raft, true"})
class LeaderVerdictTest {
    private static final long FOR_EVER_MICROS = 600_000_000;

    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    private ShopCluster cluster;
    private SimCluster sim;
    private String leader;
    private String follower;
    private String third;

    /** Needs a class that the release {@code QUIRKY} lacks, or that all releases lack. */
    record Print(boolean isMissingEverywhere) implements Command<Shop, Boolean> {
        @Override
        public Boolean apply(Shop shop, Context context) {
            shop.lines.add("printed");
            if (isMissingEverywhere || shop.release == Release.QUIRKY) {
                throw new NoClassDefFoundError("Printer");
            }
            return true;
        }
    }

    private StateMachine<Shop> machine(Release release) {
        return Shop.plain(release, isStored).failingAlone().command(4, Print.class);
    }

    @BeforeEach
    void start() {
        cluster = new ShopCluster(SimSetup.of(Quorate.with().protocol(protocol), 1), machine(Release.BUGGY));
        sim = cluster.sim;
        cluster.untilAllServe();
        findRoles();
        put(follower, "first");
        sim.runFor(2_100); // The leader now tries undecided entries.
    }

    private void findRoles() {
        leader = cluster.leader();
        follower = sim.others(leader).get(0);
        third = sim.others(leader).get(1);
    }

    private CompletableFuture<Outcome<Integer>> propose(String node, String name) {
        return cluster.replica(node).propose(new Put(name));
    }

    private void put(String node, String name) {
        cluster.result(propose(node, name));
    }

    private CommandFailedException failure(CompletableFuture<?> future) {
        Throwable thrown =
                cluster.done(future).handle((result, failure) -> failure).join();
        assertThat(thrown).isInstanceOf(CommandFailedException.class);
        return (CommandFailedException) thrown;
    }

    private void assertViews(List<String> nodes, String... lines) {
        nodes.forEach(node -> assertThat(cluster.view(node)).as(node).containsExactly(lines));
    }

    private void hang(String node, long micros) {
        Hang.applier(sim.node(node), micros);
    }

    private void lead(String node) {
        cluster.done(cluster.replica(node)
                .transferLeadership(NodeId.of(node))
                .result()
                .toCompletableFuture());
        cluster.untilAllServe();
        findRoles();
    }

    @Test
    void anOriginThatCrashesBeforeTheVerdictHoldsUpNobody() {
        hang(leader, 200_000);
        var unused = propose(third, "bug");
        sim.runFor(100);
        sim.crash(third);
        put(follower, "after");
        assertViews(List.of(leader, follower), "created", "first", "after");
    }

    @Test
    void allNodesCrashBeforeTheVerdictAndServeAgain() {
        sim.names().forEach(node -> hang(node, FOR_EVER_MICROS));
        List.of("bug1", "good", "bug2").forEach(name -> propose(third, name));
        sim.runFor(100);
        sim.names().forEach(sim::crash);
        sim.names().forEach(sim::restart);
        cluster.untilAllServe();
        assertViews(sim.names(), "created", "first", "good");
    }

    @Test
    void aLeaderWhoseStateMachineHangsHandsOver() {
        hang(leader, FOR_EVER_MICROS);
        long began = sim.nowMillis();
        put(follower, "after");
        assertThat(sim.nowMillis() - began).isLessThan(2_000);
        failure(propose(third, "bug"));
        assertThat(cluster.leader()).isNotEqualTo(leader);
    }

    @Test
    void theLeaderStaysIfAllStateMachinesAreSlow() {
        sim.names().forEach(node -> hang(node, node.equals(leader) ? 4_000_000 : 4_300_000));
        put(follower, "slow");
        assertThat(cluster.leader()).isEqualTo(leader);
    }

    @Test
    void aLeaderThatIsCutOffShowsNothingOfItsTrialAndAnswersLocalReadsAgain() {
        sim.isolate(leader);
        CompletableFuture<Outcome<Integer>> lost = propose(leader, "lost");
        sim.runFor(50);
        long began = sim.nowMillis();
        assertThat(cluster.result(cluster.replica(leader).read(Shop::view, Consistency.LOCAL)))
                .containsExactly("created", "first");
        assertThat(sim.nowMillis() - began).isLessThan(1_500);
        assertThat(lost).isNotDone();
    }

    @Test
    void aTrialOfAnEntryThatTheNextLeaderHasReplacedIsUndone() {
        sim.isolate(leader);
        hang(leader, 4_000_000);
        CompletableFuture<Outcome<Integer>> replaced = propose(leader, "replaced");
        put(follower, "decided");
        sim.heal();
        cluster.result(replaced);
        assertViews(sim.names(), "created", "first", "decided", "replaced");
    }

    /** The failure undoes the trial of the command before it. A second trial of that command could contradict its verdict. */
    @Test
    void aCommandThatHasItsVerdictIsNotTriedAgain() {
        List<String> tried = new ArrayList<>();
        cluster.upgrade(
                third,
                Shop.plain(Release.BUGGY, isStored, tried::add).failingAlone().command(4, Print.class));
        cluster.untilAllServe();
        lead(third);
        List.of("a", "b").forEach(name -> put(leader, name)); // Each success doubles the length of a trial.
        tried.clear();

        var unused = propose(leader, "good");
        CompletableFuture<Outcome<Integer>> failed = propose(leader, "bug");
        put(leader, "after");

        failure(failed);
        assertThat(tried).containsExactly("good", "after");
        assertViews(sim.names(), "created", "first", "a", "b", "good", "after");
    }

    @Test
    void aCorrectedFollowerSkipsWhatFailsOnTheLeader() {
        cluster.upgrade(third, machine(Release.FIXED));
        cluster.untilAllServe();
        hang(leader, 200_000); // The command is decided long before its verdict.
        failure(propose(third, "bug"));
        assertViews(sim.names(), "created", "first");
    }

    /** The leader goes second, so it has the choice between a corrected successor and an old one. */
    @Test
    void aRollingUpgradeToTheCorrectionDegradesNobody() {
        for (boolean isSwapped : List.of(false, true)) {
            start();
            List<String> order = isSwapped ? List.of(third, leader, follower) : List.of(follower, leader, third);
            for (String node : order.subList(0, 2)) {
                cluster.upgrade(node, machine(Release.FIXED));
                cluster.untilAllServe();
                sim.runFor(600);
                failure(propose(node, "bug"));
            }
            cluster.upgrade(order.get(2), machine(Release.FIXED));
            cluster.untilAllServe();
            put(order.get(2), "bug");
            assertViews(sim.names(), "created", "first", "bug");
        }
    }

    @Test
    void aFollowerThatThrowsAtASuccessIsDegradedUntilItsUpgrade() {
        cluster.upgrade(third, machine(Release.FIXED));
        cluster.untilAllServe();
        lead(third);
        put(leader, "bug");
        cluster.until("the failures", () -> cluster.is(follower, State.DEGRADED) && cluster.is(third, State.DEGRADED));
        List.of(follower, third).forEach(node -> cluster.upgrade(node, machine(Release.FIXED)));
        cluster.untilAllServe();
        assertViews(sim.names(), "created", "first", "bug");
    }

    @Test
    void aClassThatOnlyTheLeaderLacksLetsTheCommandFailAlone() {
        cluster.upgrade(third, machine(Release.QUIRKY));
        cluster.untilAllServe();
        lead(third);
        failure(cluster.replica(follower).propose(new Print(false)));
        assertThat(cluster.leader()).isEqualTo(leader);
        assertViews(sim.names(), "created", "first");
    }

    @Test
    void aClassThatAllNodesLackLetsTheCommandFailAlone() {
        assertThat(failure(cluster.replica(follower).propose(new Print(true))).reason())
                .contains("Printer");
        assertViews(sim.names(), "created", "first");
    }

    /** As after a command that ends the process of each leader: one node is left, and has no leader. */
    @Test
    void anOperatorSkipsAnEntryBeforeTheNextLeaderTriesIt() throws IOException {
        sim.names().forEach(node -> hang(node, node.equals(follower) ? 200_000 : FOR_EVER_MICROS));
        var unused = propose(follower, "deadly");
        sim.runFor(100);
        sim.crash(leader);
        sim.crash(third);
        sim.runFor(4_000);
        String note = String.join("", cluster.admin(follower).status().notes());
        long index = Long.parseLong(note.replaceAll(".* skip ([0-9]+).*", "$1"));
        assertThatThrownBy(() -> cluster.admin(follower).skip(index + 1)).hasMessageContaining("but on index " + index);
        assertThat(cluster.admin(follower).planSkip(index).steps().get(0))
                .as("the log continues this sentence with the second step")
                .doesNotContain(". ");

        sim.at(sim.nowMillis() + 500, () -> List.of(leader, third).forEach(sim::restart));
        cluster.admin(follower).skip(index);

        cluster.untilAllServe();
        assertThat(cluster.admin(third).status().notes()).anyMatch(text -> text.contains("an operator has skipped it"));
        assertViews(sim.names(), "created", "first");
        assertThatThrownBy(() -> cluster.admin(follower).skip(index))
                .hasMessageContaining("does not wait")
                .hasMessageContaining("nor on any other")
                .hasMessageNotContaining("names the entry");
    }

    /** The applier returns just before or just after the order. A commit can then cover the verdict within the same tick. */
    @Test
    void theOperatorLearnsWhetherTheEntryWasSkipped() {
        SnapshotPolicy always = new SnapshotPolicy(1, 1 << 20, 1, 0, 0, 10, 1 << 20);
        SimSetup setup = SimSetup.of(Quorate.with().protocol(protocol), 1).withNodes(1);
        cluster = new ShopCluster(setup.withSnapshots(always, TransferSettings.DEFAULT), machine(Release.BUGGY));
        sim = cluster.sim;
        String node = cluster.leader();
        put(node, "first");
        Set<Boolean> answers = new HashSet<>();
        for (int millis = 0; millis < 30; millis++) {
            hang(node, 1_500_000 + 1_000 * millis);
            var slow = propose(node, "slow" + millis);
            sim.runFor(1_500);
            long index = sim.decided();
            boolean isSkipped = catchThrowable(() -> cluster.admin(node).skip(index)) == null;
            assertThat(cluster.done(slow).isCompletedExceptionally())
                    .as("the failure of a command that ends %d ms after the order", millis)
                    .isEqualTo(isSkipped);
            answers.add(isSkipped);
            sim.runFor(2_001);
        }
        assertThat(answers).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void aNodeThatStartsAloneTakesTheOrderAfterAnEntryHasEndedAll() throws IOException {
        sim.names().forEach(node -> hang(node, FOR_EVER_MICROS));
        var unused = propose(follower, "deadly");
        sim.runFor(100);
        sim.names().forEach(sim::crash);
        sim.restart(follower);
        sim.runFor(1_000);
        String note = String.join("", cluster.admin(follower).status().notes());

        sim.at(sim.nowMillis() + 500, () -> List.of(leader, third).forEach(sim::restart));
        cluster.admin(follower).skip(Long.parseLong(note.replaceAll(".* skip ([0-9]+).*", "$1")));

        cluster.untilAllServe();
        assertViews(sim.names(), "created", "first");
    }

    @Test
    void theEarlierReleaseServesAgainAfterAMigrationThatHasNotEnded() {
        StateMachine<Shop> second = Shop.second(machine(Release.FIXED));
        for (String node : List.of(follower, leader)) {
            cluster.upgrade(node, second);
            cluster.untilAllServe();
        }
        lead(leader);
        long last = sim.decided();
        cluster.upgrade(third, second);
        sim.names().forEach(node -> hang(node, FOR_EVER_MICROS));
        sim.runFor(1_000);
        assertThat(sim.decided()).isGreaterThan(last);

        sim.names().forEach(sim::crash);
        sim.names().forEach(node -> sim.restart(node, machine(Release.FIXED)));
        cluster.untilAllServe();
        put(follower, "after");
        assertViews(sim.names(), "created", "first", "after");
        assertThat(cluster.replica(third).metrics().value(Metric.COMMANDS_THROWN))
                .isPositive();

        for (String node : sim.names()) {
            cluster.upgrade(node, second.version(3));
            cluster.untilAllServe();
        }
        cluster.until("the switch", () -> cluster.replica(third).status().version() == 3);
        assertViews(sim.names(), "created", "first", "after", "migrated");
    }

    @Test
    void aCommandAndItsVerdictShareOneSync() {
        long before = syncs();
        IntStream.range(0, 200).forEach(i -> put(leader, "put" + i));
        assertThat(syncs() - before).isBetween(200L * 2, 220L * 3);
    }

    private long syncs() {
        return sim.names().stream()
                .mapToLong(node -> cluster.replica(node)
                        .metrics()
                        .histogram(Metric.FSYNC_DURATION)
                        .count())
                .sum();
    }

    /** Counts the commands of a client that sends one at a time, for some seconds. */
    private int throughput(Replica<Shop> replica) {
        AtomicInteger decided = new AtomicInteger();
        for (long end = sim.nowMillis() + 2_000; sim.nowMillis() < end; decided.incrementAndGet()) {
            cluster.result(replica.part(Shop.TILL).propose(new Shop.Pay(1)));
        }
        return decided.get();
    }

    @Test
    void aClientWithBadRequestsLeavesTheOthersHalfOfTheirThroughput() {
        int alone = throughput(cluster.replica(follower));
        Client<Shop> bad = new SimClient<>(sim, machine(Release.BUGGY), List.of(third)).client();
        List<CompletableFuture<Outcome<Integer>>> sent = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            sim.at(
                    sim.nowMillis() + 100L * i,
                    () -> IntStream.range(0, 100).forEach(n -> sent.add(bad.propose(new Put("bug")))));
        }
        throughput(cluster.replica(follower)); // The bad client has some credit.

        // One measurement varies by a tenth from seed to seed.
        int mean = (throughput(cluster.replica(follower)) + throughput(cluster.replica(follower))) / 2;
        assertThat(mean).isGreaterThan(alone / 2);
        assertThat(sent).anyMatch(CompletableFuture::isCompletedExceptionally);
        assertViews(sim.names(), "created", "first");
    }

    @Test
    void aLocalCallerThatAwaitsEachFailureIsSlowedAndLosesNoCommand() {
        int alone = throughput(cluster.replica(follower));
        List<Outcome<Integer>> undecided = new ArrayList<>();
        failForEver(undecided);
        throughput(cluster.replica(follower));

        assertThat(throughput(cluster.replica(follower))).isGreaterThan(alone * 3 / 5);
        put(third, "good");
        assertThat(undecided).isEmpty();
    }

    private void failForEver(List<Outcome<Integer>> undecided) {
        var unused = propose(third, "bug").whenComplete((outcome, failure) -> {
            if (outcome != null) {
                undecided.add(outcome);
            }
            failForEver(undecided);
        });
    }

    @Test
    void aLocalFloodOfBadRequestsEndsAsOverloaded() {
        List<CompletableFuture<Outcome<Integer>>> crowded = flood(3_000);
        sim.runFor(20);
        put(follower, "good");

        crowded.forEach(cluster::done);
        assertThat(crowded)
                .filteredOn(one -> !one.isCompletedExceptionally())
                .isNotEmpty()
                .as("refused, or in memory also dropped by a probe")
                .allMatch(one -> one.join() instanceof Outcome.Overloaded
                        || (!isStored && one.join() instanceof Outcome.Dropped));
    }

    @Test
    void aLocalCallerWithBadRequestsIsRefusedOnlyWhileOthersWait() {
        List<CompletableFuture<Outcome<Integer>>> lonely = flood(700);
        cluster.done(lonely.get(lonely.size() - 1));
        assertThat(lonely).allMatch(CompletableFuture::isCompletedExceptionally);

        // Good commands of its class widen the window, so that the whole flood enters the log.
        IntStream.range(0, 6_000)
                .mapToObj(i -> cluster.replica(third).part(Shop.TILL).propose(new Shop.Pay(1)))
                .toList()
                .forEach(cluster::done);
        List<CompletableFuture<Outcome<Long>>> crowded = IntStream.range(0, 3_000)
                .mapToObj(i -> cluster.replica(third).part(Shop.TILL).propose(new Shop.Pay(-1)))
                .toList();
        sim.runFor(20);
        put(follower, "good");
        assertThat(cluster.done(crowded.get(crowded.size() - 1)).join())
                .isInstanceOfSatisfying(
                        Outcome.Dropped.class,
                        dropped -> assertThat(dropped.reason()).contains("refused"));
        sim.runFor(3_000);
        put(third, "forgiven");
        assertViews(sim.names(), "created", "first", "good", "forgiven");
    }

    private List<CompletableFuture<Outcome<Integer>>> flood(int count) {
        return IntStream.range(0, count).mapToObj(i -> propose(third, "bug")).toList();
    }

    @Test
    void aCallerWhoseCommandsSometimesThrowIsNeverRefused() {
        for (int i = 0; i < 100; i++) {
            CompletableFuture<Outcome<Integer>> wrong = propose(third, "bug");
            IntStream.range(0, 5)
                    .forEach(n -> List.of(third, follower)
                            .forEach(node -> cluster.result(
                                    cluster.replica(node).part(Shop.TILL).propose(new Shop.Pay(1)))));
            failure(wrong);
        }
    }
}
