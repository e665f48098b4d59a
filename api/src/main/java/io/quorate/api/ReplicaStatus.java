package io.quorate.api;

import java.util.List;
import java.util.Optional;

/**
 * A replica's view of itself at one moment. Views of different replicas need not agree.
 *
 * @param node the replica's name
 * @param role its current role
 * @param leader the known leader; empty if this replica has not heard from it for 3 seconds
 * @param configuration the configuration in force here, or empty while the cluster is being formed
 * @param waiting recently seen nodes that are waiting to join; sorted
 * @param last index of the last entry in its log
 * @param decided index of the last entry that this replica knows to be decided
 * @param applied index of the last entry that its state machine reflects
 * @param base index of the last entry that only a snapshot has; 0 if the log has all entries
 * @param snapshot index of its newest snapshot; 0 if there is none
 * @param version the application version in force at {@code applied}; see {@link StateMachine#version(int)}
 * @param health whether the replica can serve clients, and if not, why
 */
public record ReplicaStatus(
        NodeId node,
        Role role,
        Optional<NodeId> leader,
        Optional<Configuration> configuration,
        List<Member> waiting,
        long last,
        long decided,
        long applied,
        long base,
        long snapshot,
        int version,
        Health health) {

    /**
     * Returns whether this replica can answer a command or a linearizable read now. Use it for readiness probes.
     *
     * @return the value of {@link Health.State#canServe}
     */
    public boolean canServe() {
        return health.state().canServe();
    }

    /**
     * Returns whether this replica has neither halted nor been closed. Use it for liveness probes, because a restart cannot
     * bring back a quorum, a leader or a disk.
     *
     * <p>A {@linkplain Health.State#DEGRADED degraded} replica is alive, but needs a restart after a full heap or a full
     * database disk.
     *
     * @return false once the replica has halted or was closed
     */
    public boolean isAlive() {
        return health.state() != Health.State.HALTED && health.state() != Health.State.CLOSED;
    }

    /**
     * A replica's health.
     *
     * @param state the state
     * @param detail describes the problem, or what the replica waits for; empty when there is no problem. It can quote
     *     an exception of the application, so show it only to operators
     */
    public record Health(State state, String detail) {
        /** The replica serves clients and has no problem. */
        public static final Health SERVING = new Health(State.SERVING, "");

        /** A replica's health states. Only {@link #SERVING} serves clients. */
        public enum State {
            /** Waits for the other first members, or waits to become a member. */
            WAITING_FOR_MEMBERS,
            /** Answers commands and reads. */
            SERVING,
            /** Has recently heard from enough voters, but knows no leader. This usually lasts a few seconds at most. */
            NO_LEADER,
            /**
             * Reaches too few voters, or cannot reach the leader, or must wait until a voter has fetched a snapshot. This
             * replica cannot get commands decided.
             */
            NO_QUORUM,
            /**
             * Is a member, but its state machine lags behind another member by more than a second, or has not caught up
             * since the start.
             */
            CATCHING_UP,
            /** Fetches a snapshot, because the other members no longer have the log entries that it lacks. */
            FETCHING_SNAPSHOT,
            /** The disk does not respond. The replica is inactive until it does. */
            DISK_HANGS,
            /**
             * The state machine has not returned for about 3 seconds, or slow callbacks delay client results for that long.
             * The replica stores the log and votes, but clients get no answers in time.
             */
            STATE_MACHINE_BUSY,
            /** Is no longer a member. */
            REMOVED,
            /**
             * Stores the log and votes, but applies no commands and answers no clients. The heap is full, the database
             * has failed, this release cannot read a command or snapshot, or a command has thrown that cannot fail alone, for
             * instance because it has worked on another replica. A restart replays the command, so it helps only once the cause
             * is fixed.
             */
            DEGRADED,
            /** Stopped itself after a storage failure or a broken invariant. */
            HALTED,
            /** Was closed. */
            CLOSED,
            /**
             * The replica's main thread has not run for about 3 seconds, so nothing else is known about it. Only
             * {@link Replica#status} and the metrics report this state; listeners are not called.
             */
            STALLED;

            /**
             * Returns whether clients get answers.
             *
             * @return true for {@link #SERVING} only
             */
            public boolean canServe() {
                return this == SERVING;
            }
        }
    }
}
