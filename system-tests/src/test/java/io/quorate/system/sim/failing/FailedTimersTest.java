package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.SystemEntry.FailedTimerOrder;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** A timer whose command throws stays in the state, and runs after the correction. */
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, true", "omnipaxos, false", "raft, true", "raft, false"})
class FailedTimersTest {
    private static final long FOR_EVER_MICROS = 600_000_000;

    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    private ShopCluster cluster;
    private SimCluster sim;

    /** The names that have worked in a trial, on any node. */
    private final List<String> tried = new ArrayList<>();

    /** Lets a leader give no verdict, as if the command had ended its process. */
    private boolean stopsInTrial;

    record Schedule(String name, int count, long millis) implements Command<Shop, Long> {
        @Override
        public Long apply(Shop shop, Context context) {
            long timer = 0;
            for (int i = 0; i < count; i++) {
                timer = context.after(Duration.ofMillis(millis), new Put(count == 1 ? name : name + i));
            }
            return timer;
        }
    }

    record Cancel(long timer) implements Command<Shop, Void> {
        @Override
        public Void apply(Shop shop, Context context) {
            context.cancel(timer);
            return null;
        }
    }

    private StateMachine<Shop> machine(Release release) {
        return Shop.plain(release, isStored, this::inTrial)
                .command(10, Schedule.class)
                .command(11, Cancel.class);
    }

    private void inTrial(String name) {
        tried.add(name);
        if (stopsInTrial) {
            sim.node(sim.leader().orElseThrow()).hang(lanes -> List.of(lanes.loop()), FOR_EVER_MICROS);
        }
    }

    private void start(StateMachine<Shop> machine) {
        cluster = new ShopCluster(SimSetup.of(Quorate.with().protocol(protocol), 1), machine);
        sim = cluster.sim;
        cluster.untilAllServe();
    }

    @BeforeEach
    void start() {
        start(machine(Release.BUGGY));
    }

    private <T> T propose(Command<Shop, T> command) {
        return cluster.result(cluster.replica(cluster.leader()).propose(command));
    }

    private long fire(String name) {
        long timer = propose(new Schedule(name, 1, 30));
        sim.runFor(1_000);
        return timer;
    }

    private double value(String node, Metric metric) {
        return cluster.replica(node).metrics().value(metric);
    }

    private double failures() {
        return value(cluster.leader(), Metric.COMMANDS_THROWN);
    }

    private void upgrade(List<String> nodes, Release release) {
        for (String node : nodes) {
            cluster.upgrade(node, machine(release));
            cluster.untilAllServe();
            sim.runFor(2_000);
        }
    }

    private void assertState(boolean hasFailedTimer, String... lines) {
        sim.runFor(500);
        for (String node : sim.names()) {
            assertThat(cluster.view(node).stream().skip(1)).as(node).containsExactly(lines);
            assertThat(cluster.health(node).state()).isEqualTo(Health.State.SERVING);
            assertThat(value(node, Metric.TIMER_FAILED)).as(node).isEqualTo(hasFailedTimer ? 1 : 0);
        }
    }

    private long order(String node, boolean drops, long timer) throws IOException {
        return cluster.admin(node).orderFailedTimers(drops, timer);
    }

    private String follower() {
        return sim.others(cluster.leader()).get(0);
    }

    @Test
    void aFailedTimerRunsOnceUnderAVerdictAfterTheLastMemberHasRestarted() throws IOException {
        long timer = fire("bug");
        fire("good");
        assertState(true, "good");

        upgrade(List.of("n1", "n2"), Release.FIXED);
        assertState(true, "good");
        assertThat(cluster.admin("n1").status().notes())
                .anyMatch(note -> note.startsWith("timer " + timer + " is tried again once [n3] have restarted"));

        upgrade(List.of("n3"), Release.FIXED);
        assertState(false, "good", "bug");
        assertThat(failures()).isOne();
        assertThat(value(cluster.leader(), Metric.VERDICTS_NEEDED)).isZero();
        assertThat(tried).contains("bug");
    }

    @Test
    void aTimerThatFailsAgainStaysForTheNextRollOutAndTheFullSpeedReturns() {
        fire("bug");
        upgrade(sim.names(), Release.BUGGY);
        assertThat(failures()).isEqualTo(2);
        sim.runFor(61_000);
        assertThat(failures()).isEqualTo(2);
        assertThat(value(cluster.leader(), Metric.VERDICTS_NEEDED)).isZero();
        assertState(true);

        tried.clear();
        upgrade(sim.names(), Release.FIXED);
        assertState(false, "bug");
        assertThat(tried).as("the leader has ended the trust for the retry").contains("bug");
    }

    @Test
    void aFailedTimerSurvivesASnapshotAndTheCrashOfAllNodes() {
        fire("bug");
        sim.names().forEach(node -> cluster.done(sim.snapshot(node).toCompletableFuture()));
        propose(new Put("later"));
        sim.runFor(3_000);
        sim.names().forEach(sim::crash);
        sim.names().forEach(node -> sim.restart(node, machine(Release.FIXED)));
        cluster.untilAllServe();
        sim.runFor(2_000);
        assertState(false, "later", "bug");
    }

    @Test
    void aMemberThatWasDownAtTheFailureNeedsNoSecondRestart() {
        String down = follower();
        sim.crash(down);
        sim.runFor(4_000);
        fire("bug");
        sim.restart(down, machine(Release.FIXED));
        cluster.untilAllServe();
        upgrade(sim.others(down), Release.FIXED);
        assertState(false, "bug");
    }

    @Test
    void aCancelledTimerIsNotRetried() {
        propose(new Cancel(fire("bug")));
        assertState(false);
        upgrade(sim.names(), Release.FIXED);
        assertState(false);
    }

    @Test
    void onlyTheStatusHasTheValues() throws IOException {
        long timer = fire("bug");
        for (String node : sim.names()) {
            assertThat(cluster.health(node).detail())
                    .contains("a timer has failed: timer " + timer, "cannot handle bug")
                    .doesNotContain("name=", "does not fire again");
            assertThat(cluster.admin(node).status().notes())
                    .filteredOn(note -> note.contains("Put[name=bug]"))
                    .singleElement()
                    .matches(note -> note.startsWith("timer " + timer + " has failed"));
        }
        assertThat(value("n1", Metric.TIMERS_PENDING)).isOne();
    }

    @Test
    void anOperatorRetriesOneTimerAndDropsAnotherAtAFollower() throws IOException {
        assertThatThrownBy(() -> order(follower(), true, 1)).hasMessageContaining("has no failed timer");
        long dropped = fire("bug dropped");
        long retried = fire("bug retried");
        long waiting = propose(new Schedule("waiting", 1, 3_600_000));
        assertThatThrownBy(() -> order(follower(), true, waiting))
                .hasMessageContaining("no failed timer with the number " + waiting);

        assertThat(order(follower(), false, retried)).isOne();
        sim.runFor(3_000);
        assertThat(failures()).as("one order is one attempt").isEqualTo(3);

        assertThat(order(follower(), true, dropped)).isOne();
        fire("bad, so that the leader replays the order");
        sim.names()
                .forEach(node -> assertThat(value(node, Metric.TIMERS_PENDING)).isEqualTo(3));
        upgrade(sim.names(), Release.FIXED);
        assertState(true, "bug retried");
        assertThat(order(follower(), true, FailedTimerOrder.ALL)).isOne();
        assertState(false, "bug retried");
    }

    @Test
    void manyTimersAreRetriedInTheirOrderAndThoseThatFailAgainOneByOne() throws IOException {
        propose(new Schedule("bad", 25, 30));
        propose(new Schedule("bug", 45, 30));
        cluster.until("all failures", () -> failures() == 70);
        sim.runFor(500);
        assertThat(cluster.admin("n1").status().notes())
                .contains("70 timers have failed; these notes list the oldest 20");

        assertThat(order(follower(), false, FailedTimerOrder.ALL)).isEqualTo(70);
        for (double before = failures(); before < 140; before = failures()) {
            propose(new Cancel(0));
            assertThat(failures() - before).as("failures ahead of a command").isLessThanOrEqualTo(2);
        }

        upgrade(sim.names(), Release.FIXED);
        cluster.until("all retries", () -> value(cluster.leader(), Metric.TIMERS_PENDING) == 25);
        assertState(true, IntStream.range(0, 45).mapToObj(i -> "bug" + i).toArray(String[]::new));
    }

    /** The correction makes the timer end the process of each leader. */
    @Test
    void aSkippedTimerStaysButTheRestartsBeforeTheSkipDoNotCount() throws IOException {
        fire("bug");
        stopsInTrial = true;
        for (int round = 0; round < 2; round++) {
            tried.clear();
            sim.names().forEach(sim::crash);
            sim.names().forEach(node -> sim.restart(node, machine(Release.FIXED)));
            cluster.until("the next leader's trial", () -> tried.contains("bug"));
        }
        stopsInTrial = false;
        String left = follower();
        sim.others(left).forEach(sim::crash);
        sim.runFor(4_000);
        String note = String.join("", cluster.admin(left).status().notes());

        sim.at(sim.nowMillis() + 500, () -> sim.others(left).forEach(sim::restart));
        cluster.admin(left).skip(Long.parseLong(note.replaceAll(".* skip ([0-9]+).*", "$1")));
        cluster.untilAllServe();
        sim.runFor(5_000);
        assertState(true);

        upgrade(sim.names(), Release.FIXED);
        assertState(false, "bug");
    }

    @Test
    void failingAloneDropsATimerThatFails() {
        start(machine(Release.BUGGY).failingAlone());
        fire("bug");
        assertThat(value("n1", Metric.TIMERS_PENDING)).isZero();
        assertThat(cluster.health("n1").detail()).contains("does not fire again");
    }
}
