package io.quorate.api;

import java.util.List;
import java.util.Optional;

/**
 * A replica's view of itself at one moment. Views of different replicas need not agree.
 *
 * @param node the replica's name
 * @param role its present role
 * @param leader the leader that this replica knows; empty if it received no message from the leader for 3 seconds
 * @param configuration the configuration in force here, or empty while the cluster is being formed
 * @param waiting nodes that wait to become members and sent a message recently; sorted
 * @param last index of the last entry in its log
 * @param decided index of the last entry that this replica knows to be decided
 * @param applied index of the last entry that its state machine reflects
 * @param base index of the last entry that only a snapshot has; 0 if the log has all entries
 * @param snapshot index of its newest snapshot; 0 if there is none
 * @param version the version of the application that is in force at {@code applied}; see {@link StateMachine#version(int)}
 * @param health tells if the replica can serve clients, and gives the reason if it cannot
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
     * Tells if this replica can answer a command or a linearizable read now. Use it for readiness probes.
     *
     * @return the value of {@link Health.State#canServe}
     */
    public boolean canServe() {
        return health.state().canServe();
    }

    /**
     * Tells if this replica can still recover by itself. Use it for liveness probes. A restart helps only if this is
     * false: it cannot bring back a quorum, a leader or a disk.
     *
     * @return false once the replica has halted or was closed
     */
    public boolean isAlive() {
        return health.state() != Health.State.HALTED && health.state() != Health.State.CLOSED;
    }

    /**
     * The health of a replica.
     *
     * @param state the state
     * @param detail describes the problem, or what the replica waits for; empty when there is no problem
     */
    public record Health(State state, String detail) {
        /** The replica serves clients and has no problem. */
        public static final Health SERVING = new Health(State.SERVING, "");

        /** The states of a replica. Only {@link #SERVING} serves clients. */
        public enum State {
            /** Waits for the other first members, or waits to become a member. */
            WAITING_FOR_MEMBERS,
            /** Answers commands and reads. */
            SERVING,
            /** Reaches enough voters, but they have not elected a leader yet. This lasts a few seconds at most. */
            NO_LEADER,
            /**
             * Reaches too few voters, or cannot reach the leader, or must wait until a voter has fetched a snapshot. This
             * replica cannot get commands decided.
             */
            NO_QUORUM,
            /** Is a member, but its state machine lags by more than a second, or has not caught up since the start. */
            CATCHING_UP,
            /** Fetches a snapshot, because the other members no longer have the log entries that it lacks. */
            FETCHING_SNAPSHOT,
            /** The disk does not answer. The replica is inactive until it does. */
            DISK_HANGS,
            /**
             * The state machine has not returned for about 3 seconds, or slow callbacks delay the results of clients for
             * that long. The replica stores the log and votes, but clients get no answers in time.
             */
            STATE_MACHINE_BUSY,
            /** Is no longer a member. */
            REMOVED,
            /**
             * Stores the log and votes, but applies and answers nothing until it is started again. Either the state
             * machine threw an exception, or this release cannot read a command or a snapshot.
             */
            DEGRADED,
            /** Stopped itself after a storage failure or a broken invariant. */
            HALTED,
            /** Was closed. */
            CLOSED,
            /**
             * The main thread of the replica has not run for about 3 seconds, so nothing else is known about it. Only
             * {@link Replica#status} and the metrics report this state; listeners are not called.
             *
             * @since 0.2.0
             */
            STALLED;

            /**
             * Tells if clients get answers.
             *
             * @return true for {@link #SERVING} only
             */
            public boolean canServe() {
                return this == SERVING;
            }
        }
    }
}
