package io.quorate.system.sim.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.RequestMix.Upload;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A path that becomes longer delays commands, but costs none. The queue on a full link does not count as a longer path. */
@Tag("search")
class LongerPathTest {
    private static BusyCluster start(String protocol, int voters, int roundTripMillis) {
        return new BusyCluster(
                SimSetup.of(Quorate.with().protocol(protocol), 1).withNodes(voters),
                new Shape(false, false, roundTripMillis));
    }

    private static List<Client<Shop>> clients(BusyCluster cluster, String place) {
        List<String> followers = cluster.sim.others(cluster.leader());
        Stream<String> nodes = switch (place.replace("remote ", "")) {
            case "leader" -> Stream.of(cluster.leader());
            case "follower" -> Stream.of(followers.get(1));
            case "three nodes" -> Stream.of(cluster.leader(), followers.get(0), followers.get(1));
            default -> cluster.sim.names().stream();
        };
        return nodes.map(node -> cluster.client(node, place.startsWith("remote")))
                .toList();
    }

    private static void moveAway(BusyCluster cluster, List<String> nodes, int roundTripMillis) {
        nodes.forEach(node -> cluster.sim.world.network.roundTrip(NodeId.of(node), roundTripMillis));
    }

    /** The clients together write 2.5 MB a second. A new leader would hide the fault, because all nodes measure their paths to it. */
    private static void assertAllDecided(BusyCluster cluster, List<Client<Shop>> clients, int bytes, Runnable change) {
        Upload value = new Upload(0, new byte[bytes]);
        Calls calls = new Calls(cluster.sim);
        clients.forEach(client -> calls.every(2L * bytes * clients.size() / 5, () -> client.propose(value)));
        cluster.sim.runFor(2_000);
        int leaderships = cluster.sim.leaderships();
        change.run();
        cluster.sim.runFor(16_000);
        assertThat(calls.finish().losses()).isEmpty();
        assertThat(cluster.sim.leaderships()).isEqualTo(leaderships);
    }

    @ParameterizedTest(name = "{0}, {1} voters, {2}, {3} bytes, {4} ms")
    @CsvSource({
        "raft, 3, leader, 25000, 180",
        "omnipaxos, 3, follower, 25000, 180",
        "omnipaxos, 5, leader, 100000, 180",
        "raft, 5, follower, 25000, 130",
        "raft, 3, follower, 25000, 300",
        "raft, 5, remote leader, 25000, 180",
        "omnipaxos, 3, all nodes, 25000, 250",
        "raft, 3, remote all nodes, 25000, 250",
        "omnipaxos, 5, three nodes, 25000, 180",
        "omnipaxos, 5, all nodes, 25000, 180",
        "raft, 5, all nodes, 4000, 180"
    })
    void aLoadIsDecidedWhenTheRoundTripGrows(String protocol, int voters, String place, int bytes, int millis) {
        try (BusyCluster cluster = start(protocol, voters, 20)) {
            assertAllDecided(
                    cluster, clients(cluster, place), bytes, () -> moveAway(cluster, cluster.sim.names(), millis));
        }
    }

    @ParameterizedTest(name = "{0}, {1} voters, {2}")
    @CsvSource({"omnipaxos, 5, leader", "raft, 3, leader", "raft, 5, follower", "omnipaxos, 3, remote leader"})
    void aLoadIsDecidedWhenTheDiskOfANearFollowerHangs(String protocol, int voters, String place) {
        try (BusyCluster cluster = start(protocol, voters, 0)) {
            List<String> followers = cluster.sim.others(cluster.leader());
            moveAway(cluster, followers.subList(voters / 2, voters - 1), 180);
            Fault hang = new Fault(0, Fault.Kind.HANG_DISK, 600_000, followers.subList(0, 1), 0);
            assertAllDecided(cluster, clients(cluster, place), 25_000, () -> cluster.sim.begin(hang));
        }
    }

    @ParameterizedTest(name = "{0}, {1} bytes")
    @CsvSource({"raft, 25000", "omnipaxos, 500000"})
    void aLoadIsDecidedWhenARemoteClientMovesAway(String protocol, int bytes) {
        try (BusyCluster cluster = start(protocol, 3, 0)) {
            SimClient<Shop> process = cluster.dial(cluster.leader());
            assertAllDecided(cluster, List.of(process.client()), bytes, () -> process.moveAway(140));
        }
    }

    @ParameterizedTest(name = "{0}, {1} voters, {2}, {3} bytes, starting {4} ms apart, {5} seeds")
    @CsvSource({
        "omnipaxos, 3, three nodes, 20000, 0, 1",
        "omnipaxos, 5, three nodes, 20000, 0, 1",
        "omnipaxos, 3, three nodes, 60000, 1700, 1",
        "omnipaxos, 5, three nodes, 20000, 1700, 8",
        "omnipaxos, 5, leader, 100000, 0, 1",
        "raft, 5, all nodes, 20000, 0, 1"
    })
    void nodesThatFillALinkKeepTheirLeader(
            String protocol, int voters, String place, int bytes, int apartMillis, int seeds) {
        for (int seed = 1; seed <= seeds; seed++) {
            fillALink(
                    SimSetup.of(Quorate.with().protocol(protocol), seed).withNodes(voters), place, bytes, apartMillis);
        }
    }

    private static void fillALink(SimSetup setup, String place, int bytes, int apartMillis) {
        try (BusyCluster cluster = new BusyCluster(setup, Shape.PLAIN)) {
            int voters = cluster.sim.names().size();
            long bytesPerSecond = 30 * 125_000;
            cluster.sim.traffic().limit(bytesPerSecond);
            int leaderships = cluster.sim.leaderships();
            Upload document = new Upload(0, new byte[bytes]);
            Calls calls = new Calls(cluster.sim);
            for (Client<Shop> client : clients(cluster, place)) {
                calls.keepOpen(30, () -> client.propose(document));
                cluster.sim.runFor(apartMillis);
            }
            calls.forgetOutcomes();
            cluster.sim.runFor(25_000);
            assertThat(cluster.sim.leaderships())
                    .as("the leaderships with seed %d", setup.seed())
                    .isEqualTo(leaderships);
            assertThat((double) calls.count(Outcome.Decided.class) * bytes * (voters - 1) / (25 * bytesPerSecond))
                    .as("the used part of the link")
                    .isGreaterThan(0.85);
        }
    }

    /** Commands queue at the node until it has measured its path again, so their answers are late for a while. */
    @ParameterizedTest(name = "{0}, {1} voters, {2}, {3} bytes, syncs of {4} ms, {5} seeds")
    @CsvSource({
        "raft, 5, remote follower, 8000, 40, 2",
        "raft, 3, remote leader, 60000, 100, 4",
        "omnipaxos, 5, remote leader, 25000, 100, 16"
    })
    void aRemoteLoadThatNeedsVerdictsIsDecidedWhenTheRoundTripGrows(
            String protocol, int voters, String place, int bytes, int syncMillis, int seeds) {
        for (int seed = 1; seed <= seeds; seed++) {
            SimSetup setup =
                    SimSetup.of(Quorate.with().protocol(protocol), seed).withNodes(voters);
            try (BusyCluster cluster = new BusyCluster(setup, new Shape(false, true, 0))) {
                cluster.sim
                        .names()
                        .forEach(name -> cluster.sim
                                .node(name)
                                .life()
                                .orElseThrow()
                                .lanes
                                .writer()
                                .delayTasks(1_000L * syncMillis));
                assertAllDecided(
                        cluster, clients(cluster, place), bytes, () -> moveAway(cluster, cluster.sim.names(), 200));
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }
}
