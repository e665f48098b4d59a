package io.quorate.system.process;

/** The faults of real processes. */
enum ProcessFault {
    /** Separates the nodes into two groups. */
    HALVES(Part.NETWORK),
    /** Loses the messages from one node to some others, but not their messages to it. */
    ONE_WAY(Part.NETWORK),
    /** Cuts all links except those of one follower. The leader is alive, but reaches no quorum. */
    QUORUM_LOSS(Part.NETWORK),
    /** As before, but first isolates that follower from the leader, so that it lacks the newest entries. */
    CONSTRAINED(Part.NETWORK),
    /** Cuts the link between the leader and one follower. */
    CHAINED(Part.NETWORK),
    /** Loses random packets. */
    LOSS(Part.NETWORK),

    KILL(Part.NODE),
    KILL_ALL(Part.NODE),
    /** Stops a process without ending it, and continues it later. */
    PAUSE(Part.NODE),
    FULL_DISK(Part.NODE),

    /** Replaces a node by a new one with an empty directory. */
    LOST_DIRECTORY(Part.MEMBERS),
    /** Makes some voters learners, and then voters again. */
    VOTERS(Part.MEMBERS),
    PROTOCOL(Part.MEMBERS),

    /** Starts a copy of a directory while the original runs. */
    COPY(Part.DIRECTORY),
    /** Replaces a directory by an older state of itself. */
    OLD_DIRECTORY(Part.DIRECTORY);

    /** The part that fails. A fault of the network may happen at the same time as one of a node or of the members. */
    enum Part {
        NETWORK,
        NODE,
        /** The cluster serves clients before such a fault begins, and all nodes are voters again when it has ended. */
        MEMBERS,
        /** The members notice such a fault only if they reach each other. */
        DIRECTORY
    }

    private final Part part;

    ProcessFault(Part part) {
        this.part = part;
    }

    Part part() {
        return part;
    }
}
