package io.quorate.system.sim.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.Level;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimRelease;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster with the default settings works on links with long round trips. */
@Tag("slow")
class LongLinksTest {
    private static final int TIMEOUT_MILLIS = 30_000;

    /** A cluster in which all links of the first {@code far} nodes, and of the spare node, have a round-trip time. */
    record Layout(String protocol, int nodes, int far, int roundTripMillis, long seed) {
        String otherProtocol() {
            return protocol.equals("raft") ? "omnipaxos" : "raft";
        }

        String spare() {
            return "n" + (nodes + 1);
        }
    }

    private SimCluster cluster;
    private List<String> members;
    private int commands;

    static Stream<Layout> layouts() {
        return LongStream.rangeClosed(1, Level.seeds(1, 1, 10))
                .boxed()
                .flatMap(seed -> Stream.of("omnipaxos", "raft")
                        .flatMap(protocol -> Stream.of(
                                new Layout(protocol, 3, 3, 200, seed),
                                new Layout(protocol, 5, 5, 200, seed),
                                new Layout(protocol, 3, 1, 200, seed),
                                new Layout(protocol, 5, 2, 80, seed))));
    }

    private void start(Layout layout) {
        SimSetup setup = SimSetup.of(Quorate.with().protocol(layout.protocol), layout.seed)
                .withNodes(layout.nodes)
                .withLater(1, Quorate.with().protocol(layout.otherProtocol()));
        SimWorld world = SimWorld.ofRemoteLedger(setup);
        for (int i = 1; i <= layout.far; i++) {
            world.network.roundTrip(NodeId.of("n" + i), layout.roundTripMillis);
        }
        world.network.roundTrip(NodeId.of(layout.spare()), layout.roundTripMillis);
        cluster = new SimCluster(world);
        members = cluster.others(layout.spare());
        until(this::allServe);
    }

    private String health(String node) {
        return replica(node).status().health().detail();
    }

    private boolean allServe() {
        Optional<NodeId> leader = cluster.leader().filter(members::contains).map(NodeId::of);
        return members.stream()
                .allMatch(node -> cluster.replicaStatus(node)
                        .filter(ReplicaStatus::canServe)
                        .filter(status -> status.leader().equals(leader))
                        .isPresent());
    }

    private void until(BooleanSupplier done) {
        assertThat(cluster.runUntil(done, TIMEOUT_MILLIS)).as(cluster::statuses).isTrue();
    }

    private String leader() {
        return cluster.leader().orElseThrow();
    }

    private Replica<Ledger> replica(String node) {
        return cluster.replica(node).orElseThrow();
    }

    private Configuration configuration() {
        return replica(leader()).status().configuration().orElseThrow();
    }

    /** Proposes and reads on all members for some time. All of them must serve all the time, under one leader. */
    private void servesSteadily(int millis, int pauseMillis) {
        int leaderships = cluster.leaderships();
        List<Operation> operations = new ArrayList<>();
        for (int passed = 0; passed < millis; passed += 10) {
            if (passed % pauseMillis == 0) {
                members.forEach(node -> operations.add(cluster.propose(node, "c" + commands++)));
                members.forEach(node -> operations.add(cluster.read(node)));
            }
            cluster.runFor(10);
            assertThat(allServe()).as(cluster::statuses).isTrue();
        }
        until(() -> operations.stream().allMatch(one -> one.outcome().isPresent()));
        assertThat(operations).allMatch(Operation::isDecided);
        assertThat(cluster.leaderships()).as("leaderships").isEqualTo(leaderships);
    }

    /** Waits for a change while a member proposes commands. */
    private void completes(Change change) {
        CompletableFuture<Change.Result> result = change.result().toCompletableFuture();
        until(() -> {
            cluster.propose(members.get(0), "c" + commands++);
            cluster.runFor(45);
            return result.isDone();
        });
        assertThat(result.join()).isInstanceOf(Change.Result.Done.class);
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void theFirstLeaderStaysWithAndWithoutLoad(Layout layout) {
        start(layout);

        servesSteadily(120_000, 30_000);
        servesSteadily(3_000, 20);

        assertThat(cluster.leaderships()).as("leaderships").isOne();
        cluster.checkHistory();
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void aCrashedLeaderIsReplacedAndReturnsAsAFollower(Layout layout) {
        start(layout);
        servesSteadily(1_000, 100);
        String crashed = leader();

        cluster.crash(crashed);
        members = cluster.others(layout.spare(), crashed);
        until(this::allServe);
        servesSteadily(5_000, 100);

        String successor = leader();
        cluster.restart(crashed);
        members = cluster.others(layout.spare());
        until(this::allServe);
        servesSteadily(5_000, 100);
        assertThat(leader()).isEqualTo(successor);
        cluster.checkHistory();
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void eachVoterTakesOverAndKeepsTheLeadership(Layout layout) {
        start(layout);

        for (String next : members) {
            completes(replica(leader()).transferLeadership(NodeId.of(next)));
            until(this::allServe);
            servesSteadily(3_000, 200);
            assertThat(leader()).isEqualTo(next);
        }

        cluster.checkHistory();
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void theLeaderIsExchangedForANewNodeAndTheProtocolChanges(Layout layout) {
        start(layout);
        servesSteadily(1_000, 100);

        members = cluster.others(leader());
        completes(replica(members.get(0)).reconfigure(configuration().withVoters(members.toArray(String[]::new))));
        until(this::allServe);
        cluster.runFor(3_000);
        servesSteadily(3_000, 200);

        completes(replica(members.get(0)).reconfigure(configuration().withProtocol(layout.otherProtocol())));
        cluster.runFor(3_000);
        servesSteadily(3_000, 200);
        assertThat(configuration().protocol()).isEqualTo(layout.otherProtocol());
        cluster.checkHistory();
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void aFarClientStaysWithItsNode(Layout layout) {
        start(layout);
        StateMachine<Ledger> ledger =
                new Ledger(NodeId.of("client"), SimRelease.SECOND_VERSION, cluster.world).machine();
        SimClient<Ledger> process = new SimClient<>(cluster, ledger, members);
        process.moveAway(layout.roundTripMillis / 2);
        until(() -> process.node().isPresent());
        Optional<String> node = process.node();
        List<CompletableFuture<Outcome<Ledger.View>>> outcomes = new ArrayList<>();

        for (int passed = 0; passed < 30_000; passed += 50) {
            if (passed < 3_000 || passed % 10_000 == 0) {
                outcomes.add(process.client().propose(Ledger.command("c" + commands++)));
                outcomes.add(process.client().query(new Ledger.Look()));
            }
            cluster.runFor(50);
            assertThat(process.node()).isEqualTo(node);
        }

        assertThat(outcomes).allMatch(outcome -> outcome.getNow(null) instanceof Outcome.Decided);
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, 400", "raft, 600"})
    void theDefaultsReplaceALeaderUpToTheDocumentedRoundTrip(String protocol, int roundTripMillis) {
        Layout layout = new Layout(protocol, 3, 3, roundTripMillis, 1);
        start(layout);
        members = cluster.others(layout.spare(), leader());

        cluster.crash(leader());

        until(this::allServe);
        servesSteadily(5_000, 500);
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, 500, leader-election-ble.heartbeat-timeout", "raft, 800, protocol-raft.election-timeout"})
    void onLongerLinksTheHealthNamesTheSettingUntilALeaderStays(String protocol, int roundTripMillis, String setting) {
        Layout layout = new Layout(protocol, 3, 3, roundTripMillis, 1);
        start(layout);
        members = cluster.others(layout.spare(), leader());

        cluster.crash(leader());

        until(() -> members.stream().allMatch(node -> health(node).contains(setting)));
        members.forEach(node -> cluster.world.network.roundTrip(NodeId.of(node), 0));
        until(this::allServe);
        assertThat(health(members.get(0))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos", "raft"})
    void aNodeThatOnlyLacksTheLinkToItsLeaderDoesNotBlameTheDistance(String protocol) {
        Layout layout = new Layout(protocol, 3, 3, 200, 1);
        start(layout);
        String follower = cluster.others(layout.spare(), leader()).get(0);

        cluster.cut(leader(), follower);
        cluster.runFor(20_000);

        assertThat(health(follower)).isNotEmpty().doesNotContain("round trips");
    }
}
