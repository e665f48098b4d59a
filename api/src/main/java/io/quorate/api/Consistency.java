package io.quorate.api;

/** The freshness of a read. */
public enum Consistency {
    /**
     * The answer reflects every command that any client knew to be decided when the read began, on any replica. It costs one
     * round trip to a quorum, shared by all waiting reads.
     */
    LINEARIZABLE,
    /**
     * The answer reflects the commands that this replica has applied so far. It may be arbitrarily old, because an
     * isolated replica does not know that it is isolated. It needs no round trip.
     */
    LOCAL
}
