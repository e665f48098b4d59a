package io.quorate.internal.peers;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The nodes to which this one can send frames, each with the start that has answered at its address. Owned by the loop.
 */
public final class ConnectedNodes {
    private final Map<NodeId, Hello> connected = new TreeMap<>();
    private volatile int count;

    /** Notes a connection. It replaces an earlier one to a node with the same name. */
    public void add(Hello peer) {
        connected.put(peer.node(), peer);
        count = connected.size();
    }

    /** Notes the end of a connection. */
    public void remove(NodeId node) {
        connected.remove(node);
        count = connected.size();
    }

    /** Returns the start that has answered for a name; empty without a connection. */
    public Optional<Hello> at(NodeId node) {
        return Optional.ofNullable(connected.get(node));
    }

    /** True if frames for the name of a node reach this start of it, and not another process. */
    public boolean reaches(Hello start) {
        return at(start.node()).filter(start::isSameStart).isPresent();
    }

    /** True if frames for the name of a member reach its directory. */
    public boolean reaches(Member member) {
        return at(member.id())
                .filter(start -> start.incarnation().equals(member.incarnation()))
                .isPresent();
    }

    /** Returns a view of the names, sorted. */
    public Set<NodeId> names() {
        return Collections.unmodifiableSet(connected.keySet());
    }

    /** Returns the number of connections. Any thread may call this. */
    public int count() {
        return count;
    }
}
