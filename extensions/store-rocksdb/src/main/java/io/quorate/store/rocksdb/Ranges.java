package io.quorate.store.rocksdb;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** A cache of key ranges that neither overlap nor touch. When it is full, it forgets the least recently used ones. */
final class Ranges {
    /** The end of a range that reaches beyond all keys. It is compared by identity. */
    static final byte[] END = new byte[0];

    static final long MAX_BYTES = 2 << 20;
    private static final int OVERHEAD_BYTES = 160;

    private final NavigableMap<byte[], Range> byStart = new TreeMap<>(Arrays::compareUnsigned);
    private final Set<Range> byUse = new LinkedHashSet<>();
    private long bytes;

    /** The keys from a start up to an exclusive end. Nobody may change the arrays. */
    static final class Range {
        final byte[] start;
        final byte[] end;

        private Range(byte[] start, byte[] end) {
            this.start = start;
            this.end = end;
        }

        private long bytes() {
            return (long) OVERHEAD_BYTES + start.length + end.length;
        }
    }

    /** Returns the range that contains a key, or null. */
    Range around(byte[] key) {
        Map.Entry<byte[], Range> below = byStart.floorEntry(key);
        if (below == null || !isBefore(key, below.getValue().end)) {
            return null;
        }
        byUse.remove(below.getValue());
        byUse.add(below.getValue());
        return below.getValue();
    }

    /** Returns the lowest start above a key, or {@link #END}. */
    byte[] startAbove(byte[] key) {
        byte[] start = byStart.higherKey(key);
        return start == null ? END : start;
    }

    /** Adds a range, and merges it with its neighbours. Returns false if the range is empty, or too large to keep. */
    boolean add(byte[] start, byte[] end) {
        if (!isBefore(start, end)) {
            return false;
        }
        Range merged = new Range(start, end);
        while (true) {
            var last = merged.end == END ? byStart.lastEntry() : byStart.floorEntry(merged.end);
            if (last == null || isBefore(last.getValue().end, merged.start)) {
                break;
            }
            Range other = last.getValue();
            remove(other);
            merged = new Range(
                    isBefore(other.start, merged.start) ? other.start : merged.start,
                    isBefore(merged.end, other.end) ? other.end : merged.end);
        }
        // A scan needs two ranges at once. If they displaced each other, it would never end.
        if (merged.bytes() > MAX_BYTES / 2) {
            return false;
        }
        byStart.put(merged.start, merged);
        byUse.add(merged);
        bytes += merged.bytes();
        while (bytes > MAX_BYTES) {
            remove(byUse.iterator().next());
        }
        return true;
    }

    /** Takes a key out of the range around it, and keeps the part above the key. */
    void split(Range range, byte[] key, boolean keepsLowerPart) {
        remove(range);
        if (keepsLowerPart) {
            add(range.start, key.clone());
        }
        add(Database.after(key), range.end);
    }

    boolean isEmpty() {
        return byStart.isEmpty();
    }

    void clear() {
        byStart.clear();
        byUse.clear();
        bytes = 0;
    }

    private void remove(Range range) {
        byStart.remove(range.start);
        byUse.remove(range);
        bytes -= range.bytes();
    }

    /** Compares two keys, either of which may be {@link #END}. */
    static boolean isBefore(byte[] first, byte[] second) {
        return first != END && (second == END || Arrays.compareUnsigned(first, second) < 0);
    }
}
