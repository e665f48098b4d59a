package io.quorate.system.sim.latency;

import static io.quorate.testkit.sim.SimInternals.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.internal.replica.LocalReplica;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster;
import io.quorate.system.sim.overload.BusyCluster.Bills;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.BusyCluster.Touch;
import io.quorate.testkit.sim.SimSetup;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower that is a quorum together with its leader answers as quickly as the leader, and no read pays for that on a slow disk. */
@Tag("slow")
class OneRoundTripTest {
    private static final int TRIP_MILLIS = 40;
    private static final int SLOW_DISK = 50;

    private BusyCluster cluster;

    private void start(String protocol, int voters, Shape shape) {
        cluster = new BusyCluster(
                SimSetup.of(Quorate.with().protocol(protocol), 1).withNodes(voters), shape);
        cluster.sim.runFor(3_000);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Returns the time within which three of four requests are decided. */
    private double millis(Supplier<CompletableFuture<Outcome<Integer>>> request) {
        long[] times = new long[20];
        for (int i = 0; i < times.length; i++) {
            long begin = cluster.sim.nowMillis();
            cluster.await(request.get()).orThrow();
            times[i] = cluster.sim.nowMillis() - begin;
            cluster.sim.runFor(i);
        }
        Arrays.sort(times);
        return (double) times[times.length * 3 / 4];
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

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void readsAtTheLeaderDoNotWaitForTheSlowDisksOfItsFollowers(String protocol) {
        start(protocol, 3, Shape.PLAIN);
        cluster.sim
                .others(cluster.leader())
                .forEach(node -> node(cluster.sim, node).slowDisk(SLOW_DISK));
        cluster.sim.names().forEach(node -> keepWriting(cluster.client(node, false)));
        cluster.sim.runFor(500);
        Client<Shop> leader = cluster.client(cluster.leader(), false);
        assertThat(readMillis(leader)).isLessThan(commandMillis(leader) / 10);
    }

    /** A test cluster skips the time in which its leader is idle. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void aLeaderIsNotIdleWhileOnlyAFollowerKnowsOfATimer(String protocol) {
        start(protocol, 3, new Shape(false, false, TRIP_MILLIS));
        LocalReplica<?> leader =
                (LocalReplica<?>) cluster.sim.replica(cluster.leader()).orElseThrow();
        assertThat(leader.isIdleFor(60_000)).isTrue();

        cluster.await(cluster.client(cluster.follower(), false).propose(new BusyCluster.Plan(1, 0)))
                .orThrow();

        assertThat(leader.status().decided()).isLessThan(leader.status().last());
        assertThat(leader.isIdleFor(60_000)).isFalse();
    }
}
