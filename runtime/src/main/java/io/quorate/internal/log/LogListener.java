package io.quorate.internal.log;

import io.quorate.spi.EntryBlock;

/** Follows the end of the local log, including its uncommitted entries. Called on the loop. */
public interface LogListener {
    LogListener NONE = new LogListener() {};

    default void append(long first, EntryBlock block) {}

    /** Forgets the entries from an index on. */
    default void truncate(long from) {}
}
