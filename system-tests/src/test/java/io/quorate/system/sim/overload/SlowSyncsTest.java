package io.quorate.system.sim.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.coordination.Lease;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.BusyCluster.Touch;
import io.quorate.system.sim.overload.BusyCluster.Work;
import io.quorate.system.sim.overload.RequestMix.Upload;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Disks whose syncs become slow delay commands, but cost none. A link or a disk that is really full still limits the log. */
@Tag("slow")
class SlowSyncsTest {
    private static final long SYNC_MICROS = 150_000;

    private static BusyCluster start(String protocol, Consumer<SimWorld> prepare) {
        return new BusyCluster(SimSetup.of(Quorate.with().protocol(protocol), 1), Shape.PLAIN, prepare);
    }

    private static BusyCluster start(String protocol) {
        return start(protocol, world -> {});
    }

    /** Returns a client whose first commands have met fast disks. */
    private static Client<Shop> warmClient(BusyCluster cluster, String place) {
        String node = place.endsWith("leader") ? cluster.leader() : cluster.follower();
        Client<Shop> client = cluster.client(node, place.startsWith("remote"));
        for (int i = 0; i < 10; i++) {
            cluster.await(client.propose(new Upload(0, new byte[100]))).orThrow();
        }
        return client;
    }

    private static void slowDown(BusyCluster cluster, List<String> nodes) {
        nodes.forEach(name ->
                cluster.sim.node(name).life().orElseThrow().lanes.writer().delayTasks(SYNC_MICROS));
    }

    @ParameterizedTest(name = "{0}, at the {1}, slow disks: {2}")
    @CsvSource({
        "raft, leader, all",
        "omnipaxos, leader, followers",
        "raft, follower, followers",
        "omnipaxos, follower, all",
        "raft, remote leader, followers",
        "omnipaxos, remote follower, all"
    })
    void aSteadyMegabyteInASecondIsDecided(String protocol, String place, String disks) {
        try (BusyCluster cluster = start(protocol)) {
            Client<Shop> client = warmClient(cluster, place);
            slowDown(cluster, disks.equals("all") ? cluster.sim.names() : cluster.sim.others(cluster.leader()));
            Upload value = new Upload(0, new byte[4_000]);
            Calls calls = new Calls(cluster.sim).every(4_000, () -> client.propose(value));
            cluster.sim.runFor(10_000);
            assertThat(calls.finish().losses()).isEmpty();
            assertThat(calls.ended()).isGreaterThan(2_400);
        }
    }

    @Tag("search")
    @ParameterizedTest(name = "{0}, at the {1}, {2} open commands of {3} bytes and {4} us")
    @CsvSource({
        "raft, leader, 500, 4000, 0",
        "omnipaxos, follower, 5000, 10, 0",
        "omnipaxos, remote leader, 200, 4000, 0",
        "omnipaxos, leader, 200, 10, 10000",
        "raft, remote follower, 200, 10, 10000"
    })
    void aBulkLoopKeepsItsRate(String protocol, String place, int open, int bytes, int micros) {
        Upload row = new Upload(micros, new byte[bytes]);
        assertThat(decidedInLoop(start(protocol), place, open, row))
                .isGreaterThan(
                        0.8 * decidedInLoop(start(protocol, world -> world.hasFlowControl = false), place, open, row));
    }

    private static double decidedInLoop(BusyCluster cluster, String place, int open, Upload row) {
        try (cluster) {
            Client<Shop> client = warmClient(cluster, place);
            slowDown(cluster, cluster.sim.names());
            Calls calls = new Calls(cluster.sim);
            for (int part = 0; part < 10; part++) { // Real callers never hit the same sync with all their commands.
                calls.keepOpen(open / 10, () -> client.propose(row));
                cluster.sim.runFor(30);
            }
            cluster.sim.runFor(8_000);
            assertThat(calls.losses()).isEmpty();
            return calls.ended();
        }
    }

    /** The open commands are twice as large as the log cache. Entries that the applier must read from disk wait for the syncs. */
    @Tag("search")
    @ParameterizedTest(name = "{0}, at the {1}")
    @CsvSource({"raft, follower", "omnipaxos, leader"})
    void aLargeImportKeepsItsRate(String protocol, String place) {
        try (BusyCluster cluster = start(protocol)) {
            Client<Shop> client = warmClient(cluster, place);
            slowDown(cluster, cluster.sim.names());
            Upload document = new Upload(0, new byte[60_000]);
            Calls uploads = new Calls(cluster.sim).keepOpen(600, () -> client.propose(document));
            cluster.sim.runFor(4_000);
            assertThat(uploads.count(Outcome.Decided.class)).as("%s", uploads).isGreaterThan(2_000);
        }
    }

    @Tag("search")
    @ParameterizedTest(name = "{0}, at the {1}")
    @CsvSource({"raft, leader", "omnipaxos, remote follower"})
    void smallCommandsBesideAShortLeaseAreDecided(String protocol, String place) {
        try (BusyCluster cluster = start(protocol)) {
            Client<Shop> client = warmClient(cluster, place);
            Lease lease = cluster.lease(client, Duration.ofSeconds(10));
            slowDown(cluster, cluster.sim.names());
            int micros = place.startsWith("remote") ? 2_000 : 250;
            Calls calls = new Calls(cluster.sim).every(micros, () -> client.propose(new Work(0)));
            cluster.sim.runFor(8_000);
            assertThat(calls.finish().losses()).isEmpty();
            assertThat(lease.held()).isTrue();
        }
    }

    @Tag("search")
    @Test
    void aRemoteLoadIsDecidedWhenItsAnswersBecomeASecondSlower() {
        try (BusyCluster cluster = start("raft")) {
            Client<Shop> client = cluster.client(cluster.follower(), true);
            Upload value = new Upload(0, new byte[25_000]);
            Calls calls = new Calls(cluster.sim).every(20_000, () -> client.propose(value));
            cluster.sim.runFor(2_000);
            cluster.sim
                    .names()
                    .forEach(name -> cluster.sim
                            .node(name)
                            .life()
                            .orElseThrow()
                            .lanes
                            .writer()
                            .delayTasks(700_000));
            cluster.sim.runFor(20_000);
            assertThat(calls.finish().losses()).isEmpty();
        }
    }

    @Test
    void aRemoteClientGetsUsedToSyncsOfMoreThanHalfASecond() {
        try (BusyCluster cluster = start("raft")) {
            Client<Shop> client = warmClient(cluster, "remote follower");
            cluster.sim
                    .names()
                    .forEach(name -> cluster.sim
                            .node(name)
                            .life()
                            .orElseThrow()
                            .lanes
                            .writer()
                            .delayTasks(700_000));
            Upload value = new Upload(0, new byte[10_000]);
            Calls calls = new Calls(cluster.sim).every(25_000, () -> client.propose(value));
            cluster.sim.runFor(15_000);
            calls.forgetOutcomes();
            cluster.sim.runFor(10_000);
            assertThat(calls.finish().losses()).isEmpty();
        }
    }

    @Tag("search")
    @ParameterizedTest(name = "{0}, at the {1}")
    @CsvSource({"raft, leader", "omnipaxos, remote leader"})
    void aLoadIsDecidedAgainWhenTheNearFollowerHasFailed(String protocol, String place) {
        try (BusyCluster cluster = start(protocol)) {
            Client<Shop> client = warmClient(cluster, place);
            cluster.sim.world.network.roundTrip(NodeId.of(cluster.follower()), 150);
            cluster.sim.crash(cluster.sim.others(cluster.leader()).get(1));
            Upload value = new Upload(0, new byte[30_000]);
            Calls calls = new Calls(cluster.sim).every(10_000, () -> client.propose(value));
            cluster.sim.runFor(15_000);
            assertThat(calls.finish().losses()).isEmpty();
        }
    }

    /** The small commands use up the messages that the protocol may have in flight, so the link seems idle while entries wait. */
    @ParameterizedTest(name = "{0}, at the {1}")
    @CsvSource({"raft, leader", "omnipaxos, leader", "raft, follower", "omnipaxos, follower"})
    void aFullLinkKeepsItsLeader(String protocol, String place) {
        try (BusyCluster cluster = start(protocol)) {
            slowDown(cluster, cluster.sim.names());
            cluster.sim.traffic().limit(30 * 125_000);
            Client<Shop> client = warmClient(cluster, place);
            int leaderships = cluster.sim.leaderships();
            Client<Shop> other = cluster.client(cluster.leader(), false);
            new Calls(cluster.sim).every(500, () -> other.propose(new Work(0)));
            cluster.sim.runFor(1_000);
            Upload document = new Upload(0, new byte[60_000]);
            Calls uploads = new Calls(cluster.sim).keepOpen(300, () -> client.propose(document));
            cluster.sim.runFor(8_000);
            assertThat(cluster.sim.leaderships()).isEqualTo(leaderships);
            assertThat(uploads.count(Outcome.Decided.class)).as("%s", uploads).isGreaterThan(150);
        }
    }

    @Tag("search")
    @ParameterizedTest(name = "{0}, at the {1}, seed {2}")
    @CsvSource({
        "raft, leader, 1",
        "omnipaxos, follower, 1",
        "omnipaxos, follower, 2",
        "omnipaxos, follower, 3",
        "omnipaxos, follower, 4"
    })
    void aDiskWithoutSpareBandwidthKeepsTheLogShort(String protocol, String place, int seed) {
        SimSetup setup = SimSetup.of(Quorate.with().protocol(protocol), seed);
        try (BusyCluster cluster = new BusyCluster(
                setup, Shape.PLAIN, world -> world.atSetUp = node -> node.disk.bytesPerSecond = 12_000_000)) {
            Client<Shop> client = warmClient(cluster, place);
            Client<Shop> other = cluster.client(cluster.leader(), true);
            Upload document = new Upload(0, new byte[60_000]);
            Calls uploads = new Calls(cluster.sim).every(1_000, () -> client.propose(document));
            Calls payments = new Calls(cluster.sim).every(200_000, () -> other.propose(new Touch()));
            cluster.sim.runFor(8_000);
            uploads.forgetOutcomes(); // The batch before the first refusal can be late.
            cluster.sim.runFor(10_000);
            assertThat(payments.finish().losses()).isEmpty();
            assertThat(uploads.count(Outcome.Unknown.class))
                    .as("%s", uploads)
                    .isLessThan(uploads.count(Outcome.Decided.class) / 10);
            assertThat(uploads.count(Outcome.Decided.class)).as("%s", uploads).isGreaterThan(1_200);
        }
    }
}
