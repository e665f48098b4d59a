package io.quorate.internal.request;

import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.wire.Outbox;
import io.quorate.internal.wire.RuntimeMessage.Suspicion;
import io.quorate.spi.Status;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells how far the log has crossed the links, whatever the disks do. A follower sees that in its own log. A leader hears from its
 * followers only after their syncs, so it sends a ping behind the entries, which a follower answers at once. Owned by the loop.
 */
final class Receipts {
    private final NodeId self;
    private final Outbox outbox;
    private final Map<NodeId, Long> received = new HashMap<>();
    private long byQuorum;

    Receipts(NodeId self, Outbox outbox) {
        this.self = self;
        this.outbox = outbox;
    }

    /** Returns the last index that has reached this follower, or a quorum of this leader. */
    long delivered(Status status) {
        boolean needsOthers =
                status.role() == Role.LEADER && status.configuration().quorums().accept() > 1;
        return needsOthers ? Math.max(status.decided(), byQuorum) : status.last();
    }

    /** Pings the voters, if this replica leads. A node answers each suspicion of itself, and repeats its number. */
    void ask(Status status) {
        for (NodeId voter : status.configuration().voterIds()) {
            if (status.role() == Role.LEADER && !voter.equals(self)) {
                outbox.tell(voter, new Suspicion(voter, outbox.lastEntrySentTo(voter)));
            }
        }
    }

    /** Notes the answer to a ping. A late answer to the quick failover has no index, but a time. */
    void answered(NodeId voter, long index, Status status) {
        if (index <= outbox.lastEntrySentTo(voter)) {
            received.put(voter, index);
            byQuorum = status.configuration().voterIds().stream()
                    .map(one -> one.equals(self) ? Long.MAX_VALUE : received.getOrDefault(one, 0L))
                    .sorted(Comparator.reverseOrder())
                    .skip(status.configuration().quorums().accept() - 1)
                    .findFirst()
                    .orElse(0L);
        }
    }
}
