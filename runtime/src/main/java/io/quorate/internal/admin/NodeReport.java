package io.quorate.internal.admin;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * All that {@code admin status} shows: the view of a node, and the releases that it knows.
 *
 * @param view the node's view of itself and of the other nodes
 * @param releases the nodes of which it knows something
 */
public record NodeReport(NodeView view, List<Running> releases) {
    /**
     * The software of one node.
     *
     * @param release its release of Quorate; empty if unknown
     * @param applicationVersion the newest version of the application that it announces; empty if unknown
     */
    public record Running(NodeId node, Optional<String> release, Optional<Integer> applicationVersion) {}

    /** Copies the list. */
    public NodeReport {
        releases = List.copyOf(releases);
    }

    /**
     * Asks a node.
     *
     * @throws IOException as for all calls of the client
     */
    public static NodeReport from(AdminClient client) throws IOException {
        return client.report();
    }

    /** Returns what the node and each member run, sorted by name. */
    public List<Running> all() {
        Set<NodeId> nodes = new TreeSet<>(Set.of(view.status().node()));
        view.status().configuration().ifPresent(now -> now.members().forEach(member -> nodes.add(member.id())));
        return nodes.stream().map(this::of).toList();
    }

    private Running of(NodeId node) {
        return releases.stream()
                .filter(one -> one.node.equals(node))
                .findFirst()
                .orElseGet(() -> new Running(node, Optional.empty(), Optional.empty()));
    }
}
