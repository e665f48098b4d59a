package io.quorate.testkit.internal.life;

import java.util.Locale;

/** The reason why a node that a membership change involves cannot serve. */
enum Unfitness {
    /** The first command or snapshot fills the heap, which degrades the replica. */
    DEGRADED,
    /** The first snapshot fills the heap only after some seconds. A dead voter's successor has its vote by then. */
    DEGRADED_LATE,
    /** The full heap also ends the process, and a supervisor restarts it. */
    RESTARTING,
    /** The application's release lacks the version that is in force. */
    OLDER_RELEASE,
    /** The state machine is too slow for a load that the old members carry. */
    SLOW,
    /** The first snapshot takes up to 50 s to load, or to import into the database. */
    LOADING,
    /** The download of a snapshot takes up to 20 s. */
    DOWNLOADING,
    /** A firewall blocks most links between the new nodes, which reach all others. */
    UNLINKED;

    /** True if the node becomes fit without help, so that a change must wait for it. */
    boolean endsByItself() {
        return this == LOADING || this == DOWNLOADING;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
