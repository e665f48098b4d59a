package io.quorate.system.sim.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.autopilot.Fleet;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.UnevenCluster.Jam;
import io.quorate.system.sim.overload.UnevenCluster.Print;
import io.quorate.system.sim.overload.UnevenCluster.Work;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader hands over if another voter would serve the cluster better, and stays otherwise. */
@Tag("slow")
@ParameterizedClass(name = "{0}")
@ValueSource(strings = {"omnipaxos", "raft"})
class LaggingLeaderTest {
    private static final Shape FAILING_ALONE = new Shape(false, true, 0);
    private static final int RECOVERY_MILLIS = 15_000;

    @Parameter
    String protocol;

    private UnevenCluster cluster;
    private SimCluster sim;
    private String leader;
    private String follower;
    private int leaderships;

    private void start(Shape shape) {
        start(shape, 3, world -> {});
    }

    private void start(Shape shape, int voters, Consumer<SimWorld> prepare) {
        cluster = new UnevenCluster(
                SimSetup.of(Quorate.with().protocol(protocol), 1).withNodes(voters), shape, prepare);
        sim = cluster.sim;
        findRoles();
    }

    private void findRoles() {
        leader = sim.leader().orElseThrow();
        follower = sim.others(leader).get(sim.names().size() - 2);
        leaderships = sim.leaderships();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Sends 20 commands a second, which need a part of the time of a normal node. */
    private Calls load(int percent) {
        return new Calls(sim).every(50_000, () -> cluster.replica(follower).propose(new Work(500 * percent)));
    }

    private void failEvery(long millis, String node, Print command) {
        var unused = cluster.replica(node).propose(command);
        sim.at(sim.nowMillis() + millis, () -> failEvery(millis, node, command));
    }

    /** Sends a command directly after a cheap one, so that one trial has both. */
    private CompletableFuture<Outcome<Integer>> afterACheapOne(Command<Shop, Integer> command) {
        for (int i = 0; i < 3; i++) {
            result(cluster.replica(follower).propose(new Work(0))); // The first trials of a leader are short.
        }
        var unused = cluster.replica(follower).propose(new Work(0));
        return cluster.replica(follower).propose(command);
    }

    private <T> T result(CompletableFuture<Outcome<T>> future) {
        sim.await(() -> "an answer", future::isDone, 60_000);
        return future.join().orThrow();
    }

    private void assertRecovers(Calls calls) {
        sim.runFor(RECOVERY_MILLIS);
        assertThat(sim.leader().orElseThrow()).isNotEqualTo(leader);
        calls.forgetOutcomes();
        long began = sim.nowMillis();
        result(cluster.replica(follower).propose(new Shop.Put("set+timer")));
        sim.runFor(1_000);
        assertThat(result(cluster.replica(follower).read(Shop::view))).contains("timer");
        assertThat(sim.nowMillis() - began).isLessThan(3_000);
        assertThat(calls.finish().losses()).isEmpty();
    }

    private void assertLeaderHasStayed() {
        assertThat(sim.leaderships()).as("leaderships").isEqualTo(leaderships);
    }

    // The leader hands over

    @ParameterizedTest(name = "failing alone: {0}")
    @ValueSource(booleans = {true, false})
    void aSlowLeaderHandsOver(boolean failsAlone) {
        start(new Shape(false, failsAlone, 0));
        cluster.host(leader).slowness = 10;
        assertRecovers(load(20));
        assertThat(sim.leaderships()).isEqualTo(leaderships + 1);
    }

    @Tag("search")
    @ParameterizedTest(name = "failing alone: {0}, {1} times slower, load {2} %")
    @CsvSource({"true, 2, 45", "false, 2, 60", "true, 50, 20", "false, 50, 20"})
    void theLeadPassesASecondSlowNodeAmongFiveDistantVoters(boolean failsAlone, int slowness, int percent) {
        start(new Shape(true, failsAlone, 40), 5, world -> {});
        List<String> slow = List.of(leader, sim.others(leader).get(0));
        slow.forEach(node -> cluster.host(node).slowness = slowness);
        assertRecovers(load(percent));
        assertThat(sim.leader().orElseThrow()).isNotIn(slow);
    }

    /** The leader spends most of its time waiting for the decisions of its verdicts, and still limits the cluster. */
    @Tag("search")
    @ParameterizedTest(name = "round trip {0} ms")
    @ValueSource(ints = {140, 200})
    void aSlowLeaderWithDistantVerdictsHandsOver(int roundTrip) {
        start(new Shape(true, true, roundTrip));
        cluster.host(leader).slowness = 5;
        assertRecovers(load(8));
    }

    @Tag("search")
    @ParameterizedTest(name = "stored: {0}, {1} times slower")
    @CsvSource({"true, 10", "false, 10", "true, 50", "false, 50"})
    void aSlowLeaderHandsOverWhileCommandsThrow(boolean isStored, int slowness) {
        start(new Shape(isStored, true, 0));
        cluster.host(leader).slowness = slowness;
        failEvery(500, sim.others(leader).get(0), new Print(false));
        assertRecovers(load(isStored ? 10 : 4));
    }

    @Tag("search")
    @ParameterizedTest(name = "failing alone: {0}")
    @ValueSource(booleans = {true, false})
    void aLeaderWhoseWholeProcessIsThrottledHandsOver(boolean failsAlone) {
        start(new Shape(true, failsAlone, 0));
        throttle(leader);
        assertRecovers(load(40));
    }

    private void throttle(String node) {
        sim.node(node).pause(165_000);
        sim.at(sim.nowMillis() + 200, () -> throttle(node));
    }

    /** With verdicts, all wait for the disk of the leader until it has handed over. */
    @Tag("search")
    @ParameterizedTest(name = "failing alone: {0}")
    @ValueSource(booleans = {true, false})
    void aLeaderWithSlowSyncsUnderADatabaseHandsOverWithoutAPause(boolean failsAlone) {
        start(new Shape(true, failsAlone, 0));
        syncSlowly(leader);
        Calls calls = load(10);
        sim.runFor(failsAlone ? 3_000 : 0);
        for (int millis = 0; millis < RECOVERY_MILLIS; millis += 250) {
            long before = calls.count(Outcome.Decided.class);
            sim.runFor(250);
            assertThat(calls.count(Outcome.Decided.class))
                    .as("after %d ms", millis)
                    .isGreaterThan(before);
        }
        assertThat(sim.leaderships()).isEqualTo(leaderships + 1);
    }

    /** The trials of the followers expire in the pause, which is too short for an election. */
    @ParameterizedTest(name = "{0} ms")
    @ValueSource(ints = {1_000, 1_050})
    void aDegradedLeaderHandsOverAfterAPause(int millis) {
        start(FAILING_ALONE);
        cluster.host(leader).isHeapFull = true;
        var unused = cluster.replica(leader).propose(new Work(0));
        sim.runFor(500);
        sim.node(leader).pause(1_000L * millis);
        sim.runFor(3_000);
        result(cluster.replica(follower).propose(new Work(0)));
        assertThat(cluster.nodesIn(State.DEGRADED)).containsExactly(leader);
    }

    @Tag("search")
    @ParameterizedTest(name = "failing alone: {0}")
    @ValueSource(booleans = {true, false})
    void aHungLeaderHandsOverSoonAfterTheLongHangOfTheOthersHasEnded(boolean failsAlone) {
        start(new Shape(false, failsAlone, 0));
        cluster.host(leader).slowness = 100;
        var unused = cluster.replica(follower).propose(new Work(40_000_000));
        sim.runFor(46_000);
        assertThat(sim.leader().orElseThrow()).isNotEqualTo(leader);
    }

    @Test
    void aLeaderThatHangsInTheMiddleOfATrialHandsOver() {
        start(FAILING_ALONE);
        cluster.host(leader).slowness = 1_000;
        CompletableFuture<?> answer = afterACheapOne(new Work(10_000));
        sim.runFor(2_000);
        assertThat(answer).isCompletedWithValueMatching(Outcome.Decided.class::isInstance);
    }

    @Test
    @Tag("search")
    void aPreferredNodeGetsTheLeadBackOnlyWhenItIsFastAgain() {
        start(
                FAILING_ALONE,
                3,
                world -> world.membership = node -> new MemberSettings(
                        List.of(), Fleet.settings(3, "", node.id.text().equals("n1") ? 2 : 1)));
        sim.runFor(RECOVERY_MILLIS);
        findRoles();
        assertThat(leader).isEqualTo("n1");

        // As a follower, the node is just fast enough to look healthy.
        cluster.host(leader).slowness = 10;
        Calls peak = load(10);
        load(7);
        sim.await(() -> "a new leader", () -> sim.leaderships() > leaderships, RECOVERY_MILLIS);
        peak.finish();
        sim.runFor(60_000);
        assertThat(cluster.nodesIn(State.SERVING)).contains(leader);
        assertThat(sim.leaderships()).isEqualTo(leaderships + 1);

        cluster.host(leader).slowness = 1;
        sim.runFor(RECOVERY_MILLIS);
        assertThat(sim.leader()).contains(leader);
    }

    @Test
    void aLeaderThatUndoesAFailureDoesNotWaitForAnOlderVoterThatLags() {
        start(FAILING_ALONE);
        sim.crash(follower);
        sim.restart(follower);
        cluster.host(sim.others(leader).get(0)).slowness = 20;
        load(50);
        sim.runFor(RECOVERY_MILLIS);
        var unused = cluster.replica(follower).propose(new Print(false));
        sim.runFor(2_000);
        assertThat(sim.leader()).contains(follower);
    }

    // The leader stays

    @Test
    void theLeaderStaysIfAllNodesAreEquallySlow() {
        start(FAILING_ALONE);
        sim.names().forEach(node -> cluster.host(node).slowness = 10);
        load(20);
        sim.runFor(RECOVERY_MILLIS);
        assertLeaderHasStayed();
    }

    @ParameterizedTest(name = "stored: {0}, a round trip takes {1} ms, the command {2} ms")
    @CsvSource({"false, 0, 1200", "true, 40, 3000"})
    void theLeaderStaysInALongCommandThatFollowsACheapOne(boolean isStored, int roundTrip, int millis) {
        start(new Shape(isStored, true, roundTrip));
        result(afterACheapOne(new Work(1_000 * millis)));
        assertLeaderHasStayed();
    }

    /** The followers apply the cheap commands while the leader is in a long one, so they seem to need less time for an entry. */
    @ParameterizedTest(name = "{0} ms, then {1} cheap commands")
    @CsvSource({"1200, 100", "6000, 20"})
    void theLeaderStaysWhenLongCommandsAlternateWithCheapOnes(int millis, int cheap) {
        start(FAILING_ALONE);
        result(afterACheapOne(new Work(0)));
        for (int round = 0; round < 3; round++) {
            new Calls(sim)
                    .burst(1, () -> cluster.replica(follower).propose(new Work(1_000 * millis)))
                    .burst(cheap, () -> cluster.replica(follower).propose(new Work(0)));
        }
        sim.runFor(3L * millis + 2_000);
        assertLeaderHasStayed();
    }

    @Test
    void theLeaderTriesALongCommandThatThrowsOnlyOnce() {
        start(FAILING_ALONE);
        CompletableFuture<?> failed = afterACheapOne(new Jam(1_200_000));
        sim.runFor(4_000);
        assertThat(failed).isCompletedExceptionally();
        assertThat(cluster.host(leader).jams).isEqualTo(1);
        assertThat(cluster.nodesIn(State.SERVING)).isEqualTo(sim.names());
        assertLeaderHasStayed();
    }

    @Tag("search")
    @ParameterizedTest(name = "failing alone: {0}, a cheap command takes {1} ms")
    @CsvSource({"true, 75", "true, 30", "false, 75"})
    void theLeaderStaysUnderAnOverloadWithCheapAndCostlyCommands(boolean failsAlone, int millis) {
        start(new Shape(true, failsAlone, 40));
        Calls cheap = new Calls(sim)
                .every(1_000L * millis * 2 / 3, () -> cluster.replica(follower).propose(new Work(1_000 * millis)));
        new Calls(sim).every(2_000_000, () -> cluster.replica(leader).propose(new Work(1_200_000)));
        sim.runFor(60_000);
        assertThat(cheap.losses()).isPresent();
        assertLeaderHasStayed();
    }

    @Test
    @Tag("search")
    void theLeaderStaysInALongMigrationThatTheOthersEndEarlier() {
        start(FAILING_ALONE);
        sim.names().forEach(sim::crash);
        sim.names()
                .forEach(node ->
                        sim.restart(node, cluster.machine(node).version(2).migration((shop, context) -> {
                            UnevenCluster.spend(shop, 5_000_000);
                            UnevenCluster.spend(shop, 30_000_000);
                            shop.lines.add("migrated");
                        })));
        sim.runFor(4_000);
        findRoles();
        cluster.host(leader).slowness = 1.3;
        sim.runFor(50_000);
        assertThat(result(cluster.replica(follower).read(Shop::view))).contains("migrated");
        assertLeaderHasStayed();
    }

    @Test
    @Tag("search")
    void theLeaderStaysDuringALongReport() {
        start(new Shape(true, true, 0));
        Calls calls = load(40);
        Hang.reports(sim.node(leader), 20_000_000);
        CompletableFuture<?> report = cluster.replica(leader).query(new Shop.Lines());
        sim.runFor(4_000);
        assertThat(report).isNotDone();
        sim.runFor(RECOVERY_MILLIS);
        assertThat(calls.finish().losses()).isEmpty();
        assertLeaderHasStayed();
    }

    @Tag("search")
    @Test
    void theLeaderStaysIfAllSyncsUnderADatabaseAreSlow() {
        start(new Shape(true, false, 0));
        sim.names().forEach(this::syncSlowly);
        load(10);
        sim.runFor(RECOVERY_MILLIS);
        assertLeaderHasStayed();
    }

    /** Lets the log of a node complete one write in 1.5 s. */
    private void syncSlowly(String node) {
        Hang.writer(sim.node(node), 1_499_900);
        sim.world.scheduler.after(1_500_000, () -> syncSlowly(node));
    }

    @Test
    void aMissingClassHoldsUpNobodyWhileAVoterIsDown() {
        start(FAILING_ALONE);
        sim.crash(sim.others(leader).get(0));
        CompletableFuture<?> failed = cluster.replica(follower).propose(new Print(true));
        sim.runFor(200);
        assertThat(failed).isCompletedExceptionally();
    }

    // The roll-out of a correction

    private void correct(String node) {
        sim.crash(node);
        cluster.host(node).isCorrected = true;
        sim.restart(node);
        sim.runFor(3_000);
    }

    @Test
    void theFirstNodeWithAMissingClassAddedDoesNotGetTheLead() {
        start(FAILING_ALONE);
        correct(follower);
        CompletableFuture<?> failed = cluster.replica(leader).propose(new Print(true));
        sim.runFor(3_000);
        assertThat(failed).isCompletedExceptionally();
        assertLeaderHasStayed();
    }

    @Tag("search")
    @ParameterizedTest(name = "a snapshot loads in {0} ms, a failure every {1} ms, load {2} %")
    @CsvSource({"1500, 5000, 1", "1500, 300, 1", "6000, 2000, 1", "200, 100, 30", "0, 9000, 60", "0, 1000, 60"})
    void longRewindsDuringARollOutDegradeNobody(int loadMillis, int everyMillis, int percent) {
        start(FAILING_ALONE);
        result(cluster.replica(leader).propose(new Work(0)));
        sim.names().forEach(sim::snapshot);
        sim.runFor(1_000);
        correct(follower);
        sim.names().forEach(node -> cluster.host(node).loadMicros = 1_000L * loadMillis);
        load(percent);
        failEvery(everyMillis, follower, new Print(false));
        sim.runFor(45_000);
        assertThat(cluster.nodesIn(State.DEGRADED)).isEmpty();
    }
}
