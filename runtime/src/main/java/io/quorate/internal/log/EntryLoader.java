package io.quorate.internal.log;

import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Loads the bytes of entries. Cached entries are available at once; other entries are read from disk. Owned by the
 * loop.
 *
 * @param cache the cache with the newest entries
 * @param writer reads the other entries from disk
 */
public record EntryLoader(LogCache cache, LogWriter writer) {
    /**
     * Adds the bytes to a range of entries, if they are in memory.
     *
     * @param range entries of the current log, or entries that already have their bytes
     * @param budget the limit in bytes; the first entry is returned even if it is larger
     * @return the first entries of the range with their bytes, or empty if they are not in memory
     */
    public Optional<EntryRange> hot(EntryRange range, int budget) {
        if (range.isEmpty()) {
            return Optional.of(range);
        }
        Optional<EntryBlock> found = range.block().isPresent()
                ? Optional.of(LogCache.fitting(range.block().get(), 0, range.count(), budget))
                : cache.read(range.first(), range.last(), budget);
        return found.isPresent() ? Optional.of(LogCache.attach(range, found.get())) : Optional.empty();
    }

    /**
     * True if entries in a message were truncated or compacted later in the turn that created the message. Two entries with the same index and the same round are equal, and so are all entries before
     * them.
     *
     * @param range entries that were in the log at some time in this turn, or entries with their bytes
     * @param base the current last index before the log
     * @param appended the entries that this turn has appended and not truncated
     * @return true if the log no longer has these entries, or has others at their indexes
     */
    public boolean gone(EntryRange range, long base, List<EntryRange> appended) {
        if (range.isEmpty() || range.block().isPresent()) {
            return false;
        }
        long end = range.last();
        if (range.first() <= base || end > cache.last()) {
            return true;
        }
        for (int i = 0; i < appended.size(); i++) {
            EntryRange now = appended.get(i);
            if (now.first() <= end && end <= now.last()) {
                return now.round(end) != range.round(end);
            }
        }
        return false;
    }

    /**
     * Reads entries from disk. The read comes after all earlier writes, so it sees the current log.
     *
     * @param range entries of the current log
     * @param budget the limit in bytes; the first entry is returned even if it is larger
     * @param found receives the first entries of the range with their bytes, on the loop
     */
    public void cold(EntryRange range, int budget, Consumer<EntryRange> found) {
        writer.read(range.first(), range.last(), budget, block -> found.accept(LogCache.attach(range, block)));
    }

    /**
     * Loads consecutive blocks of entries from the cache or from disk.
     *
     * @param from the index of the first entry
     * @param to the index of the last entry
     * @param budget the limit in bytes; the first entry is returned even if it is larger
     * @param found receives at least one entry on the loop, possibly before this method returns
     */
    public void blocks(long from, long to, int budget, Consumer<List<EntryBlock>> found) {
        blocks(from, to, budget, budget, found);
    }

    /** Like {@link #blocks}, but a read that waits for large writes returns more than its budget, up to the size of the cache. */
    public void catchUp(long from, long to, int budget, Consumer<List<EntryBlock>> found) {
        blocks(from, to, budget, (int) Math.min(cache.maxBytes(), Integer.MAX_VALUE), found);
    }

    private void blocks(long from, long to, int budget, int maxBytes, Consumer<List<EntryBlock>> found) {
        List<EntryBlock> hot = cache.parts(from, to, budget);
        if (hot.isEmpty()) {
            writer.read(from, to, budget, maxBytes, block -> found.accept(List.of(block)));
        } else {
            found.accept(hot);
        }
    }

    /**
     * Loads one block of entries from the cache or from disk, for a reader that continues after it.
     *
     * @param from the index of the first entry
     * @param to the index of the last entry
     * @param budget the limit in bytes; the first entry is returned even if it is larger
     * @param found receives at least one entry on the loop, possibly before this method returns
     */
    public void block(long from, long to, int budget, Consumer<EntryBlock> found) {
        Optional<EntryBlock> hot = cache.readOn(from, to, budget);
        if (hot.isPresent()) {
            found.accept(hot.get());
        } else {
            writer.read(from, to, budget, found);
        }
    }
}
