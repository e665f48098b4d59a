package io.quorate.benchmarks.life;

import java.util.Map;
import java.util.TreeMap;

/** The times of events, in ascending order of their keys. Thread-safe. */
final class Trail {
    private final TreeMap<Long, Long> times = new TreeMap<>();

    /** Adds an event. Ignores a key that is not higher than the last one, because only the first time counts. */
    synchronized void add(long key, long time) {
        if (times.isEmpty() || times.lastKey() < key) {
            times.put(key, time);
        }
    }

    /** Returns the time of the last event with a key up to the index, or 0. Its entries begin at or before the index. */
    synchronized long reaching(long index) {
        return time(times.floorEntry(index));
    }

    /** Returns the time of the first event with a key from the index on, or 0. Its entries end at or after the index. */
    synchronized long covering(long index) {
        return time(times.ceilingEntry(index));
    }

    private static long time(Map.Entry<Long, Long> event) {
        return event == null ? 0 : event.getValue();
    }
}
