package io.quorate.internal.state;

/**
 * The rules for taking snapshots and for keeping the log before them. They come from the section {@code snapshots} of
 * the settings. A setting with another name is given in parentheses.
 *
 * @param entries a snapshot is due at each multiple of this log index, rounded up to a multiple of {@code step}
 * @param bytes a snapshot is due after this number of bytes, even if there are fewer entries
 * @param step due snapshots end at a multiple of this index, so that replicas with the same log take equal
 *     snapshots. Large entries do not wait for it if they exceed {@code bytes} by a sixteenth
 * @param margin the number of entries before the newest snapshot that stay in the log for slightly lagging replicas
 *     ({@code margin-entries})
 * @param marginBytes the same limit in bytes of entries; the lower limit counts
 * @param maxEntries the highest number of entries that the log keeps for replicas that lag more
 *     ({@code max-log-entries})
 * @param maxBytes the same limit in bytes of entries ({@code max-log-bytes}; the setting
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
}
