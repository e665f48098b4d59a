package io.quorate.internal.log;

import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.support.IndexDeque;
import io.quorate.spi.support.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The newest entries of the log in memory, so that recent entries need no read from disk. Owned by the loop.
 *
 * <p>The cache holds all entries that are not yet on disk. Beyond these, it holds as many entries as its limit allows.
 * The newest entries stay in their original blocks, which writer, followers and state machine share. Older ones are in
 * {@link LogCachePages}. Invariant: the blocks are consecutive, and the last one ends at the last index of the log.
 */
public final class LogCache {
    private static final int LARGE_BYTES = 4 << 10;
    /**
     * Enough for the entries that followers and the state machine still need. More would slow the garbage collector.
     */
    private static final long MAX_RECENT_BYTES = 1 << 20;
    /** A few large blocks stay until they are applied, because the state machine would get a copy from the pages. */
    private static final int FEW_BLOCKS = 64;

    private static final long MAX_FEW_BYTES = 8 << 20;

    private final long maxBytes;
    private final long recentBytes;
    private final long fewBytes;
    private final LogCachePages pages = new LogCachePages();
    private final IndexDeque<EntryBlock> blocks = new IndexDeque<>();
    private long bytes;
    private long appendedBytes;
    private volatile long peakBytes;
    private long last;
    private long applied;

    /**
     * Creates a cache for a recovered log.
     *
     * @param last the index of the last entry on disk
     * @param maxBytes the limit for the cache; only entries that are not yet on disk may exceed it
     */
    public LogCache(long last, long maxBytes) {
        this.last = last;
        this.maxBytes = maxBytes;
        this.recentBytes = Math.min(MAX_RECENT_BYTES, maxBytes / 4);
        this.fewBytes = Math.min(MAX_FEW_BYTES, maxBytes / 2);
    }

    /**
     * Adds entries after the last one.
     *
     * @param first the index of the first entry
     * @param block the bytes of the entries
     */
    public void append(long first, EntryBlock block) {
        Invariant.check(
                first == last + 1, () -> "cannot append index " + first + " to a cache that ends at index " + last);
        blocks.add(first, block);
        bytes += block.size();
        appendedBytes += block.size();
        peakBytes = Math.max(peakBytes, bytes());
        last += block.count();
    }

    long maxBytes() {
        return maxBytes;
    }

    /** Returns the size of all entries that were appended since the start. */
    public long appendedBytes() {
        return appendedBytes;
    }

    /**
     * Removes truncated entries.
     *
     * @param from the index of the first entry to remove
     */
    public void truncate(long from) {
        pages.truncate(from);
        int cut = blocks.floor(from - 1);
        while (blocks.size() > cut + 1) {
            bytes -= blocks.removeLast().size();
        }
        if (cut >= 0 && lastOf(cut) >= from) {
            shorten(cut, blocks.index(cut), from - 1);
        }
        last = Math.min(last, from - 1);
    }

    /**
     * Moves the beginning of the log to a later index. A snapshot covers the removed entries. The cache may have held
     * different entries there.
     *
     * @param base the index of the last removed entry; it may be after the end of the log
     */
    public void beginAfter(long base) {
        pages.beginAfter(base);
        while (!blocks.isEmpty() && lastOf(0) <= base) {
            bytes -= blocks.removeFirst().size();
        }
        if (!blocks.isEmpty() && blocks.index(0) <= base) {
            shorten(0, base + 1, lastOf(0));
        }
        last = Math.max(last, base);
    }

    private long lastOf(int block) {
        return blocks.index(block) + blocks.value(block).count() - 1;
    }

    /** Keeps only the entries of a block from one index to another. */
    private void shorten(int block, long from, long to) {
        long first = blocks.index(block);
        EntryBlock kept = blocks.value(block).slice((int) (from - first), (int) (to + 1 - first));
        bytes -= blocks.value(block).size() - kept.size();
        blocks.set(block, from, kept);
    }

    /**
     * Moves the oldest entries on disk to the pages, and removes entries beyond the limit.
     *
     * @param written the last index up to which the log on disk equals this one
     */
    public void evict(long written) {
        while (bytes > recentBytes && lastOf(0) <= written && !oldestAwaitsApplier()) {
            long first = blocks.index(0);
            EntryBlock block = blocks.removeFirst();
            bytes -= block.size();
            pages.add(first, block, maxBytes - bytes);
        }
        pages.keep(maxBytes - bytes);
    }

    private boolean oldestAwaitsApplier() {
        return lastOf(0) > applied && blocks.size() <= FEW_BLOCKS && bytes <= fewBytes;
    }

    /**
     * Notes the progress of the state machine. Applied entries need not stay in their blocks.
     *
     * @param index the last applied index
     */
    public void applied(long index) {
        applied = index;
    }

    /**
     * Returns the current size.
     *
     * @return the number of bytes
     */
    public long bytes() {
        return bytes + pages.bytes();
    }

    /**
     * Returns the highest size so far. Any thread may call it.
     *
     * @return the number of bytes
     */
    public long peakBytes() {
        return peakBytes;
    }

    /**
     * Returns the index of the last entry.
     *
     * @return the index, or 0 for an empty log
     */
    public long last() {
        return last;
    }

    /**
     * Returns the bytes of entries, as many as fit into a budget.
     *
     * @param from the index of the first entry
     * @param to the index of the last entry
     * @param budget the limit in bytes; the first entry is returned even if it is larger
     * @return at least one entry, or empty if the first one is not in memory
     */
    public Optional<EntryBlock> read(long from, long to, long budget) {
        return joined(parts(from, to, budget));
    }

    private static Optional<EntryBlock> joined(List<EntryBlock> parts) {
        return switch (parts.size()) {
            case 0 -> Optional.empty();
            case 1 -> Optional.of(parts.get(0));
            default -> Optional.of(EntryBlock.joined(parts));
        };
    }

    /**
     * Returns entries for a reader that continues after them. A large block is returned alone, because joining blocks
     * copies them.
     *
     * @param from the index of the first entry
     * @param to the index of the last entry
     * @param budget the limit in bytes; the first entry is returned even if it is larger
     * @return at least one entry, or empty if the first one is not in memory
     */
    public Optional<EntryBlock> readOn(long from, long to, long budget) {
        List<EntryBlock> parts = parts(from, to, budget);
        boolean isLarge = !parts.isEmpty() && parts.get(0).size() >= LARGE_BYTES;
        return joined(isLarge ? parts.subList(0, 1) : parts);
    }

    /**
     * Returns entries as several blocks, without joining them.
     *
     * @param from the index of the first entry
     * @param to the index of the last entry
     * @param budget the limit in bytes; the first entry is returned even if it is larger
     * @return at least one entry, or an empty list if the first one is not in memory
     */
    public List<EntryBlock> parts(long from, long to, long budget) {
        if (to > last) {
            return List.of();
        } else if (blocks.isEmpty() || from < blocks.index(0)) {
            return pages.read(from, to, budget)
                    .map(older -> continued(older, from + older.count(), to, budget - older.size()))
                    .orElse(List.of());
        }
        int block = blocks.floor(from);
        EntryBlock first = fitting(blocks.value(block), (int) (from - blocks.index(block)), to - from + 1, budget);
        long next = from + first.count();
        if (next > to) {
            return List.of(first);
        }
        List<EntryBlock> parts = new ArrayList<>(List.of(first));
        long room = budget - first.size();
        while (next <= to && next > lastOf(block) && blocks.value(block + 1).size(0, 1) <= room) {
            EntryBlock part = fitting(blocks.value(++block), 0, to - next + 1, room);
            parts.add(part);
            room -= part.size();
            next += part.count();
        }
        return parts;
    }

    /** Continues entries from the pages with those from the blocks. Shorter messages would leave gaps. */
    private List<EntryBlock> continued(EntryBlock older, long next, long to, long room) {
        List<EntryBlock> parts = new ArrayList<>(List.of(older));
        if (next <= to
                && !blocks.isEmpty()
                && next == blocks.index(0)
                && blocks.value(0).size(0, 1) <= room) {
            parts.addAll(parts(next, to, room));
        }
        return parts;
    }

    /**
     * Returns the largest part of a block that fits into a budget.
     *
     * @param block the block
     * @param skip the position of the first entry in the block
     * @param max the highest number of entries
     * @param budget the limit in bytes
     * @return at least one entry
     */
    static EntryBlock fitting(EntryBlock block, int skip, long max, long budget) {
        int end = (int) Math.min(block.count(), skip + max);
        int to = end;
        while (to > skip + 1 && block.size(skip, to) > budget) {
            to = skip + (to - skip + 1) / 2;
        }
        while (to < end && block.size(skip, to + 1) <= budget) {
            to++;
        }
        return block.slice(skip, to);
    }

    /**
     * Checks that bytes belong to a range of entries.
     *
     * @param range the requested entries
     * @param found the bytes of the first of these entries
     * @return the first entries with their bytes
     */
    public static EntryRange attach(EntryRange range, EntryBlock found) {
        EntryRange beginning = range.upTo(range.first() + found.count() - 1);
        Invariant.check(
                beginning.describes(found),
                () -> "the log holds " + EntryRange.of(range.first(), found) + " instead of " + range);
        return beginning.with(found);
    }
}
