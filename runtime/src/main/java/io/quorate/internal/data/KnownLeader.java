package io.quorate.internal.data;

import io.quorate.api.NodeId;
import io.quorate.spi.Ballot;
import io.quorate.spi.Status;
import java.util.Optional;

/**
 * The leader that takes proposals, and its round. The same leader in a later round may have lost earlier proposals.
 *
 * @param leader the leader, if known
 * @param round the round in which it leads
 */
public record KnownLeader(Optional<NodeId> leader, Ballot round) {
    /** The leadership when no leader is known. */
    public static final KnownLeader NONE = new KnownLeader(Optional.empty(), Ballot.BOTTOM);

    /**
     * True if the node is the leader.
     *
     * @param node the node
     * @return true if it is the leader
     */
    public boolean isOf(NodeId node) {
        return leader.isPresent() && leader.get().equals(node);
    }

    /** Returns the leader of a status: this object, if nothing has changed. */
    public KnownLeader updated(Status status) {
        return leader.equals(status.leader()) && round.equals(status.round())
                ? this
                : new KnownLeader(status.leader(), status.round());
    }
}
