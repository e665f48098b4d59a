package io.quorate.system.sim.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.ble.BleFactory;
import io.quorate.ble.BleSettings;
import io.quorate.omnipaxos.OmniPaxosFactory;
import io.quorate.omnipaxos.OmniPaxosSettings;
import io.quorate.raft.RaftFactory;
import io.quorate.raft.RaftSettings;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster;
import io.quorate.system.sim.overload.BusyCluster.Bills;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.BusyCluster.Touch;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All times are virtual. */
@Tag("slow")
class QuickFailoverTest {
    private static final int SEEDS = 9;

    /** Pauses with slow disks vary widely, so two medians need more seeds until they agree within a tenth. */
    private static final int MANY_SEEDS = 31;

    private static SimSetup setup(String protocol, long seed) {
        return SimSetup.of(Quorate.with().protocol(protocol), seed);
    }

    /** Only a crash is then a reason to hurry. {@link SilentLeaderTest} has the other one. */
    private static SimSetup withChosenTimeouts(String protocol, long seed) {
        return SimSetup.of(
                protocol.equals("raft")
                        ? new RaftFactory(RaftSettings.DEFAULTS)
                        : new OmniPaxosFactory(OmniPaxosSettings.DEFAULTS, new BleFactory(BleSettings.DEFAULTS)),
                seed);
    }

    private static long median(LongUnaryOperator ofSeed) {
        return median(SEEDS, ofSeed);
    }

    private static long median(int seeds, LongUnaryOperator ofSeed) {
        return LongStream.rangeClosed(1, seeds).map(ofSeed).sorted().toArray()[seeds / 2];
    }

    private static SimCluster serving(SimSetup setup, Consumer<SimCluster> prepare) {
        SimCluster cluster = new SimCluster(setup);
        prepare.accept(cluster);
        cluster.await(() -> "a leader", () -> cluster.leader().isPresent(), 30_000);
        cluster.names().forEach(node -> cluster.propose(node, "first of " + node));
        cluster.runFor(3_000);
        return cluster;
    }

    /** Returns the time from a fault of the leader to the next decision for a follower. */
    private static long pause(SimSetup setup, Kind fault, Consumer<SimCluster> prepare) {
        return pause(setup, fault, prepare, 1);
    }

    private static long pause(SimSetup setup, Kind fault, Consumer<SimCluster> prepare, int attempts) {
        SimCluster cluster = serving(setup, prepare);
        String leader = cluster.leader().orElseThrow();
        long begin = cluster.nowMillis();
        cluster.begin(new Fault(0, fault, 60_000, List.of(leader), 0));
        for (int attempt = 1; !isDecided(cluster, cluster.others(leader).get(0), "attempt " + attempt); attempt++) {
            assertThat(attempt).as("commands without a decision").isLessThan(attempts);
        }
        cluster.checkHistory();
        return cluster.nowMillis() - begin;
    }

    private static boolean isDecided(SimCluster cluster, String node, String text) {
        Operation command = cluster.propose(node, text);
        cluster.await(() -> "an outcome", () -> command.outcome().isPresent(), 10_000);
        return command.isDecided();
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, 3", "raft, 3", "omnipaxos, 5", "raft, 5"})
    void aCrashedLeaderIsReplacedAtOnceAndADeadMachineAfterTheChosenTimeouts(String protocol, int nodes) {
        LongFunction<SimSetup> chosen =
                seed -> withChosenTimeouts(protocol, seed).withNodes(nodes);
        long crashed = median(seed -> pause(chosen.apply(seed), Kind.CRASH, cluster -> {}));
        long silent = median(seed -> pause(chosen.apply(seed), Kind.DEAD_MACHINE, cluster -> {}));

        assertThat(crashed).isLessThan(150);
        assertThat(silent).isGreaterThan(4 * crashed);
    }

    @ParameterizedTest
    @CsvSource({
        "omnipaxos, 40, 1",
        "raft, 40, 1",
        "omnipaxos, 150, 1",
        "raft, 150, 1",
        "omnipaxos, 0, 50",
        "raft, 0, 50"
    })
    void aLongLinkOrASlowDiskDelaysNoFailover(String protocol, int roundTripMillis, int slowness) {
        Consumer<SimCluster> slow = cluster -> cluster.names().forEach(node -> {
            cluster.world.network.roundTrip(NodeId.of(node), roundTripMillis);
            cluster.node(node).disk.slowness(slowness);
        });

        int seeds = slowness > 1 ? MANY_SEEDS : SEEDS;

        // Even without any hurry, three split votes of Raft on such a link can outlast the deadline of a command.
        long unhurried = median(seeds, seed -> pause(withChosenTimeouts(protocol, seed), Kind.DEAD_MACHINE, slow, 2));

        assertThat(median(seeds, seed -> pause(setup(protocol, seed), Kind.CRASH, slow, 2)))
                .as("the pause, which differs by chance where the core does not hurry at all")
                .isLessThan(unhurried * 11 / 10);
    }

    /** Such a disk now and then stalls for longer than the deadline of a command, which is then repeated. */
    @Test
    void aDiskThatIsAsSlowAsTheTimeoutsIsNotHurried() {
        Consumer<SimCluster> slow = cluster -> {
            cluster.world.claims.stormBegins(); // A stall can begin just after a replica has claimed to serve.
            cluster.names().forEach(node -> cluster.node(node).disk.slowness(200));
        };

        assertThat(median(MANY_SEEDS, seed -> pause(setup("raft", seed), Kind.CRASH, slow, 5)))
                .isLessThan(median(
                                MANY_SEEDS, seed -> pause(withChosenTimeouts("raft", seed), Kind.DEAD_MACHINE, slow, 5))
                        * 11
                        / 10);
    }

    private static long pauseOf(String protocol, long seed, Function<Client<Shop>, CompletableFuture<?>> call) {
        try (BusyCluster cluster = new BusyCluster(setup(protocol, seed), Shape.PLAIN)) {
            String leader = cluster.leader();
            Client<Shop> client = cluster.client(leader, true);
            cluster.await(call.apply(client));
            cluster.sim.runFor(3_000);
            long begin = cluster.sim.nowMillis();
            cluster.sim.crash(leader);
            assertThat(cluster.await(call.apply(client))).asString().startsWith("Decided");
            return cluster.sim.nowMillis() - begin;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRemoteClientOfTheLeaderFollowsAsQuickly(String protocol) {
        assertThat(median(seed -> pauseOf(protocol, seed, client -> client.propose(new Touch()))))
                .isLessThan(150);
        assertThat(median(seed -> pauseOf(protocol, seed, client -> client.query(new Bills(0)))))
                .isLessThan(150);
    }

    /** The port of the leader is closed for a moment, as when a proxy before it restarts. Its own connections stay. */
    @ParameterizedTest
    @CsvSource({"omnipaxos, 1", "raft, 1", "omnipaxos, 2", "raft, 2"})
    void aHealthyLeaderStaysAlthoughItsAddressRefuses(String protocol, int refused) {
        SimCluster cluster = serving(setup(protocol, 1), any -> {});
        String leader = cluster.leader().orElseThrow();
        int before = cluster.leaderships();
        List<NodeId> followers =
                cluster.others(leader).stream().limit(refused).map(NodeId::of).toList();

        for (int round = 0; round < 20; round++) {
            followers.forEach(follower -> cluster.world.network.refuse(NodeId.of(leader), follower, true));
            cluster.runFor(200);
            followers.forEach(follower -> cluster.world.network.refuse(NodeId.of(leader), follower, false));
            cluster.runFor(830);
        }

        assertThat(cluster.leaderships()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aHealthyLeaderStaysThroughAResetWhileItsAddressRefuses(String protocol) {
        SimCluster cluster = serving(setup(protocol, 1), any -> {});
        NodeId leader = NodeId.of(cluster.leader().orElseThrow());
        int before = cluster.leaderships();
        List<NodeId> followers =
                cluster.others(leader.text()).stream().map(NodeId::of).toList();

        for (int round = 0; round < 20; round++) {
            followers.forEach(follower -> cluster.world.network.refuse(leader, follower, true));
            followers.forEach(follower -> cluster.world.network.reset(leader, follower));
            cluster.runFor(2);
            followers.forEach(follower -> cluster.world.network.refuse(leader, follower, false));
            cluster.runFor(1_030);
        }

        assertThat(cluster.leaderships()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 40})
    void shortTimeoutsAreNotHurriedBelowTheRoundTrip(int roundTripMillis) {
        ProtocolFactory quick =
                new OmniPaxosFactory(OmniPaxosSettings.DEFAULTS, new BleFactory(new BleSettings(10, 0)));
        Consumer<SimCluster> far = cluster ->
                cluster.names().forEach(node -> cluster.world.network.roundTrip(NodeId.of(node), roundTripMillis));

        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(pause(SimSetup.of(quick, seed), Kind.CRASH, far)).isLessThan(600);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aHealthyLeaderStaysThroughResetsOfAllItsConnections(String protocol) {
        SimCluster cluster = serving(setup(protocol, 1), any -> {});
        String leader = cluster.leader().orElseThrow();
        int before = cluster.leaderships();

        for (int round = 0; round < 50; round++) {
            cluster.others(leader)
                    .forEach(other -> cluster.begin(new Fault(0, Kind.RESET, 1, List.of(leader, other), 0)));
            cluster.runFor(370);
        }

        assertThat(cluster.leaderships()).isEqualTo(before);
    }

    /** The usual timeouts outlast short cuts of all links, and longer cuts of one link. */
    @ParameterizedTest
    @CsvSource({"omnipaxos, 2, 200", "raft, 2, 200", "omnipaxos, 1, 900", "raft, 1, 900"})
    void aHealthyLeaderStaysWhileItsLinksFlap(String protocol, int links, int longestMillis) {
        SimCluster cluster = serving(setup(protocol, 1), any -> {});
        String leader = cluster.leader().orElseThrow();
        int before = cluster.leaderships();
        Randomness random = Randomness.of(1, "flaps");

        for (int round = 0; round < 20; round++) {
            for (String follower : cluster.others(leader).subList(0, links)) {
                List<String> link = List.of(leader, follower);
                cluster.begin(new Fault(0, Kind.RESET, 1, link, 0));
                cluster.begin(new Fault(0, Kind.CUT_LINK, random.between(20, longestMillis), link, 0));
            }
            cluster.runFor(random.between(1_000, 1_500));
        }

        assertThat(cluster.leaderships()).isEqualTo(before);
    }

    /** A process runs the code of an election for the first time, so its candidate is slow at that very moment. */
    @Test
    void aSlowCandidateIsNotOutbid() {
        for (long seed = 1; seed <= 3; seed++) {
            SimCluster cluster = serving(setup("omnipaxos", seed), any -> {});
            String leader = cluster.leader().orElseThrow();
            List<String> voters = cluster.others(leader);
            ToLongFunction<String> round =
                    node -> cluster.status(node).orElseThrow().round().number();
            long before = round.applyAsLong(leader);
            cluster.crash(leader);
            for (int millis = 0; voters.stream().anyMatch(node -> round.applyAsLong(node) == before); millis++) {
                assertThat(millis).isLessThan(1_000);
                cluster.runFor(1);
            }
            String candidate = cluster.status(voters.get(0))
                    .orElseThrow()
                    .round()
                    .owner()
                    .orElseThrow()
                    .text();

            cluster.begin(new Fault(0, Kind.PAUSE, 100, List.of(candidate), 0));
            cluster.runFor(1_000);

            assertThat(voters).allMatch(node -> round.applyAsLong(node) == before + 1);
        }
    }

    private static long framesWhileTheLeaderIsLate(String protocol, boolean refusesOne) {
        SimCluster cluster = serving(withChosenTimeouts(protocol, 1), any -> {});
        NodeId leader = NodeId.of(cluster.leader().orElseThrow());
        long before = cluster.traffic().frames();
        cluster.world.network.holdFrames(leader, 400_000);
        cluster.world.network.refuse(
                leader, NodeId.of(cluster.others(leader.text()).get(0)), refusesOne);
        cluster.runFor(400);
        return cluster.traffic().frames() - before;
    }

    /** The leader's answer is late, so only the missing witnesses stop the follower. A core that hurries sends more frames. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aFollowerDoesNotHurryWithoutWitnesses(String protocol) {
        int suspicionsAndAnswers = 4;

        assertThat(framesWhileTheLeaderIsLate(protocol, true))
                .isLessThanOrEqualTo(framesWhileTheLeaderIsLate(protocol, false) + suspicionsAndAnswers);
    }
}
