package io.quorate.examples.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.EventsLostException;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.TestCluster;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Injects faults into simulated clusters. Each must cause its own alert and no other. The alerts are those of
 * {@code examples/conf/alerts.yml}, and {@link Promtool} evaluates them on what Prometheus would scrape.
 */
@Tag("slow")
class FaultAlertsTest {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int FAULT_MILLIS = 400_000;

    private SimCluster cluster;
    private int proposed;
    private ScrapedCluster scraped;
    private Samples samples = new Samples();

    @BeforeEach
    void needsPromtool() {
        Promtool.assumeInstalled();
    }

    private void start(String protocol) {
        start(new SimCluster(setup(protocol)));
    }

    private static SimSetup setup(String protocol) {
        return SimSetup.of(Quorate.with().protocol(protocol), 1);
    }

    private void start(SimCluster started) {
        cluster = started;
        assertThat(cluster.runUntil(cluster::converged, TIMEOUT_MILLIS)).isTrue();
        scraped = new ScrapedCluster(cluster);
        samples = scraped.samples;
        watch(30);
    }

    /** Lets time pass. Proposes some commands each second. */
    private void watch(int seconds) {
        for (int second = 1; second <= seconds; second++) {
            cluster.names().stream().filter(cluster::isUp).forEach(node -> propose(node, ""));
            cluster.runFor(1_000);
        }
    }

    /** Lets time pass without any commands, so that no member lags. */
    private void watchIdle(int seconds) {
        scraped.runSeconds(seconds);
    }

    /** Proposes a command. The simulator refuses equal ones. */
    private void propose(String node, String ballast) {
        cluster.propose(node, ++proposed + ballast);
    }

    private void inject(Kind kind, int strength, String... nodes) {
        cluster.begin(new Fault(cluster.nowMillis(), kind, FAULT_MILLIS, List.of(nodes), strength));
    }

    private String follower() {
        return cluster.others(cluster.leader().orElseThrow()).get(0);
    }

    /** Returns the alerts that have fired at any time, on any node. */
    private List<String> alerts() throws IOException {
        return Promtool.alerts(samples);
    }

    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aHealthyClusterCausesNone(String protocol) throws IOException {
        start(protocol);
        watch(80);
        assertThat(alerts()).isEmpty();
    }

    /** Throws when a timer fires it. */
    record Ring(boolean isDue) implements Command<Bell, Void> {
        @Override
        public Void apply(Bell bell, Context context) {
            if (isDue) {
                throw new ArithmeticException("a bug");
            }
            context.after(Duration.ofSeconds(1), new Ring(true));
            return null;
        }
    }

    static final class Bell {}

    private void watch(TestCluster<Bell> bells) {
        bells.advance(Duration.ofSeconds(Samples.SECONDS));
        samples.scrape(Map.of("n1", Optional.of(bells.replica("n1").metrics())));
    }

    @Tag("search")
    @Test
    void aFailedTimer() throws IOException {
        var bells = TestCluster.of(3, StateMachine.of(Bell::new).failingAlone().command(1, Ring.class));
        bells.replica("n1").propose(new Ring(false)).join().orThrow();
        watch(bells);
        assertThat(alerts()).containsExactly("QuorateTimerFailed");
    }

    record Chime(String tune) implements Command<Bell, Void> {
        @Override
        public Void apply(Bell bell, Context context) {
            context.emit(this);
            return null;
        }
    }

    @Test
    void aConsumerBeyondTheRetention() throws IOException {
        var bells = TestCluster.of(
                3, StateMachine.of(Bell::new).command(1, Chime.class).event(Chime.class, 64 << 10));
        for (int i = 0; i < 20; i++) {
            bells.replica("n1").propose(new Chime("a".repeat(10_000))).join().orThrow();
        }
        watch(bells);
        watch(bells);
        assertThat(alerts()).as("dropping old events is no loss").isEmpty();
        assertThatThrownBy(bells.replica("n1").events(Chime.class, 0)::join)
                .hasCauseInstanceOf(EventsLostException.class);
        watch(bells);
        assertThat(alerts()).containsExactly("QuorateEventsLost");
    }

    @Tag("search")
    @Test
    void aFailedMigration() throws IOException {
        var machine =
                StateMachine.of(Bell::new).command(1, Ring.class).version(2).migration(new Ring(true)::apply);
        watch(TestCluster.of(3, machine));
        assertThat(alerts()).containsExactly("QuorateMigrationFailed");
    }

    @Tag("search")
    @Test
    void aSlowDisk() throws IOException {
        start("omnipaxos");
        inject(Kind.SLOW_DISK, 100, follower());
        watch(100);
        assertThat(alerts()).containsExactly("QuorateSlowDisk");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aLostQuorum(String protocol) throws IOException {
        start(protocol);
        cluster.others("n1").forEach(cluster::crash);
        watch(80);
        assertThat(alerts()).containsExactly("QuorateNoLeader");
    }

    @Test
    void aLaggingFollower() throws IOException {
        start("omnipaxos");
        inject(Kind.HANG_STATE_MACHINE, 0, follower());
        String leader = cluster.leader().orElseThrow();
        for (int i = 0; i < 1_100; i++) {
            propose(leader, "");
        }
        watch(80);
        assertThat(alerts()).containsExactly("QuorateMemberLags");
    }

    /** Each state machine needs 2 s for the commands of a round, and the samples see the end of that time. */
    @Tag("search")
    @Test
    void slowCommandsOnAllNodes() throws IOException {
        start("omnipaxos");
        for (int round = 0; round < 20; round++) {
            cluster.runFor(scraped.millisUntilScrape() - 1_800);
            cluster.names()
                    .forEach(node -> cluster.begin(new Fault(0, Kind.HANG_STATE_MACHINE, 2_000, List.of(node), 0)));
            propose("n1", "");
            cluster.runFor(2_000);
        }
        assertThat(alerts()).containsExactly("QuorateBacklog");
    }

    @Tag("search")
    @Test
    void aFullQueue() throws IOException {
        start("omnipaxos");
        String large = "x".repeat(1_000_000);
        for (int i = 0; i < 70; i++) {
            propose("n1", large);
        }
        watch(10);
        assertThat(alerts()).containsExactly("QuorateOverload");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aFlappingLeader(String protocol) throws IOException {
        start(protocol);
        flap(5);
        assertThat(alerts()).containsExactly("QuorateLeaderFlaps");
    }

    @Tag("search")
    @Test
    void theFourthLeaderChangeIsTheFirstTooMany() throws IOException {
        start("raft");
        flap(3);
        watchIdle(30);
        assertThat(alerts()).isEmpty();
        flap(1);
        watchIdle(10);
        assertThat(alerts()).containsExactly("QuorateLeaderFlaps");
    }

    /** The application changes one replica's state in a read, and a check finds the difference. */
    @Tag("search")
    @Test
    void aStateThatDiffers() throws IOException {
        ScrapedCluster counters = ScrapedCluster.counting("raft", 3, 1);
        counters.sim
                .replica(counters.follower())
                .orElseThrow()
                .part(ScrapedCluster.COUNTER)
                .read(count -> ++count.value);
        counters.runSeconds(1);
        assertThat(SimOperator.at(counters.sim, counters.leader()).check().isEqual())
                .isFalse();
        counters.runSeconds(10);
        assertThat(counters.alerts()).containsExactly("QuorateStatesDiffer");
    }

    /** One restart excuses one leader change, and no more. */
    @Tag("search")
    @Test
    void aFlappingLeaderAfterARestart() throws IOException {
        start("raft");
        crashAndRestart(follower());
        flap(5);
        assertThat(alerts()).containsExactly("QuorateLeaderFlaps");
    }

    private void flap(int times) {
        for (int i = 0; i < times; i++) {
            cluster.isolate(cluster.leader().orElseThrow());
            watch(10);
            cluster.heal();
            watch(10);
        }
    }

    private void crashAndRestart(String node) {
        cluster.crash(node);
        watchIdle(10);
        cluster.restart(node);
        watchIdle(10);
    }

    /** No node is down for long enough to raise another alert. */
    @ParameterizedTest
    @CsvSource({"omnipaxos, 0", "raft, 0", "omnipaxos, 30", "raft, 30"})
    void aCrashLoopOfAllNodes(String protocol, int busySeconds) throws IOException {
        start(protocol);
        for (int round = 0; round < 4; round++) {
            for (String node : cluster.names()) {
                crashAndRestart(node);
                watch(busySeconds);
            }
        }
        assertThat(alerts()).containsExactly("QuorateLeaderFlaps");
    }

    /** Each node leads and crashes in turn. Within any ten minutes, this looks like a roll-out and its rollback. */
    @Tag("search")
    @Test
    void aSlowCrashLoopOfFiveNodes() throws IOException {
        start(new SimCluster(setup("raft").withNodes(5)));
        for (int crash = 0; crash < 16; crash++) {
            String leader = scraped.leader();
            String next = cluster.names().get((cluster.names().indexOf(leader) + 1) % 5);
            var unused = cluster.replica(leader).orElseThrow().transferLeadership(NodeId.of(next));
            watchIdle(5);
            crashAndRestart(leader);
            watchIdle(50);
        }
        assertThat(alerts()).containsExactly("QuorateLeaderFlaps");
    }

    @Test
    void aDeadFollowerThatLacksManyEntriesOfAQuietCluster() throws IOException {
        start("raft");
        cluster.crash(follower());
        for (int i = 0; i < 1_100; i++) {
            propose(scraped.leader(), "");
        }
        watchIdle(80);
        assertThat(alerts()).containsExactly("QuorateMemberLags");
    }

    /** The follower keeps applying entries, but its link gets slower and slower. */
    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aFollowerThatFallsBehindUnderLoad(String protocol) throws IOException {
        ScrapedCluster loaded = ScrapedCluster.counting(protocol, 3, 1);
        String slow = loaded.follower();
        loaded.load(1_500, 130);
        for (int second = 0; second < 130; second++) {
            loaded.distance(slow, 20L * second);
            loaded.runSeconds(1);
        }
        assertThat(loaded.samples.of("quorate_log_applied_index", slow))
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(loaded.alerts()).contains("QuorateMemberLags");
    }

    @Tag("search")
    @Test
    void anIsolatedFollower() throws IOException {
        start("raft");
        cluster.isolate(follower());
        watch(80);
        assertThat(alerts()).containsExactly("QuorateNoLeader");
    }

    @Tag("search")
    @Test
    void aClusterThatNeverForms() throws IOException {
        SimCluster alone = new SimCluster(setup("raft"));
        alone.others("n1").forEach(alone::switchOff);
        while (samples.seconds() < 80) {
            alone.runFor(Samples.SECONDS * 1_000);
            samples.scrape(Map.of("n1", alone.replica("n1").map(Replica::metrics)));
        }
        assertThat(alerts()).containsExactly("QuorateNoLeader");
    }

    @Tag("search")
    @Test
    void aNewNodeThatNobodyAdds() throws IOException {
        start("raft");
        cluster.join("n4");
        watchIdle(310);
        assertThat(alerts()).containsExactly("QuorateCannotServe");
    }

    @Tag("search")
    @Test
    void aDeadFollowerOfAnIdleCluster() throws IOException {
        start("raft");
        cluster.crash(follower());
        watchIdle(310);
        assertThat(alerts()).containsExactly("QuorateNodeDown");
    }

    @Tag("search")
    @Test
    void aVoterThatPrometheusNoLongerKnows() throws IOException {
        start("raft");
        cluster.switchOff(follower());
        watchIdle(590);
        assertThat(alerts()).isEmpty();
        watchIdle(20);
        assertThat(alerts()).containsExactly("QuorateNoFailureTolerance");
    }

    @Tag("search")
    @Test
    void aVoterThatTheAutopilotReplacesCausesNone() throws IOException {
        start(SimCluster.withAutopilot(setup("raft"), Optional.empty(), 300_000));
        String lost = follower();
        cluster.join("n4");
        cluster.switchOff(lost);
        watchIdle(610);
        assertThat(alerts()).isEmpty();
    }

    @Tag("search")
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aClusterThatIsSmallByDesignCausesNone(int voters) throws IOException {
        start(new SimCluster(setup("raft").withNodes(voters)));
        watchIdle(610);
        assertThat(samples.of("quorate_failure_tolerance", "n1")).containsOnly(0.0);
        assertThat(alerts()).isEmpty();
    }

    @Tag("search")
    @Test
    void aHangingStateMachineOfAnIdleCluster() throws IOException {
        start("raft");
        inject(Kind.HANG_STATE_MACHINE, 0, follower());
        watch(10);
        watchIdle(310);
        assertThat(alerts()).containsExactly("QuorateCannotServe");
    }
}
