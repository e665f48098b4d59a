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
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Measures the parts of a snapshot for which commands wait: the copy of the state on the applier, and the next garbage
 * collection, which must move this copy. Compares it with a second map with the same entries, which is how release 8957476f
 * copies a state.
 */
public final class SnapshotPause {
    /** An odd multiplier maps different numbers to different keys in a scattered order. */
    private static final long SCATTER = 0x9E3779B97F4A7C15L;

    private SnapshotPause() {}

    /** The kinds of states. The order of the keys decides where the entries of a tree lie in memory. */
    public enum Shape {
        /** A {@code TreeMap} that was filled in the order of its keys. */
        ASCENDING_TREE_MAP,
        /** A {@code TreeMap} that was filled in another order. */
        SCATTERED_TREE_MAP,
        /** A {@code LinkedHashMap}. */
        LINKED_HASH_MAP
    }

    /** The state. Only one of the maps is used. */
    static final class Maps {
        private final TreeMap<Long, Boolean> sorted = new TreeMap<>();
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
        Map<Long, Boolean> map = application.ask(maps -> shape == Shape.LINKED_HASH_MAP ? maps.linked : maps.sorted);
        for (long i = 0; i < entries; i++) {
            map.put(shape == Shape.SCATTERED_TREE_MAP ? i * SCATTER : i, true);
        }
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

    private static Frozen secondMap(Map<Long, Boolean> map) {
        Map<Long, Boolean> copy =
                map instanceof SortedMap<Long, Boolean> sorted ? new TreeMap<>(sorted) : new LinkedHashMap<>(map);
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
        long collecting = nextCollection();
        view.close();
        Reference.reachabilityFence(view);
        return new Cost(millis, collecting, bytes);
    }

    /** Creates garbage until it is collected, and returns the milliseconds that the collectors report for this. */
    private static long nextCollection() {
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        long count = sum(collectors, GarbageCollectorMXBean::getCollectionCount);
        long millis = sum(collectors, GarbageCollectorMXBean::getCollectionTime);
        AtomicReference<byte[]> garbage = new AtomicReference<>();
        while (sum(collectors, GarbageCollectorMXBean::getCollectionCount) == count) {
            garbage.set(new byte[1 << 16]);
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
