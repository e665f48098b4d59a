package io.quorate.testkit.internal.oracle;

import io.quorate.api.Configuration;
import io.quorate.internal.data.Epoch;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import java.util.Optional;
import java.util.UUID;

/** The completed writes of a node, as the oracles read them. No method takes virtual time. */
public interface ObservedDisk {
    /** Returns the mark after which the log begins. */
    Mark base();

    /** Returns the index at which the log ends. */
    long last();

    /** True if the log contains an entry after its base. */
    boolean holds(long index);

    /** True if the log contains this entry at an index. */
    boolean holds(long index, EntryBlock entry);

    /** Returns an entry that the log holds. */
    EntryBlock entry(long index);

    /** Returns the last configuration up to an index. If the log has none, returns the configuration of the epoch. */
    Configuration inForce(long upTo);

    /** Returns the epoch of a disk that has one. */
    Epoch epoch();

    /** Returns the incarnation. Empty before the directory is formatted; it never changes afterwards. */
    Optional<UUID> incarnation();
}
