package io.quorate.api;

/** A replica's current role in its cluster. */
public enum Role {
    /**
     * Leads, and has received messages from a quorum within the last 3 seconds. An isolated leader may report this role
     * for that time, while the others elect a new leader.
     *
     * <p><strong>A new leader may not yet have applied the writes that its predecessor has acknowledged</strong>, even if
     * {@link ReplicaStatus#canServe} is true. Begin work on the leader with a barrier: propose a command on this replica,
     * and wait until it is {@link Outcome.Decided}. A deposed leader forwards its commands like any follower, so fence that
     * work's commands with the barrier's {@link Context#fencingNumber}. {@code docs/porting.md} has an example.
     */
    LEADER,
    /** Tries to become the leader. */
    CANDIDATE,
    /** Follows a leader, or waits for one. */
    FOLLOWER,
    /** Receives the log but does not vote. A removed replica can also report this role. */
    LEARNER
}
