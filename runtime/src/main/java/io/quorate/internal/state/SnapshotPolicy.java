package io.quorate.internal.state;

/**
 * The rules for taking snapshots and for keeping the log before them. They come from the section {@code snapshots} of
 * the settings. A setting with another name is given in parentheses.
 *
 * @param entries a snapshot is due at each multiple of this log index, rounded up to a multiple of {@code step}
 * @param bytes a snapshot is due after this number of bytes, even if there are fewer entries
 * @param step due snapshots end at a multiple of this index, so that replicas with the same log take equal
 *     snapshots. Large entries do not wait for it: see {@link #mostBytes}
 * @param margin the number of entries before the newest snapshot that stay in the log for slightly lagging replicas
 *     ({@code margin-entries})
 * @param marginBytes the same limit in bytes of entries that this process has applied; the lower limit counts
 * @param maxEntries the highest number of entries that the log keeps for replicas that lag more
 *     ({@code max-log-entries})
 * @param maxBytes the same limit in bytes of entries that this process has applied ({@code max-log-bytes}; the setting
 *     {@code max-bytes} limits downloads)
 */
public record SnapshotPolicy(
        long entries, long bytes, long step, long margin, long marginBytes, long maxEntries, long maxBytes) {
    /** The same values as in {@code reference.conf}. */
    public static final SnapshotPolicy DEFAULT =
            new SnapshotPolicy(1_000_000, 256L << 20, 1_000, 10_000, 64L << 20, 10_000_000, 4L << 30);

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if a number is below 1 (the margins: below 0), or the log could never be as
     *     short as its limits require
     */
    public SnapshotPolicy {
        if (Math.min(Math.min(entries, bytes), step) < 1 || margin < 0 || marginBytes < 0) {
            throw new IllegalArgumentException(
                    "snapshots every " + entries + " entries or " + bytes + " bytes at multiples of " + step);
        }
        if (maxEntries <= margin || maxEntries < entries || maxBytes < bytes) {
            throw new IllegalArgumentException("a log of at most " + maxEntries + " entries and " + maxBytes
                    + " bytes, with a margin of " + margin + " and snapshots every " + entries);
        }
    }

    /**
     * Returns the index at which the next snapshot is due because of the number of entries. All replicas return the
     * same index, even if their snapshots differ.
     *
     * @param newest the index of the newest snapshot, or 0 if there is none
     * @return a multiple of the step, above {@code newest}
     */
    long dueAfter(long newest) {
        long period = stepFrom(entries);
        return (newest / period + 1) * period;
    }

    /** Returns the size at which a due snapshot ends at once, and not at a multiple of the step: a sixteenth too much. */
    long mostBytes() {
        return bytes + bytes / 16;
    }

    /**
     * Returns the size from which entries are applied one by one. Replicas cut the log into different chunks, but must
     * reach {@link #mostBytes} at the same index. Small entries reach a multiple of the step before this size.
     */
    long nearlyMostBytes() {
        return bytes + bytes / 32;
    }

    /**
     * Returns the first index at which a due snapshot may end.
     *
     * @param index the lowest index to consider, at least 1
     * @return a multiple of the step, at least {@code index}
     */
    long stepFrom(long index) {
        return (index + step - 1) / step * step;
    }
}
