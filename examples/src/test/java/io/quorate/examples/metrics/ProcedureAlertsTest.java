package io.quorate.examples.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.examples.metrics.ScrapedCluster.Add;
import io.quorate.examples.metrics.ScrapedCluster.Count;
import io.quorate.internal.admin.AdminRequest;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.SimCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the procedures in {@code docs/operations.md} and {@code docs/upgrades.md}. None may raise an alert. */
@Tag("slow")
class ProcedureAlertsTest {
    private static final int DISTANT_MILLIS = 160;
    private static final StateMachine<Count> VERSION_2 =
            StateMachine.of(Count::new).command(1, Add.class).version(2);

    private ScrapedCluster cluster;
    private SimCluster sim;

    /** The order of a rolling restart. */
    enum Order {
        ASCENDING,
        DESCENDING,
        /** Restarts the current leader whenever it is still due, which causes the most leader changes. */
        LEADER_FIRST
    }

    record Roll(String protocol, int nodes, long seed, Order order, boolean transfers, int downSeconds) {}

    @BeforeEach
    void needsPromtool() {
        Promtool.assumeInstalled();
    }

    /** The cluster has had a second leader, because Prometheus cannot see a counter that restarts from 1 to 1. */
    private void start(String protocol, int nodes, long seed) {
        cluster = ScrapedCluster.counting(protocol, nodes, seed);
        sim = cluster.sim;
        transferLeadership();
        cluster.load(100, 10);
        cluster.runSeconds(30);
    }

    private Replica<?> leader() {
        return sim.replica(cluster.leader()).orElseThrow();
    }

    private void finish(Change change) {
        CompletableFuture<Result> result = change.result().toCompletableFuture();
        cluster.await("the end of the change", result::isDone);
        assertThat(result.join()).isInstanceOf(Result.Done.class);
    }

    private void transferLeadership() {
        finish(leader().transferLeadership(NodeId.of(cluster.follower())));
    }

    private void reconfigure(UnaryOperator<Configuration> request) {
        finish(leader().reconfigure(
                        request.apply(leader().status().configuration().orElseThrow())));
    }

    private boolean toleratesFailure(String node) {
        return sim.replica(node).orElseThrow().metrics().value(Metric.FAILURE_TOLERANCE) >= 1;
    }

    private void restart(String node, int downSeconds, StateMachine<?> release) {
        cluster.await("failure tolerance", () -> sim.names().stream().allMatch(this::toleratesFailure));
        sim.node(node).close();
        cluster.await("the end of " + node, () -> !sim.isUp(node));
        cluster.runSeconds(downSeconds);
        sim.restart(node, release);
        cluster.await("the service of " + node, () -> cluster.serves(node));
        cluster.runSeconds(Samples.SECONDS);
    }

    private void roll(Order order, boolean transfers, int downSeconds, StateMachine<?> release) {
        List<String> due = new ArrayList<>(sim.names());
        due.sort(order == Order.DESCENDING ? Comparator.reverseOrder() : Comparator.naturalOrder());
        while (!due.isEmpty()) {
            String leader = cluster.leader();
            String node = order == Order.LEADER_FIRST && due.contains(leader) ? leader : due.get(0);
            due.remove(node);
            if (transfers && node.equals(leader)) {
                transferLeadership();
            }
            restart(node, downSeconds, release);
        }
    }

    private void assertNoAlertWithin(int seconds) throws IOException {
        cluster.runSeconds(seconds);
        assertThat(cluster.alerts()).isEmpty();
    }

    @Test
    void aRollingRestartRaisesNone() throws IOException {
        everyRollingRestartRaisesNone(new Roll("raft", 5, 1, Order.LEADER_FIRST, false, 10));
    }

    /** A node that is down for only a second usually misses no scrape. */
    static Stream<Roll> rolls() {
        List<Roll> rolls = new ArrayList<>();
        for (String protocol : List.of("omnipaxos", "raft")) {
            for (int nodes : List.of(3, 5)) {
                for (Order order : Order.values()) {
                    rolls.add(new Roll(protocol, nodes, rolls.size(), order, false, 1));
                    rolls.add(new Roll(protocol, nodes, rolls.size(), order, false, 40));
                    rolls.add(new Roll(protocol, nodes, rolls.size(), order, true, 10));
                }
            }
        }
        return rolls.stream();
    }

    /** Watches until the restarts have left the longest window of any rule. */
    @Tag("search")
    @ParameterizedTest
    @MethodSource("rolls")
    void everyRollingRestartRaisesNone(Roll roll) throws IOException {
        start(roll.protocol(), roll.nodes(), roll.seed());
        roll(roll.order(), roll.transfers(), roll.downSeconds(), ScrapedCluster.COUNTER);
        assertNoAlertWithin(610);
    }

    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRollbackRightAfterARollOutRaisesNone(String protocol) throws IOException {
        start(protocol, 5, 1);
        cluster.load(100, 200);
        roll(Order.LEADER_FIRST, false, 10, ScrapedCluster.COUNTER);
        roll(Order.LEADER_FIRST, false, 10, ScrapedCluster.COUNTER);
        assertNoAlertWithin(610);
    }

    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void anUpgradeWithABackupAndACheckRaisesNone(String protocol, @TempDir Path directory) throws IOException {
        start(protocol, 3, 1);
        cluster.distance(cluster.follower(), DISTANT_MILLIS);
        cluster.load(100, 30);
        backUpAndCheck(directory);
        roll(Order.LEADER_FIRST, false, 10, VERSION_2);
        cluster.await("version 2", () -> leader().status().version() == 2);
        assertNoAlertWithin(610);
    }

    private void backUpAndCheck(Path directory) throws IOException {
        SimOperator.at(sim, cluster.leader())
                .backup(new AdminRequest.Backup(false), directory.resolve("backup"), false, (done, all) -> {});
        assertThat(SimOperator.at(sim, cluster.leader()).check().isEqual()).isTrue();
    }

    @Test
    void aReplacementRaisesNone() throws IOException {
        everyReplacementRaisesNone("raft", 3, true, 120);
    }

    /** The operator adds the new node after a while, and takes half a minute to stop the old one. */
    @Tag("search")
    @ParameterizedTest
    @CsvSource({
        "raft, 3, true, 6",
        "raft, 3, false, 120",
        "raft, 5, true, 6",
        "raft, 5, false, 240",
        "omnipaxos, 3, true, 6",
        "omnipaxos, 3, false, 120",
        "omnipaxos, 5, true, 240",
        "omnipaxos, 5, false, 6"
    })
    void everyReplacementRaisesNone(String protocol, int nodes, boolean ofLeader, int waitSeconds) throws IOException {
        start(protocol, nodes, waitSeconds);
        String old = ofLeader ? cluster.leader() : cluster.follower();
        sim.join("n" + (nodes + 1));
        cluster.runSeconds(waitSeconds);
        cluster.load(100, 40);
        reconfigure(now -> now.withVoters(sim.others(old).toArray(String[]::new)));
        cluster.runSeconds(30);
        sim.switchOff(old);
        assertNoAlertWithin(80);
    }

    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aProtocolSwitchRaisesNone(String protocol) throws IOException {
        start(protocol, 3, 1);
        cluster.load(100, 30);
        reconfigure(now -> now.withProtocol(ScrapedCluster.other(protocol)));
        assertNoAlertWithin(610);
    }

    /** Twice the distance needs only half the commands for the same number of entries in flight. */
    @Test
    void aDistantMemberRaisesNone() throws IOException {
        watchDistantMember("raft", 2 * DISTANT_MILLIS, 4_000);
    }

    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aDistantMemberUnderHeavyLoadRaisesNone(String protocol) throws IOException {
        watchDistantMember(protocol, DISTANT_MILLIS, 8_000);
    }

    private void watchDistantMember(String protocol, int roundTripMillis, int perSecond) throws IOException {
        start(protocol, 3, 1);
        String distant = cluster.follower();
        cluster.distance(distant, roundTripMillis);
        cluster.load(perSecond, 75);
        assertNoAlertWithin(75);
        assertThat(cluster.samples.of("quorate_peer_lag_entries{peer=\"" + distant + "\"}", cluster.leader()))
                .as("over a minute with more than 1,000 entries in flight")
                .filteredOn(lag -> lag > 1_000)
                .hasSizeGreaterThan(60 / Samples.SECONDS);
    }

    @Tag("search")
    @Test
    void proceduresWithADistantMemberUnderHeavyLoadRaiseNone(@TempDir Path directory) throws IOException {
        start("omnipaxos", 3, 1);
        cluster.distance(cluster.follower(), DISTANT_MILLIS);
        cluster.load(8_000, 90);
        cluster.runSeconds(10);
        backUpAndCheck(directory);
        roll(Order.LEADER_FIRST, false, 5, ScrapedCluster.COUNTER);
        reconfigure(now -> now.withProtocol("raft"));
        assertNoAlertWithin(80);
    }
}
