package io.quorate.spi;

import io.quorate.api.NodeId;
import java.util.Optional;

/**
 * A round of a protocol: OmniPaxos' ballot, or Raft's term with the vote in it. Ordered by number, then priority, then
 * owner; a ballot without an owner comes first.
 *
 * @param number OmniPaxos: the ballot number; Raft: the term. 0 is before the first
 * @param priority OmniPaxos: decides between equal numbers; Raft: always 0
 * @param owner the node that owns the ballot or received the vote; empty if there is none
 */
public record Ballot(long number, int priority, Optional<NodeId> owner) implements Comparable<Ballot> {
    /** The smallest ballot. */
    public static final Ballot BOTTOM = new Ballot(0, 0, Optional.empty());

    /**
     * Creates a ballot with an owner.
     *
     * @param number its number
     * @param priority its priority
     * @param owner its owner
     * @return the ballot
     */
    public static Ballot of(long number, int priority, NodeId owner) {
        return new Ballot(number, priority, Optional.of(owner));
    }

    /**
     * Tells if a node owns this ballot.
     *
     * @param node the node
     * @return true if {@code node} is the owner
     */
    public boolean isOf(NodeId node) {
        return owner.isPresent() && owner.get().equals(node);
    }

    @Override
    public int compareTo(Ballot other) {
        int byNumber = Long.compare(number, other.number);
        int order = byNumber == 0 ? Integer.compare(priority, other.priority) : byNumber;
        return order == 0 ? ownerText().compareTo(other.ownerText()) : order;
    }

    /**
     * Returns the name of the owner.
     *
     * @return an empty text if there is none
     */
    public String ownerText() {
        return owner.isPresent() ? owner.get().text() : "";
    }

    @Override
    public String toString() {
        return number
                + (priority == 0 ? "" : "/" + priority)
                + owner.map(node -> "@" + node).orElse("");
    }
}
