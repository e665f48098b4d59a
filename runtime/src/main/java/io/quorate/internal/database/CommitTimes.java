package io.quorate.internal.database;

import io.quorate.spi.support.Ticks;

/**
 * Decides when a store commits. No client waits for that, because the log has made its command durable. So commits only
 * bound the open transaction, and the work of the next start. Owned by the loop.
 */
final class CommitTimes {
    /** Larger batches gain nothing, and lengthen the pause of the applier. */
    private static final long MOST_ENTRIES = 1_000;

    private static final long MOST_BYTES = 16 << 20;
    private static final long SECOND = Ticks.ofMillis(1_000);

    /** Each second may write this much of a position even if the log hardly grows. */
    private static final long POSITION_BYTES_PER_SECOND = 256 << 10;

    private final long mostEntries;

    /** The work since the last commit that was requested. */
    private long entries;

    private long bytes;
    private long ticks;
    private long positionBytes;

    /** Creates the rules for a replica whose settings ask for a snapshot after a number of entries. */
    CommitTimes(long snapshotEntries) {
        this.mostEntries = Math.min(MOST_ENTRIES, snapshotEntries);
    }

    /** Notes entries that were passed to the applier. */
    void handed(long count, long size) {
        entries += count;
        bytes += size;
    }

    /** Notes a snapshot that was passed to the applier. Its commit is due at once. */
    void loading() {
        entries = mostEntries;
        positionBytes = 0;
    }

    void tick() {
        ticks += entries > 0 ? 1 : 0;
    }

    /** A position grows with the sessions and timers; a large one waits until the log has grown as much, or for longer. */
    boolean isDue() {
        boolean isFull = (entries >= mostEntries || bytes >= MOST_BYTES) && bytes >= positionBytes;
        return isFull || ticks >= SECOND * (1 + positionBytes / POSITION_BYTES_PER_SECOND);
    }

    /** Notes that a commit follows all that the applier has got. */
    void requested() {
        entries = 0;
        bytes = 0;
        ticks = 0;
    }

    /** Notes the size of the position that a commit has written. */
    void committed(long size) {
        positionBytes = size;
    }
}
