package io.quorate.internal.lanes;

/**
 * A command that renews a lease. It has memory of its own, and on a remote client it overtakes the waiting commands. So its
 * effect must not depend on their order.
 */
public interface Renewal extends UrgentCommand {
    /** The part of the memory for waiting commands that renewals may use in addition. */
    int SHARE_OF_MEMORY = 16;

    /** Returns the duration of the lease. A remote client leaves a node that does not answer for a third of it. */
    long leaseMillis();
}
