package io.quorate.spi;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;

/**
 * A consensus protocol as a deterministic state machine: no threads, no clock, no I/O and no logger. All random numbers
 * come from the seed in the constructor. The same construction and the same calls produce the same {@link Ready}s.
 *
 * <p>One thread at a time calls the methods. None of them blocks. An {@link io.quorate.spi.support.Invariant.Violation}
 * from any method proves a bug or corruption. The runtime then halts the replica and keeps the evidence.
 *
 * <p>Messages may be lost, duplicated, reordered and delayed arbitrarily, including messages of an earlier process of
 * the same node. Storage errors never reach a protocol.
 *
 * <p>By default, a core answers all requests with NOT_LEADER, as a core does that never leads.
 *
 * <p>A core may assume that its disk holds all data that it has acknowledged. The runtime checks directories at each
 * start.
 */
public interface Protocol {
    /** Advances logical time by one tick, 10 ms by convention. Ticks come faster for a moment after the leader has failed. */
    void tick();

    /**
     * Returns the number of coming ticks in which this core has nothing to do, if it gets no other input: its
     * {@link Ready} stays empty, and its status stays the same. An idle replica sleeps through these ticks. When it wakes
     * up, the core gets them at once, before the input that woke it. The runtime may propose between them. Called after {@link #ready}; changes nothing.
     *
     * @return 0 or more; too few only cost processor time
     */
    default int idleTicks() {
        return 0;
    }

    /**
     * Handles a message.
     *
     * @param from the sender: a member of the configuration in force, with the recorded incarnation. If the message
     *     does not {@linkplain Message#counts count}, the sender may be any node
     * @param message a message of this protocol's codec
     */
    void receive(NodeId from, Message message);

    /**
     * Called when a new connection to a peer exists. Earlier messages may be lost.
     *
     * @param peer the peer
     */
    void connected(NodeId peer);

    /**
     * Proposes entries.
     *
     * @param batch entries with bytes but without an index; never empty
     * @return ACCEPTED if this core leads and appended all of them; otherwise none was appended
     */
    default Admission propose(EntryRange batch) {
        return Admission.NOT_LEADER;
    }

    /**
     * Requests another configuration. If it belongs to the same epoch, the core appends an entry of kind CONFIGURATION.
     * The core then reaches the new configuration by itself, through a joint configuration if necessary. A later leader
     * completes the change. If the configuration belongs to the next epoch, the core appends a STOP_SIGN. The log of
     * this epoch then takes no more entries.
     *
     * @param next the new configuration, with the id of the configuration from which it was derived; all its members
     *     are known
     * @return ACCEPTED if the change has begun; BUSY, STALE or LAGGING if it cannot begin now; UNSUPPORTED if this
     *     protocol cannot make this change within an epoch
     */
    default Admission reconfigure(Configuration next) {
        return Admission.NOT_LEADER;
    }

    /**
     * Requests a transfer of leadership.
     *
     * @param to the new leader, a voter
     * @return ACCEPTED if the transfer has begun, or if that voter already leads. If the transfer fails, this core
     *     continues to lead
     */
    default Admission transferLeadership(NodeId to) {
        return Admission.NOT_LEADER;
    }

    /**
     * Requests an index for a linearizable read.
     *
     * @param request a number that this process has not used before
     * @return ACCEPTED if a {@link ReadPermit} will follow
     */
    default Admission readIndex(long request) {
        return Admission.NOT_LEADER;
    }

    /**
     * Requests an index for a linearizable read of a follower. The core may count the request as that follower's confirmation of the
     * leader, and so save a round trip. By default, it is a read like any other.
     *
     * @param request a number that this process has not used before
     * @param follower a member of the configuration in force, with the recorded incarnation
     * @param round the follower's {@link Status#round} at a moment after the read began
     * @return ACCEPTED if a {@link ReadPermit} will follow
     */
    default Admission readIndex(long request, NodeId follower, Ballot round) {
        return readIndex(request);
    }

    /**
     * Hints that clients of a follower wait for the entries that the log has now. A leader may then let that follower decide them before
     * the leader does. From then on, each read index must cover them. By default, nothing happens.
     *
     * @param follower another member
     */
    default void awaitedBy(NodeId follower) {}

    /**
     * Reports that batches are on disk.
     *
     * @param batch the number of the newest one; all earlier batches are on disk, too
     */
    void persisted(long batch);

    /**
     * Returns the mark for a snapshot that ends at a decided entry.
     *
     * @param index the index of a decided entry in the log, or the beginning of the log
     * @return its mark
     */
    Mark mark(long index);

    /**
     * Reports that a published snapshot covers the log up to an entry. The log may now begin after that entry. The next
     * {@link Ready} drops the covered entries.
     *
     * @param index the index of a durable and decided entry; has no effect at or before the beginning of the log
     */
    void compacted(long index);

    /**
     * Offers a snapshot of another replica that is already published on this disk. Its content is decided, but belongs
     * to no round of this core.
     *
     * @param mark the end of the snapshot
     * @param configuration the configuration in force at that point
     * @return true if the core uses the snapshot: the next {@link Ready} moves the beginning of the log to
     *     {@code mark}, and everything up to it is decided. False if the core leads or has already decided as much
     */
    boolean continueFrom(Mark mark, Configuration configuration);

    /**
     * Returns the pending work, and clears it.
     *
     * @return the work for the runtime
     */
    Ready ready();

    /**
     * Returns the present status without changing it.
     *
     * @return the status
     */
    Status status();
}
