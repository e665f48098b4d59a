package io.quorate.benchmarks.cluster;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.stats.Statistics;
import io.quorate.internal.format.Application;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Measures the parts of a snapshot for which commands wait: the copy of the state on the applier, and the next garbage
 * collection, which must move this copy. Compares it with a second map with the same entries, which is how release 8957476f
 * copies a state.
 */
public final class SnapshotPause {
    /** Keeps the JIT compiler from removing an allocation. */
    private static final AtomicReference<byte[]> GARBAGE = new AtomicReference<>();

    private SnapshotPause() {}

    /** The kinds of states. The order of the keys decides where the entries of a tree lie in memory. */
    public enum Shape {
        /** A {@code TreeMap} with ascending numbers as keys. */
        ASCENDING_TREE_MAP,
        /** A {@code TreeMap} with random UUIDs as keys. */
        SCATTERED_TREE_MAP,
        /** A {@code LinkedHashMap}. */
        LINKED_HASH_MAP
    }

    /** The state. Only one of the maps is used. */
    static final class Maps {
        private final TreeMap<Long, Boolean> sorted = new TreeMap<>();
        private final TreeMap<UUID, Boolean> scattered = new TreeMap<>();
        private final LinkedHashMap<Long, Boolean> linked = new LinkedHashMap<>();
    }

    /**
     * The costs of a copy.
     *
     * @param copying the milliseconds for the copy
     * @param collecting the milliseconds of the next garbage collection. Writing a large snapshot causes at least one
     * @param bytes the allocated memory for each entry
     */
    public record Cost(double copying, double collecting, double bytes) {
        /** Returns the milliseconds for which commands wait. */
        public double millis() {
            return copying + collecting;
        }
    }

    /**
     * The medians of all rounds.
     *
     * @param snapshot the copy that a snapshot makes
     * @param secondMap the copy into a second map
     */
    public record Result(Cost snapshot, Cost secondMap) {}

    /**
     * Fills a state, and copies it in both ways in each round.
     *
     * @param shape the kind of state
     * @param entries its size
     * @param rounds the number of rounds
     * @return the results
     * @throws IllegalStateException if the heap has no room for a copy
     */
    public static Result measure(Shape shape, int entries, int rounds) {
        Application<Maps> application = new Application<>(StateMachine.of(Maps::new));
        Map<?, Boolean> map = application.ask(maps -> filled(maps, shape, entries));
        Cost[] snapshots = new Cost[rounds];
        Cost[] secondMaps = new Cost[rounds];
        for (int round = 0; round < rounds; round++) {
            snapshots[round] = cost(
                    entries,
                    () -> application
                            .freeze()
                            .orElseThrow(
                                    () -> new IllegalStateException("the heap is too small: set JAVA_OPTS=-Xmx...")));
            secondMaps[round] = cost(entries, () -> secondMap(map));
        }
        return new Result(median(snapshots), median(secondMaps));
    }

    private static Map<?, Boolean> filled(Maps maps, Shape shape, int entries) {
        SplittableRandom random = new SplittableRandom(1);
        return switch (shape) {
            case ASCENDING_TREE_MAP -> filled(maps.sorted, entries, Long::valueOf);
            case SCATTERED_TREE_MAP -> filled(maps.scattered, entries, i -> new UUID(random.nextLong(), i));
            case LINKED_HASH_MAP -> filled(maps.linked, entries, Long::valueOf);
        };
    }

    private static <K> Map<K, Boolean> filled(Map<K, Boolean> map, int entries, LongFunction<K> keys) {
        for (long i = 0; i < entries; i++) {
            map.put(keys.apply(i), true);
        }
        return map;
    }

    private static <K> Frozen secondMap(Map<K, Boolean> map) {
        Map<K, Boolean> copy =
                map instanceof SortedMap<K, Boolean> sorted ? new TreeMap<>(sorted) : new LinkedHashMap<>(map);
        return out -> out.write(copy.size());
    }

    private static Cost cost(int entries, Supplier<Frozen> copy) {
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        System.gc();
        long allocated = threads.getCurrentThreadAllocatedBytes();
        long begin = System.nanoTime();
        Frozen view = copy.get();
        double millis = (System.nanoTime() - begin) / 1e6;
        double bytes = (threads.getCurrentThreadAllocatedBytes() - allocated) / (double) entries;
        try (view) {
            return new Cost(millis, nextCollection(), bytes);
        } finally {
            Reference.reachabilityFence(view);
        }
    }

    /** Creates garbage until it is collected, and returns the milliseconds that the collectors report for this. */
    private static long nextCollection() {
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        long count = sum(collectors, GarbageCollectorMXBean::getCollectionCount);
        long millis = sum(collectors, GarbageCollectorMXBean::getCollectionTime);
        while (sum(collectors, GarbageCollectorMXBean::getCollectionCount) == count) {
            GARBAGE.set(new byte[1 << 16]);
        }
        return sum(collectors, GarbageCollectorMXBean::getCollectionTime) - millis;
    }

    private static long sum(List<GarbageCollectorMXBean> collectors, ToLongFunction<GarbageCollectorMXBean> value) {
        return collectors.stream().mapToLong(value).sum();
    }

    private static Cost median(Cost[] costs) {
        return new Cost(
                Statistics.median(
                        Arrays.stream(costs).mapToDouble(Cost::copying).toArray()),
                Statistics.median(
                        Arrays.stream(costs).mapToDouble(Cost::collecting).toArray()),
                Statistics.median(Arrays.stream(costs).mapToDouble(Cost::bytes).toArray()));
    }
}
