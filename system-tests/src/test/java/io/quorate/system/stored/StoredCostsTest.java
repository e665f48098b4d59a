package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.system.process.KvJvm;
import io.quorate.testkit.TestCluster;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts the heap, the writes and the transactions that a stored state costs. */
class StoredCostsTest {
    private static final StateMachine<Object> MACHINE = StateMachine.<Object>stored(
                    directory -> new CountedStore(SqliteStore.open(directory)))
            .command(1, Remind.class);

    /** Sets timers for tomorrow, and counts itself. */
    record Remind(int timers) implements Command<Object, Void> {
        @Override
        public Void apply(Object state, Context context) {
            ((CountedStore) state).inTransaction++;
            for (int i = 0; i < timers; i++) {
                context.after(Duration.ofDays(1), new Remind(0));
            }
            return null;
        }
    }

    private static CountedStore storeOf(Replica<Object> replica) {
        return replica.read(CountedStore.class::cast).join().orThrow();
    }

    @Test
    void waitingTimersCostNoWritesAndNoSnapshotStays() {
        TestCluster<Object> cluster = TestCluster.of(1, MACHINE);
        Replica<Object> replica = cluster.replica("n1");
        replica.propose(new Remind(100_000)).join().orThrow();
        CountedStore store = storeOf(replica);
        runUntil(cluster, () -> store.bytes > 1 << 20);
        long applied = replica.status().applied();
        long commits = store.commits;
        long bytes = store.bytes;

        runUntil(cluster, () -> replica.status().applied() > applied + 6); // The time stamps of a minute.
        assertThat(store.commits).isEqualTo(commits);

        replica.snapshot().join();
        runUntil(cluster, () -> replica.status().snapshot() == 0);

        replica.propose(new Remind(1)).join().orThrow();
        runUntil(cluster, () -> store.commits == commits + 2);
        assertThat(store.bytes - bytes).isLessThan(1_000);
    }

    /** Lets ticks pass. A long {@code advance} would only move the clocks. */
    private static void runUntil(TestCluster<Object> cluster, BooleanSupplier done) {
        for (int i = 0; i < 1_000 && !done.getAsBoolean(); i++) {
            cluster.advance(Duration.ofSeconds(1));
        }
        assertThat(done.getAsBoolean()).isTrue();
    }

    @Test
    void noTransactionOfAMemberThatCatchesUpExceedsTheLimit() {
        TestCluster<Object> cluster = TestCluster.of(3, MACHINE);
        String late = cluster.leader().equals("n3") ? "n2" : "n3";
        Replica<Object> leader = cluster.replica(cluster.leader());
        cluster.stop(late);
        List<CompletableFuture<Outcome<Void>>> all = IntStream.range(0, 5_000)
                .mapToObj(i -> leader.propose(new Remind(0)))
                .toList();
        all.forEach(outcome -> outcome.join().orThrow());
        cluster.restart(late);
        cluster.advance(Duration.ofSeconds(5));
        assertThat(storeOf(cluster.replica(late)).largestTransaction).isBetween(1, 1_000);
        assertThat(storeOf(cluster.replica(late)).commits).isGreaterThanOrEqualTo(5);
    }

    /** Each step takes 1 MiB of the heap. The libraries of a store may take two. */
    @ParameterizedTest
    @EnumSource
    @Tag("process")
    @Tag("search")
    void aHeapHoldsAsMuchWithAStoreAsWithout(HeapFiller.Load load, @TempDir Path directory) throws Exception {
        long inMemory = steps("memory", load, directory);
        assertThat(inMemory).isGreaterThan(10);
        for (String store : List.of("sqlite", "rocksdb")) {
            long stored = steps(store, load, directory);
            System.out.println(load + ": " + stored + " MiB with " + store + ", " + inMemory + " MiB in memory");
            assertThat(stored).as(store).isGreaterThanOrEqualTo(inMemory - 2);
        }
    }

    private static long steps(String home, HeapFiller.Load load, Path directory) throws IOException {
        Child.Result result = KvJvm.command()
                .add("-Xmx40m", "-Xmn4m", "-XX:+ExitOnOutOfMemoryError", "-Dquorate.log=WARN")
                .add("-Djava.io.tmpdir=" + directory, HeapFiller.class.getName())
                .add(home, load.name(), directory.resolve(home).toString())
                .within(Duration.ofMinutes(3))
                .run();
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output()
                .lines()
                .filter(line -> line.startsWith(HeapFiller.STEP))
                .count();
    }
}
