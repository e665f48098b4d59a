package io.quorate.benchmarks.trial;

import java.util.List;
import java.util.Optional;

/** An implementation that the benchmark can measure. */
public interface Candidate {
    /** The end of the name of each candidate that {@linkplain #connect has a client}. */
    String REMOTE = "-remote";

    /** A part of the name of each candidate that gets its commands and reads at a follower. */
    String FOLLOWER = "-follower";

    /** Follows the protocol's name in each candidate without TLS, whose processes need the variable {@link #SECRET} set to {@code none}. */
    String PLAINTEXT = "-plaintext";

    /** The environment variable from which Quorate's nodes and clients take their secret. */
    String SECRET = "QUORATE_SECRET";

    /**
     * Returns the name in options and reports.
     *
     * @return the name, for instance {@code raft}
     */
    String name();

    /**
     * Adapts settings that count entries where the memory or the disk limits bytes.
     *
     * @param payload bytes per command
     * @return the candidate with the settings for commands of this size
     */
    default Candidate forPayload(int payload) {
        return this;
    }

    /** Returns the candidate with its settings for a single open command; empty if the usual ones are the best. */
    default Optional<Candidate> forSingleCommand() {
        return Optional.empty();
    }

    /** Returns the position of the replica that gets the requests, from that of the leader. Both count from 0. */
    default int entry(int leader, int replicas) {
        return name().contains(FOLLOWER) ? (leader + 1) % replicas : leader;
    }

    /**
     * Starts one replica. The replica may still have no leader when this method returns.
     *
     * @param spec the replica's number, ports and directory
     * @return the running replica; the caller closes it
     * @throws Exception if the replica cannot be started
     */
    Node start(NodeSpec spec) throws Exception;

    /**
     * Connects the candidate's own client to a replica, which may run in another process.
     *
     * @param entry the replica that {@linkplain #entry gets the requests}
     * @return the client, which the caller closes; empty if commands go directly to that {@link Node}
     */
    default Optional<Connection> connect(NodeSpec entry) {
        return Optional.empty();
    }

    /** Connects like {@link #connect}, with a client that can also reach the other replicas. */
    default Optional<Connection> connectToAll(NodeSpec entry, List<NodeSpec> all) {
        return connect(entry);
    }

    /** True if {@link #start} itself starts a process for the replica. */
    default boolean startsProcesses() {
        return false;
    }

    /** Tells why the candidate cannot replace a leader whose process has failed; empty if it can. */
    default Optional<String> failoverObstacle() {
        return Optional.empty();
    }

    /**
     * Tells why the candidate cannot run on this machine.
     *
     * @return the reason, and what to do; empty if it can run
     */
    default Optional<String> obstacle() {
        return Optional.empty();
    }

    /**
     * Tells why the candidate cannot run with a delay. For that, it must use TCP, listen on {@link NodeSpec#port}, and reach
     * other replicas only at {@link NodeSpec#address}.
     *
     * @return the reason; empty if it can run
     */
    default Optional<String> delayObstacle() {
        return Optional.empty();
    }
}
