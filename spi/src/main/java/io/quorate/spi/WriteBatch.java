package io.quorate.spi;

import io.quorate.spi.support.ShortLists;
import java.util.List;
import java.util.Optional;

/**
 * The data that a protocol wants on disk, written all or nothing. The order is: truncate, move the beginning, append,
 * state.
 *
 * @param truncateFrom index of the first entry to remove; 0 to remove none
 * @param base the new beginning of the log: entries up to this mark are dropped. If no entry follows it, the next
 *     appended entry does. {@link Mark#NONE} leaves the beginning unchanged
 * @param append the ranges to append, consecutive; the first one follows the last entry that the truncation leaves
 * @param state the new state of the protocol (promise or vote); empty to leave it unchanged
 */
public record WriteBatch(long truncateFrom, Mark base, List<EntryRange> append, Optional<byte[]> state) {
    /** An empty batch. */
    public static final WriteBatch NONE = new WriteBatch(0, Mark.NONE, List.of(), Optional.empty());

    /** Copies the list. */
    public WriteBatch {
        append = ShortLists.copy(append);
    }

    /**
     * Tells if there is nothing to write.
     *
     * @return true if all parts are empty
     */
    public boolean isEmpty() {
        return truncateFrom == 0 && base.index() == 0 && append.isEmpty() && state.isEmpty();
    }
}
