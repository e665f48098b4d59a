package io.quorate.benchmarks.cluster;

import io.quorate.api.Codec;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.VersionedMap;
import io.quorate.coordination.VersionedMap.Versioned;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * The medians of a client that writes a key again and again, and watches it.
 *
 * @param writeMillis the time until a write has its result
 * @param watchMillis the time from the same moment until the watch has the new value
 */
public record WatchDelay(double writeMillis, double watchMillis) {
    private static final double NANOS_PER_MILLI = 1e6;

    static WatchDelay measure(Coordination client, long millis) {
        VersionedMap<String> map = client.map("watched", Codec.text());
        Histogram writes = new Histogram(3);
        Histogram watches = new Histogram(3);
        long version = map.get("key").join().orThrow().map(Versioned::version).orElse(0L);
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (System.nanoTime() < end) {
            CompletableFuture<Optional<Versioned<String>>> watch = map.watch("key", version);
            CompletableFuture<Long> seenAt = watch.thenApply(any -> System.nanoTime());
            map.get("key").join().orThrow(); // The watch reaches the node before the write.
            long begin = System.nanoTime();
            CompletableFuture<Long> writtenAt = map.put("key", "value").thenApply(outcome -> {
                outcome.orThrow();
                return System.nanoTime();
            });
            writes.recordValue(writtenAt.join() - begin);
            watches.recordValue(seenAt.join() - begin);
            version = watch.join().orElseThrow().version();
        }
        return new WatchDelay(
                writes.getValueAtPercentile(50) / NANOS_PER_MILLI, watches.getValueAtPercentile(50) / NANOS_PER_MILLI);
    }
}
