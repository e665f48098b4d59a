package io.quorate.system.sim.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.api.Session.Answer;
import io.quorate.coordination.Lease;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster.Plan;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.BusyCluster.Touch;
import io.quorate.system.sim.overload.BusyCluster.Work;
import io.quorate.system.sim.overload.RequestMix.Find;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Work that the cluster can decide within its deadline is neither refused nor slowed down. */
@Tag("slow")
class BusyButNotOverloadedTest {
    private static BusyCluster start(String protocol, Shape shape) {
        return new BusyCluster(SimSetup.of(Quorate.with().protocol(protocol), 1), shape);
    }

    private static void assertAllDecided(Calls calls) {
        assertThat(calls.finish().losses()).isEmpty();
        assertThat(calls.ended()).isPositive();
    }

    /** The second burst comes when the cluster knows how long these commands take. */
    @ParameterizedTest
    @CsvSource({
        "omnipaxos, false, false, 400, 10000",
        "raft, true, false, 400, 10000",
        "raft, false, true, 100, 40000",
        "omnipaxos, true, true, 100, 40000",
        "raft, false, false, 2000, 2000",
        "omnipaxos, true, false, 2000, 2000"
    })
    void burstsOfFourSecondsAreDecided(String protocol, boolean isRemote, boolean failsAlone, int count, int micros) {
        try (BusyCluster cluster = start(protocol, new Shape(failsAlone, failsAlone, 0))) {
            Client<Shop> client = cluster.client(failsAlone ? cluster.leader() : cluster.follower(), isRemote);
            for (int burst = 0; burst < 2; burst++) {
                assertAllDecided(new Calls(cluster.sim).burst(count, () -> client.propose(new Work(micros))));
                cluster.sim.runFor(200);
            }
        }
    }

    @Test
    void aLongerDeadlineAllowsALongerBurst() {
        try (BusyCluster cluster = start("raft", Shape.PLAIN)) {
            Client<Shop> client = cluster.remote(cluster.leader(), 30_000);
            assertAllDecided(new Calls(cluster.sim).burst(2_000, () -> client.propose(new Work(10_000))));
        }
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false", "raft, true"})
    void workDuringAnElectionIsDecided(String protocol, boolean isRemote) {
        try (BusyCluster cluster = start(protocol, Shape.PLAIN)) {
            Client<Shop> client = cluster.client(cluster.follower(), isRemote);
            Calls calls = new Calls(cluster.sim).every(10_000, () -> client.propose(new Work(5_000)));
            cluster.sim.runFor(1_000);
            String before = cluster.leader();
            cluster.sim.isolate(before);
            cluster.sim.runFor(5_000);
            assertThat(cluster.leader()).isNotEqualTo(before);
            assertAllDecided(calls);
        }
    }

    /** The slow command has the class of the fast ones. */
    @ParameterizedTest
    @CsvSource({"omnipaxos, false", "raft, true"})
    void workDuringAndAfterOneSlowCommandIsDecided(String protocol, boolean isRemote) {
        try (BusyCluster cluster = start(protocol, Shape.PLAIN)) {
            Client<Shop> client = cluster.client(cluster.leader(), isRemote);
            Calls slow = new Calls(cluster.sim).burst(1, () -> client.propose(new Work(2_000_000)));
            cluster.sim.runFor(100);
            Calls meanwhile = new Calls(cluster.sim).every(10_000, () -> client.propose(new Work(1_000)));
            assertAllDecided(slow);
            assertAllDecided(meanwhile);

            assertAllDecided(new Calls(cluster.sim).burst(1, () -> client.propose(new Work(2_000_000))));
            assertAllDecided(new Calls(cluster.sim).burst(500, () -> client.propose(new Work(1_000))));
        }
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false", "raft, true"})
    void aBurstThatBeginsWithSlowCommandsIsDecided(String protocol, boolean isRemote) {
        try (BusyCluster cluster = start(protocol, Shape.PLAIN)) {
            Client<Shop> client = cluster.client(cluster.leader(), isRemote);
            assertAllDecided(new Calls(cluster.sim)
                    .burst(430, () -> client.propose(new Work(10_000)))
                    .burst(1_000, () -> client.propose(new Work(0))));
            assertAllDecided(new Calls(cluster.sim)
                    .burst(1, () -> client.propose(new Work(2_700_000)))
                    .burst(1_000, () -> client.propose(new Work(100))));
        }
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false, 2200", "raft, true, 600", "raft, true, 2200"})
    void theSlowCommandsOfAnotherClientCostNoFastOne(String protocol, boolean isRemote, int slowMillis) {
        try (BusyCluster cluster = start(protocol, Shape.PLAIN)) {
            Client<Shop> client = cluster.client(cluster.leader(), isRemote);
            Client<Shop> other = cluster.client(cluster.leader(), true);
            Calls fast = new Calls(cluster.sim).every(10_000, () -> client.propose(new Work(100)));
            cluster.sim.runFor(1_000);
            Calls slow = new Calls(cluster.sim).keepOpen(1, () -> other.propose(new Work(1_000 * slowMillis)));
            cluster.sim.runFor(10_000);
            assertAllDecided(fast);
            assertAllDecided(slow);
        }
    }

    @Test
    void workThatHasWaitedThroughAnOutageIsNotRefused() {
        try (BusyCluster cluster = start("raft", new Shape(false, false, 40))) {
            String node = cluster.follower();
            Client<Shop> client = cluster.client(node, false);
            cluster.sim.isolate(node);
            Calls calls = new Calls(cluster.sim).every(2_000, () -> client.propose(new Work(100)));
            cluster.sim.runFor(5_500);
            cluster.sim.heal();
            cluster.sim.runFor(2_000);
            assertThat(calls.finish().count(Outcome.Overloaded.class)).isZero();
            assertThat(calls.count(Outcome.Decided.class)).isGreaterThan(2_500);
        }
    }

    @Test
    void aRareClassOfCommandsIsNotRefusedBesideAnImporterOfTheSameReplica() {
        try (BusyCluster cluster = start("raft", Shape.PLAIN)) {
            Client<Shop> client = cluster.client(cluster.follower(), false);
            Calls imports = new Calls(cluster.sim).every(2_000, () -> client.propose(new Work(20_000)));
            Calls payments = new Calls(cluster.sim).every(50_000, () -> client.propose(new Touch()));
            cluster.sim.runFor(15_000);
            assertThat(imports.finish().count(Outcome.Overloaded.class)).isPositive();
            assertAllDecided(payments);
        }
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false, 100, 10000, 3000", "raft, true, 100, 10000, 3000", "raft, true, 1, 1000000, 1000"})
    void queriesDoNotStarveBesideCommands(String protocol, boolean isRemote, int open, int micros, int queryMicros) {
        try (BusyCluster cluster = start(protocol, Shape.PLAIN)) {
            Client<Shop> importer = cluster.client(cluster.leader(), isRemote);
            Client<Shop> reader = cluster.client(cluster.leader(), isRemote);
            Calls imports = new Calls(cluster.sim).keepOpen(open, () -> importer.propose(new Work(micros)));
            Calls queries = new Calls(cluster.sim).every(10_000, () -> reader.query(new Find(queryMicros)));
            cluster.sim.runFor(20_000);
            assertAllDecided(queries);
            assertAllDecided(imports);
        }
    }

    /** Each stall of a simulated disk costs about a hundred calls, so a single seed says little. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aFarClientWithAShortDeadlineGetsWhatTheNodeCanDo(boolean asks) {
        assertThat(LongStream.rangeClosed(1, 3)
                                .map(seed -> decidedForAFarClient(seed, asks))
                                .sum()
                        / 3)
                .isGreaterThan(1_700);
    }

    private static long decidedForAFarClient(long seed, boolean asks) {
        try (BusyCluster cluster =
                new BusyCluster(SimSetup.of(Quorate.with().protocol("raft"), seed), new Shape(false, false, 80))) {
            Client<Shop> client = cluster.remote(cluster.leader(), 1_000);
            Calls calls = new Calls(cluster.sim)
                    .every(2_500, () -> asks ? client.query(new Find(5_000)) : client.propose(new Work(5_000)));
            cluster.sim.runFor(3_000);
            calls.forgetOutcomes();
            cluster.sim.runFor(10_000);
            return calls.count(Outcome.Decided.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aDeepSessionRunsAtFullSpeedAndLetsOtherCommandsPass(boolean isRemote) {
        try (BusyCluster cluster = start("raft", Shape.PLAIN)) {
            Client<Shop> client = cluster.client(cluster.follower(), isRemote);
            Session<Shop> session = cluster.await(client.session());
            List<CompletableFuture<Answer<Integer>>> rows = Stream.generate(() -> session.propose(new Work(10_000)))
                    .limit(2_000)
                    .toList();
            Calls payments = new Calls(cluster.sim).every(200_000, () -> client.propose(new Touch()));
            cluster.sim.runFor(22_000);
            assertThat(rows.stream()
                            .filter(row -> row.getNow(null) instanceof Answer.Applied)
                            .count())
                    .isEqualTo(2_000);
            assertAllDecided(payments);
        }
    }

    @Test
    void manyLeasesOfOneClientSurviveTheSlowCommandsOfAnother() {
        try (BusyCluster cluster = start("raft", Shape.PLAIN)) {
            List<Lease> leases = cluster.leases(cluster.client(cluster.leader(), true), 200, Duration.ofSeconds(10));
            Client<Shop> other = cluster.client(cluster.leader(), true);
            Calls slow = new Calls(cluster.sim).keepOpen(1, () -> other.propose(new Work(1_000_000)));
            cluster.sim.runFor(20_000);
            assertThat(leases).allMatch(Lease::held);
            assertAllDecided(slow);
        }
    }

    /** The control shows why the limit beside a lease counts for the node: each client alone stays below it. */
    @ParameterizedTest(name = "flow control: {0}")
    @CsvSource({"true", "false"})
    void aLeaseSurvivesTwentyImportersThatBecomeSlowOnlyWithFlowControl(boolean isOn) {
        SimSetup setup = SimSetup.of(Quorate.with().protocol("raft"), 1);
        try (BusyCluster cluster = new BusyCluster(setup, Shape.PLAIN, world -> world.hasFlowControl = isOn)) {
            Lease lease = cluster.lease(cluster.client(cluster.follower(), true), Duration.ofSeconds(10));
            List<Client<Shop>> importers = Stream.generate(() -> cluster.client(cluster.leader(), true))
                    .limit(20)
                    .toList();
            long slowFrom = cluster.sim.nowMillis() + 100;
            Calls rows = new Calls(cluster.sim);
            importers.forEach(importer -> rows.keepOpen(
                    200, () -> importer.propose(new Work(cluster.sim.nowMillis() < slowFrom ? 0 : 10_000))));
            cluster.sim.runFor(15_000);
            assertThat(lease.held()).isEqualTo(isOn);
        }
    }

    @Test
    void aWaveOfVerySlowTimersCostsNoCommand() {
        try (BusyCluster cluster = start("omnipaxos", Shape.PLAIN)) {
            Client<Shop> client = cluster.client(cluster.leader(), true);
            Calls calls = new Calls(cluster.sim).every(200_000, () -> client.propose(new Work(100)));
            cluster.await(client.propose(new Plan(100, 200_000))).orThrow();
            cluster.sim.runFor(22_000);
            assertAllDecided(calls);
        }
    }

    /** The columns: protocol, remote, failing alone, open commands, microseconds for each, and the least number decided. */
    @ParameterizedTest
    @CsvSource({
        "omnipaxos, false, false, 2000, 0, 45000",
        "raft, true, false, 2000, 0, 19000",
        "raft, false, true, 2000, 0, 20000",
        "omnipaxos, true, true, 2000, 0, 8800",
        "raft, true, false, 100, 10000, 970",
        "omnipaxos, false, false, 100, 10000, 970",
        "raft, true, true, 100, 10000, 390",
        "omnipaxos, false, true, 100, 10000, 510"
    })
    void openCommandsKeepTheirThroughputOver40Millis(ArgumentsAccessor row) {
        try (BusyCluster cluster = start(row.getString(0), new Shape(false, row.getBoolean(2), 40))) {
            Client<Shop> client = cluster.client(cluster.leader(), row.getBoolean(1));
            Work work = new Work(row.getInteger(4));
            Calls calls = new Calls(cluster.sim).keepOpen(row.getInteger(3), () -> client.propose(work));
            cluster.sim.runFor(1_000);
            assertThat(calls.losses()).isEmpty();
            calls.forgetOutcomes();
            cluster.sim.runFor(work.micros() == 0 ? 1_000 : 10_000);
            assertThat(calls.losses()).isEmpty();
            assertThat(calls.count(Outcome.Decided.class)).isGreaterThanOrEqualTo(row.getInteger(5));
        }
    }
}
