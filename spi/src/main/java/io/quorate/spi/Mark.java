package io.quorate.spi;

/**
 * The last entry of a decided part of the log that a snapshot replaces. A log that begins after it keeps only this
 * mark.
 *
 * @param index the index of that entry; 0 if no entry is replaced
 * @param round the round of that entry, as in {@link EntryRange#round}. A core sees round 0 at the beginning of its
 *     epoch, because rounds begin again in each epoch
 */
public record Mark(long index, long round) {
    /** The beginning of a complete log. */
    public static final Mark NONE = new Mark(0, 0);
}
