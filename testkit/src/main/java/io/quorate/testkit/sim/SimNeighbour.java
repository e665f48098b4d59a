package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.messages.ClientFrame;
import io.quorate.internal.messages.FramePart;
import io.quorate.internal.messages.RemoteRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Another cluster at addresses that remote clients know. It shares only the time with their own cluster, so the nodes of the two
 * never meet. No oracle judges its nodes. A client may greet it, and must send it nothing else.
 *
 * @hidden
 */
public final class SimNeighbour {
    private final SimWorld own;
    private final SimWorld world;
    private final String description;
    private final List<SimNode> nodes = new ArrayList<>();
    private boolean wasGreeted;

    public SimNeighbour(SimWorld own, String description) {
        this.own = own;
        this.world = own.beside();
        this.description = description;
    }

    /** Adds a machine with the release of another one. It does not start yet. */
    public SimNode add(SimNode like, SimNode.Blueprint machine) {
        SimNode node = like.inWorld(world, machine);
        nodes.add(node);
        return node;
    }

    public void start() {
        nodes.forEach(SimNode::start);
    }

    public boolean serves() {
        return nodes.stream()
                .anyMatch(node ->
                        node.replicaStatus().filter(ReplicaStatus::canServe).isPresent());
    }

    /** True if a client has greeted this cluster while it served. */
    public boolean wasGreeted() {
        return wasGreeted;
    }

    Optional<SimTransport> listener(NodeId place) {
        return world.network.listener(place);
    }

    /** Judges a frame of a client. */
    void asked(String client, ByteBuffer frame) {
        wasGreeted |= serves();
        for (FramePart part : ClientFrame.read(frame)) {
            if (!(part instanceof RemoteRequest.Greet
                    || part instanceof RemoteRequest.Ping
                    || part instanceof RemoteRequest.Cancel)) {
                own.failed(client + " leaves its cluster for " + description, null);
            }
        }
    }

    public void end() {
        nodes.forEach(SimNode::destroy);
    }
}
