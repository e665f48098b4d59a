package io.quorate.internal.request;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.internal.wire.Outbox;
import io.quorate.internal.wire.RuntimeMessage.Suspicion;
import io.quorate.internal.wire.RuntimeMessage.Witness;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Pings the path of this node's commands once for each new leader: a follower pings the leader, and the leader pings its voters. The
 * first command may come much later, when other nodes have filled a link, and its delay then says nothing about the distance. Owned by
 * the loop.
 */
final class LeaderPing {
    /** The pings of the quick failover carry a time, and those of {@link Receipts} an index. */
    private static final long ECHO = 0;

    private final NodeId self;
    private final Outbox outbox;
    private final Set<NodeId> awaited = new HashSet<>();
    private int missing;

    LeaderPing(NodeId self, Outbox outbox) {
        this.self = self;
        this.outbox = outbox;
    }

    void send(NodeId leader, Configuration configuration) {
        boolean leads = leader.equals(self);
        awaited.clear();
        missing = leads ? configuration.quorums().accept() - 1 : 1;
        for (NodeId node : leads ? configuration.voterIds() : List.of(leader)) {
            if (!node.equals(self)) {
                awaited.add(node);
                outbox.tell(node, new Suspicion(node, ECHO));
            }
        }
    }

    /** Returns true for the answer that completes the round trip: that of the leader, or the last one of this leader's quorum. */
    boolean isCompletedBy(NodeId from, Witness answer) {
        return answer.echo() == ECHO && awaited.remove(from) && --missing == 0;
    }
}
