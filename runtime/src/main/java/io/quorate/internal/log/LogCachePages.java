package io.quorate.internal.log;

import io.quorate.spi.EntryBlock;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The older part of the {@link LogCache}: consecutive entries, copied into reusable pages. Owned by the loop.
 *
 * <p>The copies help the garbage collector. Each batch has new blocks. If many megabytes of them live for about a
 * second, each young collection copies them all, and they fill the old generation. Pages are allocated once. Readers
 * receive copies, so no other class uses a page.
 */
final class LogCachePages {
    /**
     * The number of bytes between two positions in the index. Between them, a search reads the length of each entry.
     */
    private static final int STRIDE = 4 << 10;

    private final PageRing pages = new PageRing();
    /**
     * The positions of some entries, by index. Invariant: the first entry is included, and no index is after the last
     * entry.
     */
    private final NavigableMap<Long, Long> marks = new TreeMap<>();

    private long begin;
    private long end;
    /** The index after the last entry. */
    private long next;

    long bytes() {
        return end - begin;
    }

    /**
     * Adds entries after the last one. If there is a gap, removes all earlier entries. Afterwards the size is at most
     * {@code max} bytes.
     */
    void add(long first, EntryBlock block, long max) {
        long size = block.size();
        if (first != next || size > max) {
            clear();
        }
        next = first + block.count();
        if (size > max) {
            return;
        }
        keep(max - size);
        if (marks.isEmpty() || end - marks.get(marks.lastKey()) >= STRIDE) {
            marks.put(first, end);
        }
        pages.write(end, block.bytes());
        end += size;
    }

    /** Removes the oldest entries until the size is at most {@code max} bytes. */
    void keep(long max) {
        while (bytes() > Math.max(0, max)) {
            marks.pollFirstEntry();
            begin = marks.isEmpty() ? end : marks.firstEntry().getValue();
        }
        pages.release(begin);
    }

    /** Removes all entries from an index. */
    void truncate(long from) {
        if (from < next) {
            end = holds(from) ? find(from) : begin;
            marks.tailMap(from, true).clear();
            next = from;
        }
    }

    /** Removes all entries up to an index. */
    void beginAfter(long base) {
        if (holds(base + 1)) {
            begin = find(base + 1);
            marks.headMap(base + 1, false).clear();
            marks.put(base + 1, begin);
        } else if (base + 1 >= next) {
            clear();
        }
    }

    private void clear() {
        marks.clear();
        begin = end;
    }

    private boolean holds(long index) {
        return !marks.isEmpty() && index >= marks.firstKey() && index < next;
    }

    /** Returns the position of an entry. */
    private long find(long index) {
        Map.Entry<Long, Long> mark = marks.floorEntry(index);
        long at = mark.getValue();
        for (long before = mark.getKey(); before < index; before++) {
            at = after(at);
        }
        return at;
    }

    private long after(long at) {
        return at + 4 + pages.intAt(at);
    }

    /**
     * Copies entries, as many as are present and fit into a budget.
     *
     * @return at least one entry, or empty if the first one is not here
     */
    Optional<EntryBlock> read(long from, long to, long budget) {
        if (!holds(from)) {
            return Optional.empty();
        }
        long start = find(from);
        long stop = after(start);
        long count = Math.min(to + 1, next) - from;
        for (long taken = 1; taken < count && after(stop) - start <= budget; taken++) {
            stop = after(stop);
        }
        ByteBuffer copy = ByteBuffer.allocate((int) (stop - start));
        pages.read(start, copy);
        return Optional.of(EntryBlock.parse(copy.flip()));
    }
}
