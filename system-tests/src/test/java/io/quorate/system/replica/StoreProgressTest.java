package io.quorate.system.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.internal.state.StorePosition;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets a store stop in the middle of an export or an import, on real threads. */
class StoreProgressTest {
    private static final int HALF = 1 << 20;

    @TempDir
    Path directory;

    private final Map<String, String> members = Map.of("n1", FreePorts.address());
    private final Semaphore secondHalf = new Semaphore(0);
    private final AtomicInteger openStores = new AtomicInteger();
    private volatile Optional<byte[]> committed = Optional.empty();
    private volatile boolean isEndless;

    record Touch() implements Command<Object, Void> {
        @Override
        public Void apply(Object state, Context context) {
            return null;
        }
    }

    private Replica<Object> start() {
        return Quorate.start(
                "n1",
                members,
                directory,
                StateMachine.stored(path -> new Paused()).command(1, Touch.class));
    }

    private static double value(Replica<?> replica, Metric metric) {
        return replica.metrics().values(metric).get("");
    }

    @Test
    void theStatusAndTheMetricsShowTheProgress() {
        try (Replica<Object> replica = start()) {
            replica.session().join().propose(new Touch()).join().orThrow();
            CompletableFuture<Long> snapshot = replica.snapshot();
            await().until(() -> value(replica, Metric.STATE_EXPORTED) >= HALF);
            replica.propose(new Touch()).join().orThrow();
            secondHalf.release();
            snapshot.join();
            await().until(() -> value(replica, Metric.STATE_EXPORTED) == 0);
        }
        committed = Optional.empty();
        try (Replica<Object> replica = start()) {
            await().until(() -> replica.status().health().detail().contains("into its database: 50 % of "));
            assertThat(replica.status().health().state()).isEqualTo(Health.State.FETCHING_SNAPSHOT);
            assertThat(value(replica, Metric.STATE_IMPORT_SIZE) - value(replica, Metric.STATE_IMPORTED))
                    .isEqualTo(HALF);
            secondHalf.release();
            await().until(() -> replica.status().canServe());
            assertThat(value(replica, Metric.STATE_IMPORT_SIZE)).isZero();
        }
    }

    @Test
    void closingEndsAnExportAndCommits() {
        isEndless = true;
        long last;
        try (Replica<Object> replica = start()) {
            replica.session().join().propose(new Touch()).join().orThrow();
            CompletableFuture<Long> snapshot = replica.snapshot();
            await().until(() -> value(replica, Metric.STATE_EXPORTED) >= HALF);
            assertThat(snapshot).isNotDone();
            replica.propose(new Touch()).join().orThrow();
            last = replica.status().decided();
        }
        assertThat(openStores).hasValue(0);
        assertThat(committed.map(StoreProgressTest::index).orElseThrow()).isGreaterThanOrEqualTo(last);
    }

    private static long index(byte[] position) {
        try {
            return StorePosition.decode(position).mark().orElseThrow().index();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private final class Paused implements Store<Object> {
        Paused() {
            openStores.incrementAndGet();
        }

        @Override
        public Object state() {
            return this;
        }

        @Override
        public Optional<byte[]> position() {
            return committed;
        }

        @Override
        public void commit(byte[] position) {
            committed = Optional.of(position);
        }

        @Override
        public SnapshotFormat.Frozen freeze() {
            return this::save;
        }

        private void save(OutputStream out) throws IOException {
            out.write(new byte[HALF]);
            while (isEndless) {
                out.write(new byte[0]);
                Thread.onSpinWait();
            }
            secondHalf.acquireUninterruptibly();
            out.write(new byte[HALF]);
        }

        @Override
        public void clear() {
            // There is no content.
        }

        @Override
        public void load(InputStream in) throws IOException {
            in.readNBytes(HALF);
            secondHalf.acquireUninterruptibly();
            in.readNBytes(HALF);
        }

        @Override
        public void close() {
            openStores.decrementAndGet();
        }
    }
}
