package io.quorate.internal.log;

import io.quorate.spi.EntryBlock;

/** Follows the end of the local log, including its uncommitted entries. Called on the loop. */
public interface LogListener {
    LogListener NONE = new LogListener() {};

    default void append(long first, EntryBlock block) {}

    /** Forgets the entries from an index on. */
    default void truncate(long from) {}

    /** Returns a listener that tells this one, and then another one. */
    default LogListener andThen(LogListener next) {
        return new LogListener() {
            @Override
            public void append(long first, EntryBlock block) {
                LogListener.this.append(first, block);
                next.append(first, block);
            }

            @Override
            public void truncate(long from) {
                LogListener.this.truncate(from);
                next.truncate(from);
            }
        };
    }
}
