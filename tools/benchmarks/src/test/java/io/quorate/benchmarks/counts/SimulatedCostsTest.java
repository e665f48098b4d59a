package io.quorate.benchmarks.counts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.api.Command;
import io.quorate.api.Replica;
import io.quorate.api.Subscriber;
import io.quorate.benchmarks.cluster.CountedStorage;
import io.quorate.benchmarks.cluster.Quorates;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the costs of whole replicas in the simulator. The same seed gives the same counts on every machine. */
@Tag("slow")
class SimulatedCostsTest {
    private static final long TIMEOUT_MILLIS = 60_000;
    private static final int SEEDS = 20;
    private static final int WINDOW = 32;
    private static final int SAMPLES = 3_000;

    private static final long BATCHES = 100;
    private static final long SETTLED_MILLIS = 1_000;

    /** A cluster that counts its frames and writes. */
    private static final class Counting {
        final LongAdder syncs = new LongAdder();
        final LongAdder logBytes = new LongAdder();
        final SimCluster cluster;
        private long sent;
        private long done;

        Counting(String protocol, long seed) {
            SimSetup setup = SimSetup.of(new Quorates(protocol).factory(), seed)
                    .on(new SimSetup.Files(
                            (disk, random) -> new CountedStorage(
                                    new FileLogStorage(disk, 1 << 20, 1 << 22, random, Runnable::run), syncs, logBytes),
                            "seed"))
                    .recorded();
            cluster = new SimCluster(setup);
            assertThat(cluster.runUntil(cluster::converged, TIMEOUT_MILLIS)).isTrue();
            cluster.runFor(SETTLED_MILLIS);
        }

        String leader() {
            return cluster.leader().orElseThrow();
        }

        String follower() {
            return cluster.names().stream()
                    .filter(name -> !name.equals(leader()))
                    .findFirst()
                    .orElseThrow();
        }

        /** Keeps a number of commands outstanding at the leader until the test ends. */
        void keepBusy(int window) {
            Replica<Ledger> replica = cluster.replica(leader()).orElseThrow();
            for (int i = 0; i < window; i++) {
                proposeOn(replica);
            }
        }

        private void proposeOn(Replica<Ledger> replica) {
            replica.propose(new Ledger.Line("command " + ++sent)).thenAccept(outcome -> {
                done++;
                proposeOn(replica);
            });
        }

        Costs costs() {
            return new Costs(done, cluster.traffic().frames(), cluster.traffic().bytes(), syncs.sum(), logBytes.sum());
        }

        /** Returns the costs of the next commands while the load continues. */
        Costs costsOf(long commands) {
            Costs before = costs();
            assertThat(cluster.runUntil(() -> done >= before.commands + commands, TIMEOUT_MILLIS))
                    .isTrue();
            return costs().minus(before);
        }

        long traced(String message) {
            return cluster.trace().stream()
                    .filter(line -> line.contains(message))
                    .count();
        }
    }

    /** The counts of all three replicas together. */
    private record Costs(long commands, long frames, long frameBytes, long syncs, long logBytes) {
        static final Costs NONE = new Costs(0, 0, 0, 0, 0);

        Costs minus(Costs other) {
            return new Costs(
                    commands - other.commands,
                    frames - other.frames,
                    frameBytes - other.frameBytes,
                    syncs - other.syncs,
                    logBytes - other.logBytes);
        }

        Costs plus(Costs other) {
            return other.minus(NONE.minus(this));
        }

        List<Double> perCommand() {
            return Stream.of(frames, frameBytes, syncs, logBytes)
                    .map(count -> (double) count / commands)
                    .toList();
        }
    }

    private static Costs costs(String protocol) {
        Costs all = Costs.NONE;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Counting counting = new Counting(protocol, seed);
            counting.keepBusy(WINDOW);
            all = all.plus(counting.costsOf(BATCHES * WINDOW));
        }
        return all;
    }

    /**
     * Compares the costs with many outstanding commands, including the cluster's regular messages. Only the times are
     * random, so an acknowledgement sometimes covers two batches. Groups of 160 seeds had ratios of 0.98 to 1.01, so these
     * 20 seeds may differ a little more. One more frame for each batch would give a ratio of 1.2.
     */
    @Test
    @Tag("search")
    void underLoadBothProtocolsCostTheSame() {
        Costs omnipaxos = costs("omnipaxos");
        Costs raft = costs("raft");
        for (int i = 0; i < omnipaxos.perCommand().size(); i++) {
            assertThat(omnipaxos.perCommand().get(i) / raft.perCommand().get(i))
                    .as("ratio of %s to %s", omnipaxos, raft)
                    .isCloseTo(1, within(0.05));
        }
    }

    /** Measured: 4.5 frames and 2.2 ms. Without batching: 4.8 to 5.1 frames. If it ends too late: 3.3 ms or more. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void clientsThatBeginAtDifferentTimesShareTheirBatchesAndWaitForNoTick(String protocol) {
        Costs all = Costs.NONE;
        double millis = 0;
        for (int run = 1; run <= 8; run++) {
            Counting counting = new Counting(protocol, run * SimSetup.SEED_WITHOUT_SUBSCRIBERS);
            for (int client = 0; client < WINDOW; client++) {
                counting.keepBusy(1);
                counting.cluster.runFor(1);
            }
            long began = counting.cluster.nowMillis();
            all = all.plus(counting.costsOf(BATCHES * WINDOW));
            millis += counting.cluster.nowMillis() - began;
        }
        double batches = (double) all.commands / WINDOW;
        assertThat(all.frames / batches).isLessThan(4.7);
        assertThat(millis / batches).isLessThan(2.6);
    }

    /** Measured: 14.7, including ticks. If the applier always wakes the loop: 16.1. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aSingleCommandWakesFewThreads(String protocol) {
        Counting counting = new Counting(protocol, SimSetup.SEED_WITHOUT_SUBSCRIBERS);
        counting.keepBusy(1);
        long before = counting.cluster.traffic().wakeUps();
        double commands = counting.costsOf(1_000).commands;
        assertThat((counting.cluster.traffic().wakeUps() - before) / commands).isBetween(10.0, 15.3);
    }

    /** Measured: 4.2 frames. There are 5.1 if no decision is delayed, and 3.9 if ticks do not end the delay. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void mostDecisionsNeedNoFrameOfTheirOwn(String protocol) {
        Counting counting = new Counting(protocol, SimSetup.SEED_WITHOUT_SUBSCRIBERS);
        counting.keepBusy(1);
        Costs costs = counting.costsOf(1_000);
        assertThat((double) costs.frames / costs.commands).isBetween(4.05, 4.5);
    }

    /** A follower without clients learns of a decision with the next command. A tick has about six commands. */
    @ParameterizedTest
    @CsvSource({"none, 4", "command, 0.75", "read, 0.45", "question, 0.75", "subscription, 0.45"})
    void aFollowerWithWaitingClientsKeepsUpWithABusyLeader(String client, double maxEntries) {
        Counting counting = new Counting("raft", SimSetup.SEED_WITHOUT_SUBSCRIBERS);
        Replica<Ledger> leader = counting.cluster.replica(counting.leader()).orElseThrow();
        Replica<Ledger> follower = counting.cluster.replica(counting.follower()).orElseThrow();
        counting.keepBusy(1);
        switch (client) {
            case "command" -> counting.proposeOn(follower);
            case "read" -> readOn(follower);
            case "question" ->
                assertThat(follower.await(ledger -> Optional.empty())).isNotDone();
            case "subscription" -> follower.subscribe(0, new IdleSubscriber());
            default -> {}
        }
        double lag = 0;
        for (int i = 0; i < SAMPLES; i++) {
            counting.cluster.runFor(1);
            lag += leader.status().decided() - follower.status().applied();
        }
        assertThat(lag / SAMPLES)
                .as("decided entries that the follower has not applied")
                .isLessThan(maxEntries);
    }

    private static void readOn(Replica<Ledger> replica) {
        replica.read(ledger -> null).thenRun(() -> readOn(replica));
    }

    private static final class IdleSubscriber implements Subscriber {
        @Override
        public void applied(long index, Command<?, ?> command) {}

        @Override
        public void behind(long index) {}
    }

    /** A simulated turn takes 64 tasks, and the end of a nap can add one. */
    @ParameterizedTest
    @CsvSource({"omnipaxos, 1", "omnipaxos, 63", "raft, 1", "raft, 63"})
    void theReadsThatComeTogetherAtAFollowerCostTheLeaderOneQuestion(String protocol, int reads) {
        Counting counting = new Counting(protocol, 7);
        assertThat(counting.traced("ReadIndexRequest")).isZero();
        List<Operation> asked = Stream.generate(() -> counting.cluster.read(counting.follower()))
                .limit(reads)
                .toList();
        assertThat(counting.cluster.runUntil(() -> asked.stream().allMatch(Operation::isDecided), TIMEOUT_MILLIS))
                .isTrue();
        assertThat(counting.traced("ReadIndexRequest")).isEqualTo(1);
        assertThat(counting.traced("ReadAnswer")).isEqualTo(1);
    }
}
