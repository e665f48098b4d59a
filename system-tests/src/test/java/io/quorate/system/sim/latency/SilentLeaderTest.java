package io.quorate.system.sim.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.ble.BleFactory;
import io.quorate.ble.BleSettings;
import io.quorate.omnipaxos.OmniPaxosFactory;
import io.quorate.omnipaxos.OmniPaxosSettings;
import io.quorate.raft.RaftFactory;
import io.quorate.raft.RaftSettings;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.BusyCluster.Touch;
import io.quorate.system.sim.overload.BusyCluster.Work;
import io.quorate.system.sim.overload.ShortPause;
import io.quorate.testkit.internal.variant.ConfiguredProtocol;
import io.quorate.testkit.internal.variant.Variant;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members and remote clients give up a silent node in half a second, but not a busy one. All times are virtual. */
@Tag("slow")
class SilentLeaderTest {
    private static final int SEEDS = 5;
    private static final int FOR_EVER = 600_000;

    /** Proposes at a fixed rate. */
    private static final class Writer {
        private final BusyCluster cluster;
        private final Client<Shop> client;
        private final List<Outcome<Integer>> failures = new ArrayList<>();
        private long longestMillis;

        Writer(BusyCluster cluster, Client<Shop> client, int everyMillis) {
            this.cluster = cluster;
            this.client = client;
            write(everyMillis);
        }

        private void write(int everyMillis) {
            long began = cluster.sim.nowMillis();
            var unused = client.propose(new Touch()).thenAccept(outcome -> {
                longestMillis = Math.max(longestMillis, cluster.sim.nowMillis() - began);
                if (!(outcome instanceof Outcome.Decided)) {
                    failures.add(outcome);
                }
            });
            cluster.sim.at(began + everyMillis, () -> write(everyMillis));
        }
    }

    private static SimSetup setup(String protocol, long seed) {
        return SimSetup.of(Quorate.with().protocol(protocol), seed);
    }

    private static void strike(BusyCluster cluster, Kind kind, int millis, String node) {
        cluster.sim.begin(new Fault(0, kind, millis, List.of(node), 0));
    }

    /** Returns the longest wait of a writer whose leader stops for ever. */
    private static long outage(SimSetup setup, Shape shape, boolean isRemote, Consumer<BusyCluster> before) {
        try (BusyCluster cluster = new BusyCluster(setup, shape)) {
            before.accept(cluster);
            String leader = cluster.leader();
            Writer writer = new Writer(cluster, cluster.client(isRemote ? leader : cluster.follower(), isRemote), 30);
            cluster.sim.runFor(1_500 + 67 * setup.seed());
            writer.longestMillis = 0;
            strike(cluster, Kind.PAUSE, FOR_EVER, leader);
            cluster.sim.runFor(3_000);
            assertThat(writer.failures).isEmpty();
            assertThat(cluster.leader()).isNotEqualTo(leader);
            return writer.longestMillis;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "omnipaxos, 3, false, false",
        "raft, 3, false, false",
        "omnipaxos, 3, true, false",
        "raft, 3, true, true",
        "omnipaxos, 5, true, true",
        "raft, 5, false, false"
    })
    void aSilentLeaderCostsHalfASecond(String protocol, int nodes, boolean isRemote, boolean failsAlone) {
        long[] outages = LongStream.rangeClosed(1, SEEDS)
                .map(seed -> outage(
                        setup(protocol, seed).withNodes(nodes),
                        new Shape(failsAlone, failsAlone, 0),
                        isRemote,
                        any -> {}))
                .sorted()
                .toArray();

        assertThat(outages[SEEDS / 2]).isBetween(350L, 500L);
    }

    /** Returns how many of six equal faults of the leader cause an election. */
    private static int elections(BusyCluster cluster, Kind kind, int millis, int growth) {
        Writer member = new Writer(cluster, cluster.client(cluster.follower(), false), 60);
        Writer remote = new Writer(cluster, cluster.client(cluster.leader(), true), 60);
        cluster.sim.runFor(1_500);
        int elections = 0;
        for (int i = 0; i < 6; i++) {
            int before = cluster.sim.leaderships();
            strike(cluster, kind, millis + i * growth, cluster.leader());
            cluster.sim.runFor(2L * millis + 1_030);
            elections += cluster.sim.leaderships() > before ? 1 : 0;
        }
        assertThat(member.failures).isEmpty();
        assertThat(remote.failures).isEmpty();
        return elections;
    }

    @ParameterizedTest
    @CsvSource({
        "omnipaxos, PAUSE, 250, 0, 0",
        "raft, PAUSE, 250, 0, 0",
        "omnipaxos, HANG_DISK, 800, 0, 0",
        "raft, HANG_DISK, 800, 0, 0",
        "omnipaxos, HANG_STATE_MACHINE, 800, 0, 0",
        "raft, HANG_STATE_MACHINE, 800, 0, 0",
        "raft, PAUSE, 600, 0, 1",
        "raft, ISOLATE, 500, 0, 1",
        "raft, PAUSE, 280, 60, 0"
    })
    void aSeriesOfStallsCausesAtMostOneElection(String protocol, Kind kind, int millis, int growth, int expected) {
        try (BusyCluster cluster = new BusyCluster(setup(protocol, 1), Shape.PLAIN)) {
            cluster.sim.runFor(15_000);

            assertThat(elections(cluster, kind, millis, growth)).isEqualTo(expected);
        }
    }

    /** The pause begins during the hand-over, and is long enough for an alarm. Under OmniPaxos, both followers may then bid. */
    @ParameterizedTest
    @CsvSource({"omnipaxos, 3, 450, 2", "omnipaxos, 12, 590, 2", "raft, 0, 520, 1", "raft, 6, 450, 1"})
    void aFalseAlarmDuringAStopSignCostsOneFailover(String protocol, int afterMillis, int millis, int successors) {
        try (BusyCluster cluster = new BusyCluster(setup(protocol, 1).changing(Voters.STOP_SIGN), Shape.PLAIN)) {
            Writer writer = new Writer(cluster, cluster.client(cluster.follower(), false), 20);
            cluster.sim.join("n4");
            cluster.sim.runFor(1_500);
            String leader = cluster.leader();
            Replica<?> replica = cluster.sim.replica(leader).orElseThrow();
            replica.addLearner(NodeId.of("n4"), false);
            cluster.sim.runFor(1_500);
            int before = cluster.sim.leaderships();
            Configuration old = replica.status().configuration().orElseThrow();
            replica.reconfigure(old.withVoters(leader, cluster.follower(), "n4"));
            cluster.sim.runFor(afterMillis);

            strike(cluster, Kind.PAUSE, millis, leader);
            cluster.sim.runFor(3_000);

            assertThat(cluster.sim.leaderships() - before)
                    .as("the first leader of the new epoch, and its successors")
                    .isBetween(1, 1 + successors);
            assertThat(writer.longestMillis).isLessThan(700);
        }
    }

    /** The replicas are young, so they have forgotten the slow answer by the time of the second pause. */
    @ParameterizedTest
    @CsvSource({"3", "5"})
    void aFalseAlarmIsNotRepeatedEvenIfItsSlowAnswerIsForgotten(int nodes) {
        try (BusyCluster cluster = new BusyCluster(setup("raft", 1).withNodes(nodes), Shape.PLAIN)) {
            var unused = new Writer(cluster, cluster.client(cluster.follower(), false), 60);
            cluster.sim.runFor(1_500);
            String first = cluster.leader();
            strike(cluster, Kind.PAUSE, 600, first);
            cluster.sim.runFor(30_000);
            String second = cluster.leader();
            strike(cluster, Kind.PAUSE, 600, second);
            cluster.sim.runFor(2_000);

            assertThat(second).isNotEqualTo(first).isEqualTo(cluster.leader());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void theSlowAnswersOfAColdStartAreSoonForgotten(String protocol) {
        Consumer<BusyCluster> coldStart = cluster -> {
            var unused = new Writer(cluster, cluster.client(cluster.follower(), false), 60);
            cluster.sim.runFor(1_000);
            strike(cluster, Kind.PAUSE, 330, cluster.leader());
            cluster.sim.runFor(10_000);
        };

        long[] outages = LongStream.rangeClosed(1, SEEDS)
                .map(seed -> outage(setup(protocol, seed), Shape.PLAIN, false, coldStart))
                .sorted()
                .toArray();

        assertThat(outages[SEEDS / 2]).isLessThan(480);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aClientFindsTheSuccessorEvenIfFollowersDoNotForward(String protocol) {
        SimSetup direct = ShortPause.withoutForwarding(setup(protocol, 1));

        assertThat(outage(direct, Shape.PLAIN, true, any -> {})).isLessThan(800);
    }

    /** The election timeout is long, so the leader stays the only node that serves. */
    @ParameterizedTest
    @CsvSource({
        "3, 0, 450, false",
        "5, 0, 800, false",
        "3, 0, 1300, false",
        "3, 40, 700, false",
        "5, 180, 1400, false",
        "3, 0, 600, true"
    })
    void aClientReturnsToItsPausedLeaderIfFollowersDoNotForward(
            int nodes, int roundTripMillis, int millis, boolean hasDeadFollower) {
        ProtocolFactory patient =
                ConfiguredProtocol.of("raft", new Variant(Map.of("protocol-raft.election-timeout", "3s")));
        for (long seed = 1; seed <= 3; seed++) {
            SimSetup setup = SimSetup.of(patient, seed).withNodes(nodes);
            ShortPause pause = new ShortPause(new Shape(false, false, roundTripMillis), false, hasDeadFollower, millis);

            assertThat(pause.losses(setup)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aShortPauseReloadsNoStateAndADeadLeaderIsStillReplaced(String protocol) {
        Shape shape = new Shape(false, true, 0);
        for (long seed = 1; seed <= 3; seed++) {
            assertThat(new ShortPause(shape, true, false, 550).losses(setup(protocol, seed)))
                    .isEmpty();
            assertThat(outage(setup(protocol, seed), shape, true, any -> {})).isBetween(700L, 1_600L);
        }
    }

    /** The leader of a quiet group sends hardly any frames, but that is no part of its silence. */
    @ParameterizedTest
    @ValueSource(ints = {0, 110, 220, 330})
    void aQuietLeaderGetsTheWholeTime(int phaseMillis) {
        try (BusyCluster cluster = new BusyCluster(setup("omnipaxos", 1), Shape.PLAIN)) {
            cluster.sim.runFor(3_000 + phaseMillis);
            String leader = cluster.leader();

            strike(cluster, Kind.PAUSE, 350, leader);
            for (String follower : cluster.sim.others(leader)) {
                var unused = new Writer(cluster, cluster.client(follower, false), FOR_EVER);
            }
            cluster.sim.runFor(2_000);

            assertThat(cluster.leader()).isEqualTo(leader);
        }
    }

    static Stream<ProtocolFactory> chosenTimeouts() {
        return Stream.of(
                ConfiguredProtocol.of("raft", new Variant(Map.of("protocol-raft.election-timeout", "750ms"))),
                ConfiguredProtocol.of(
                        "omnipaxos", new Variant(Map.of("leader-election-ble.heartbeat-timeout", "450ms"))),
                new RaftFactory(RaftSettings.DEFAULTS),
                new OmniPaxosFactory(OmniPaxosSettings.DEFAULTS, new BleFactory(BleSettings.DEFAULTS)));
    }

    @ParameterizedTest
    @MethodSource("chosenTimeouts")
    void aChosenTimeoutKeepsItsMeaningEvenIfItIsTheDefault(ProtocolFactory protocol) {
        assertThat(outage(SimSetup.of(protocol, 1), Shape.PLAIN, false, any -> {}))
                .isGreaterThan(700);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void anIdleGroupSendsNoPings(String protocol) {
        ProtocolFactory chosen = chosenTimeouts()
                .filter(factory -> factory.name().equals(protocol))
                .findFirst()
                .orElseThrow();

        assertThat(idleFrames(Quorate.with().protocol(protocol))).isLessThanOrEqualTo(idleFrames(chosen) + 6);
    }

    private static long idleFrames(ProtocolFactory protocol) {
        try (BusyCluster cluster = new BusyCluster(SimSetup.of(protocol, 1), Shape.PLAIN)) {
            cluster.await(cluster.client(cluster.follower(), false).propose(new Touch()));
            cluster.sim.runFor(2_000);
            long before = cluster.sim.traffic().frames();
            cluster.sim.runFor(9_000);
            return cluster.sim.traffic().frames() - before;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aVoterThatAloneHasLostItsLeaderCausesNoElection(String protocol) {
        try (BusyCluster cluster = new BusyCluster(setup(protocol, 1), Shape.PLAIN)) {
            String leader = cluster.leader();
            var unused = new Writer(cluster, cluster.client(cluster.follower(), false), 30);
            cluster.sim.runFor(1_500);
            int before = cluster.sim.leaderships();

            cluster.sim.world.network.block(NodeId.of(leader), NodeId.of(cluster.follower()));
            cluster.sim.runFor(700);

            assertThat(cluster.sim.leaderships()).isEqualTo(before);
        }
    }

    private static SimClient<Shop> connected(BusyCluster cluster, String node) {
        SimClient<Shop> process = cluster.dial(node);
        cluster.await(process.client().propose(new Touch()));
        return process;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientStaysIfItsCommandIsSlowOrItsOwnLinkFails(boolean isOwnLink) {
        try (BusyCluster cluster = new BusyCluster(setup("raft", 1), Shape.PLAIN)) {
            SimClient<Shop> process = connected(cluster, cluster.follower());
            Optional<String> node = process.node();

            process.cutOff(isOwnLink ? 1_200 : 0);
            var outcome = process.client().propose(new Work(isOwnLink ? 100 : 1_200_000));

            assertThat(cluster.sim.runUntil(
                            () -> outcome.isDone() || !process.node().equals(node), 5_000))
                    .isTrue();
            assertThat(process.node()).isEqualTo(node);
            assertThat(outcome.join()).isInstanceOf(Outcome.Decided.class);
        }
    }

    /** Each node in turn stalls, as if the arrival of the crowd had made it busy. */
    @ParameterizedTest
    @CsvSource({"500, 1", "900, 2"})
    void aCrowdDoesNotWanderFromOneBusyNodeToTheNext(int stallMillis, int maxMoves) {
        SimSetup patient = SimSetup.of(
                ConfiguredProtocol.of("raft", new Variant(Map.of("protocol-raft.election-timeout", "3s"))), 1);
        try (BusyCluster cluster = new BusyCluster(patient, Shape.PLAIN)) {
            List<SimClient<Shop>> crowd = IntStream.range(0, 20)
                    .mapToObj(i -> connected(cluster, cluster.follower()))
                    .toList();
            List<Writer> writers = crowd.stream()
                    .map(process -> new Writer(cluster, process.client(), 100))
                    .toList();
            int[] moves = new int[crowd.size()];

            for (int round = 0; round < 3; round++) {
                List<Optional<String>> before =
                        crowd.stream().map(SimClient::node).toList();
                before.stream()
                        .flatMap(Optional::stream)
                        .distinct()
                        .limit(1)
                        .forEach(node -> strike(cluster, Kind.PAUSE, stallMillis, node));
                cluster.sim.runFor(stallMillis + 300);
                IntStream.range(0, moves.length)
                        .filter(i -> !crowd.get(i).node().equals(before.get(i)))
                        .forEach(i -> moves[i]++);
            }

            assertThat(IntStream.of(moves).max()).hasValue(maxMoves);
            assertThat(writers).allSatisfy(writer -> assertThat(writer.failures).isEmpty());
        }
    }
}
