package io.quorate.system.sim.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.internal.replica.LocalReplica;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster;
import io.quorate.system.sim.overload.BusyCluster.Bills;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.BusyCluster.Touch;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A follower needs one round trip if it is a quorum together with its leader, or if a quorum is near the leader. No read pays for that
 * on a slow disk.
 */
@Tag("slow")
class OneRoundTripTest {
    private static final int TRIP_MILLIS = 40;
    private static final int SLOW_DISK = 50;

    /** The time that a request may take within one site, including one of the simulator's random delays. Less than any distant round trip. */
    private static final double LOCAL_MILLIS = 50;

    private BusyCluster cluster;

    private void start(String protocol, int voters, Shape shape) {
        start(protocol, voters, shape, 1);
    }

    private void start(String protocol, int voters, Shape shape, long seed) {
        cluster = new BusyCluster(
                SimSetup.of(Quorate.with().protocol(protocol), seed).withNodes(voters), shape);
        cluster.sim.runFor(3_000);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Returns the time within which three of four requests are decided. */
    private double millis(Supplier<CompletableFuture<Outcome<Integer>>> request) {
        return millis(request, 20, 75);
    }

    /** Returns a percentile of the times of some requests. */
    private double millis(Supplier<CompletableFuture<Outcome<Integer>>> request, int count, int percent) {
        long[] times = new long[count];
        for (int i = 0; i < times.length; i++) {
            long begin = cluster.sim.nowMillis();
            cluster.await(request.get()).orThrow();
            times[i] = cluster.sim.nowMillis() - begin;
            cluster.sim.runFor(i);
        }
        Arrays.sort(times);
        return (double) times[count * percent / 100];
    }

    private double commandMillis(Client<Shop> client) {
        return millis(() -> client.propose(new Touch()));
    }

    private double readMillis(Client<Shop> client) {
        return millis(() -> client.query(new Bills(0)));
    }

    private void keepWriting(Client<Shop> client) {
        client.propose(new Touch());
        cluster.sim.at(cluster.sim.nowMillis() + 7, () -> keepWriting(client));
    }

    @ParameterizedTest
    @CsvSource({"raft, false", "omnipaxos, false", "raft, true", "omnipaxos, true"})
    void eachOfThreeVotersNeedsOneRoundTrip(String protocol, boolean failsAlone) {
        start(protocol, 3, new Shape(false, failsAlone, TRIP_MILLIS));
        for (String node : cluster.sim.names()) {
            Client<Shop> client = cluster.client(node, false);
            assertThat(commandMillis(client) / TRIP_MILLIS)
                    .as("a command at %s", node)
                    .isBetween(1.0, 1.15);
            assertThat(readMillis(client) / TRIP_MILLIS)
                    .as("a read at %s", node)
                    .isBetween(1.0, 1.15);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void aReadNeedsOneRoundTripBesideTheCommandsOfAFollower(String protocol) {
        start(protocol, 3, new Shape(false, false, TRIP_MILLIS));
        keepWriting(cluster.client(cluster.follower(), false));
        for (String node : cluster.sim.names()) {
            assertThat(readMillis(cluster.client(node, false)) / TRIP_MILLIS)
                    .as(node)
                    .isBetween(1.0, 1.15);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void aRemoteClientMayUseAnyOfThreeVoters(String protocol) {
        start(protocol, 3, new Shape(false, false, TRIP_MILLIS));
        Client<Shop> atLeader = cluster.client(cluster.leader(), true);
        Client<Shop> atFollower = cluster.client(cluster.follower(), true);
        assertThat(commandMillis(atFollower)).isLessThan(1.1 * commandMillis(atLeader));
        assertThat(readMillis(atFollower)).isLessThan(1.1 * readMillis(atLeader));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void aFollowerOfFiveVotersNeedsTwo(String protocol) {
        start(protocol, 5, new Shape(false, false, TRIP_MILLIS));
        Client<Shop> client = cluster.client(cluster.follower(), false);
        assertThat(commandMillis(client) / TRIP_MILLIS).isBetween(2.0, 2.2);
        assertThat(readMillis(client) / TRIP_MILLIS).isBetween(2.0, 2.2);
    }

    /** Returns the bytes that the leader sends under steady writes. A learner that pulls them may wait for its next request. */
    private long assertRoundTripsAtALearner(String protocol, double maxUnderLoad) {
        start(protocol, 3, Shape.PLAIN);
        cluster.sim.join("n4");
        cluster.sim.runFor(1_000);
        cluster.sim.replica(cluster.leader()).orElseThrow().addLearner(NodeId.of("n4"), false);
        cluster.sim.runFor(3_000);
        cluster.sim.world.network.roundTrip(NodeId.of("n4"), 80);
        Client<Shop> learner = cluster.client("n4", false);
        Supplier<CompletableFuture<Outcome<Integer>>> twoAtOnce = () -> {
            learner.propose(new Touch());
            return learner.propose(new Touch());
        };
        assertThat(millis(twoAtOnce) / 80).as(protocol).isBetween(1.0, 1.15);
        keepWriting(cluster.client(cluster.leader(), false));
        cluster.sim.runFor(1_000);
        long before = cluster.sim.traffic().bytes(cluster.leader());
        long began = cluster.sim.nowMillis();

        assertThat(commandMillis(learner) / 80).as(protocol).isBetween(1.0, maxUnderLoad);

        cluster.sim.runFor(began + 5_000 - cluster.sim.nowMillis());
        return cluster.sim.traffic().bytes(cluster.leader()) - before;
    }

    @Test
    void aLearnerNeedsOneRoundTripAndCostsItsLeaderNoMoreThanUnderRaft() {
        long raft = assertRoundTripsAtALearner("raft", 1.15);
        cluster.close();

        assertThat(assertRoundTripsAtALearner("omnipaxos", 2.1)).isLessThan(raft);
    }

    /** A cluster in which a quorum shares the leader's site. The seed chooses the distances of the other voters. */
    record Sites(String protocol, int voters, boolean failsAlone, long seed) {}

    static Stream<Sites> sites() {
        List<Sites> all = new ArrayList<>();
        for (long seed = 1; seed <= Level.seeds(1, 2, 10); seed++) {
            for (String protocol : List.of("raft", "omnipaxos")) {
                all.add(new Sites(protocol, 3, seed % 2 == 0, seed));
                all.add(new Sites(protocol, 5, seed % 2 == 0, seed));
            }
        }
        return all.stream();
    }

    @ParameterizedTest
    @MethodSource("sites")
    void aDistantVoterNeedsOneRoundTripIfAQuorumIsNearTheLeader(Sites sites) {
        start(sites.protocol, sites.voters, new Shape(false, sites.failsAlone, 0), sites.seed);
        Randomness random = Randomness.of(sites.seed, "distances");
        Map<String, Long> trips = new TreeMap<>();
        for (String node : cluster.sim.others(cluster.leader()).subList(0, sites.voters / 2)) {
            trips.put(node, random.between(60, 140));
            cluster.sim.world.network.roundTrip(NodeId.of(node), trips.get(node));
        }
        cluster.sim.runFor(1_000);
        Client<Shop> leader = cluster.client(cluster.leader(), false);

        trips.forEach((node, trip) -> {
            Client<Shop> client = cluster.client(node, false);
            Supplier<CompletableFuture<Outcome<Integer>>> readBesideWrite = () -> {
                cluster.sim.at(cluster.sim.nowMillis() + random.below(trip / 2), () -> leader.propose(new Touch()));
                return client.query(new Bills(0));
            };
            assertThat(millis(() -> client.propose(new Touch()), 40, 95) - trip)
                    .as("the milliseconds of a command beyond its round trip of %d ms", trip)
                    .isBetween(0.0, LOCAL_MILLIS);
            assertThat(millis(readBesideWrite, 40, 95) - trip)
                    .as("the milliseconds of a read beyond its round trip of %d ms", trip)
                    .isBetween(0.0, LOCAL_MILLIS);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void aReadNeedsAtMostTwoRoundTripsBesideCommandsOfAFollowerThatFailAlone(String protocol) {
        double[] trips = new double[3];
        for (int i = 0; i < trips.length; i++) {
            Optional.ofNullable(cluster).ifPresent(BusyCluster::close);
            start(protocol, 3, new Shape(false, true, TRIP_MILLIS), i + 1);
            List<String> followers = cluster.sim.others(cluster.leader());
            keepWriting(cluster.client(followers.get(0), false));
            cluster.sim.runFor(500);
            Client<Shop> reader = cluster.client(followers.get(1), false);
            trips[i] = millis(() -> reader.query(new Bills(0)), 200, 95) / TRIP_MILLIS;
        }
        Arrays.sort(trips);
        assertThat(trips[1]).as("the median of three seeds").isBetween(1.0, 2.25);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void readsAtTheLeaderDoNotWaitForTheSlowDisksOfItsFollowers(String protocol) {
        start(protocol, 3, Shape.PLAIN);
        cluster.sim
                .others(cluster.leader())
                .forEach(node -> cluster.sim.node(node).disk.slowness(SLOW_DISK));
        cluster.sim.names().forEach(node -> keepWriting(cluster.client(node, false)));
        cluster.sim.runFor(500);
        Client<Shop> leader = cluster.client(cluster.leader(), false);
        assertThat(readMillis(leader)).isLessThan(commandMillis(leader) / 10);
    }

    /** A test cluster skips the time in which its leader is idle. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void aLeaderIsNotIdleWhileOnlyAFollowerKnowsOfATimer(String protocol) {
        start(protocol, 3, new Shape(false, false, TRIP_MILLIS), 2);
        LocalReplica<?> leader =
                (LocalReplica<?>) cluster.sim.replica(cluster.leader()).orElseThrow();
        assertThat(leader.isIdleFor(60_000)).isTrue();

        cluster.await(cluster.client(cluster.follower(), false).propose(new BusyCluster.Plan(1, 0)))
                .orThrow();

        assertThat(leader.status().decided()).isLessThan(leader.status().last());
        assertThat(leader.isIdleFor(60_000)).isFalse();
    }
}
