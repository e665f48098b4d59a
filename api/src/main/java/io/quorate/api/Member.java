package io.quorate.api;

import java.util.Objects;
import java.util.UUID;

/**
 * A member of a configuration: its name, the incarnation of its storage, and its address.
 *
 * <p>Promises, votes and acknowledgements count per (id, incarnation). A node with a new directory has a new
 * incarnation. It does not vote until it becomes a member again.
 *
 * @param id the node's name, never null
 * @param incarnation the random number created with the node's directory, never null
 * @param address {@code host:port} of the node's transport, never null; does not identify the node
 */
public record Member(NodeId id, UUID incarnation, String address) implements Comparable<Member> {
    /** Rejects nulls. */
    public Member {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(incarnation, "incarnation");
        Objects.requireNonNull(address, "address");
    }

    /**
     * Creates a member known only by name. It stands for a node of that name that is waiting to join.
     *
     * @param id its name
     * @return a member without incarnation and address
     */
    public static Member unknown(NodeId id) {
        return new Member(id, new UUID(0, 0), "");
    }

    /**
     * Returns whether the incarnation is known, and not only the name.
     *
     * @return false for {@link #unknown unknown}
     */
    public boolean isKnown() {
        return incarnation.getMostSignificantBits() != 0 || incarnation.getLeastSignificantBits() != 0;
    }

    @Override
    public int compareTo(Member other) {
        return id.compareTo(other.id);
    }
}
