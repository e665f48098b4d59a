package etcd;

import static etcd.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Prints throughputs and failover pauses. The same client writes 256 bytes through a follower, first to etcd and then to the
 * example. Etcd does more work, because it keeps its data in a database on disk. The client's deadline rounds etcd's pause up.
 */
@Tag("measurement")
class MeasurementTest {
    private static final int WRITERS = 64;
    private static final String VALUE = "x".repeat(256);

    private final AtomicLong failed = new AtomicLong();
    private final LongAccumulator longestPause = new LongAccumulator(Math::max, 0);

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "example"})
    void measure(String candidate) {
        boolean isEtcd = candidate.equals("etcd");
        int ports = isEtcd ? Programs.ETCD_PORTS : Programs.EXAMPLE_PORTS;
        try (Programs programs = new Programs()) {
            if (isEtcd) {
                programs.startEtcd(3);
            } else {
                programs.startNodes(1, 2, 3);
            }
            int leader = Programs.leader(ports);
            try (Connection client = new Connection(ports + leader % 3 + 1)) {
                // The first candidate warms up only the client's JVM, and the second one three more.
                for (int seconds = 0; seconds < (isEtcd ? 60 : 150); seconds += 10) {
                    System.out.println(candidate + " warms up: " + putsPerSecond(client, WRITERS, 10));
                    client.compact(client.revision());
                }
                failed.set(0);
                long many = putsPerSecond(client, WRITERS, 10);
                long one = putsPerSecond(client, 1, 10);
                assertThat(Programs.leader(ports)).isEqualTo(leader);
                assertThat(failed).hasValue(0);

                longestPause.reset();
                CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS)
                        .execute(() -> programs.kill((isEtcd ? "etcd" : "n") + leader));
                putsPerSecond(client, WRITERS, 10);
                System.out.printf(
                        Locale.ROOT,
                        "%s: %d puts/s with %d writers, %d with one; after the kill, a pause of %d ms and %d failed puts%n",
                        candidate,
                        many,
                        WRITERS,
                        one,
                        TimeUnit.NANOSECONDS.toMillis(longestPause.get()),
                        failed.get());
            }
        }
    }

    private long putsPerSecond(Connection client, int writers, int seconds) {
        AtomicLong lastSuccess = new AtomicLong(System.nanoTime());
        long end = lastSuccess.get() + TimeUnit.SECONDS.toNanos(seconds);
        List<CompletableFuture<Long>> counts = IntStream.range(0, writers)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> write(client, "key" + i, end, lastSuccess), task -> new Thread(task).start()))
                .toList();
        return counts.stream().mapToLong(CompletableFuture::join).sum() / seconds;
    }

    private long write(Connection client, String key, long end, AtomicLong lastSuccess) {
        long count = 0;
        while (System.nanoTime() - end < 0) {
            try {
                client.kv
                        .withDeadlineAfter(1, TimeUnit.SECONDS)
                        .put(put(key, VALUE).build());
                long now = System.nanoTime();
                longestPause.accumulate(now - lastSuccess.getAndSet(now));
                count++;
            } catch (StatusRuntimeException e) {
                failed.incrementAndGet();
            }
        }
        return count;
    }
}
