package io.quorate.internal.join;

import io.quorate.api.NodeId;
import io.quorate.spi.support.Ticks;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds out that no node has data, if logs are kept in memory. Such a log cannot return, so an earlier cluster is gone once all known
 * nodes are empty, and no other node has spoken up within the time that a living member needs for that. Owned by the loop.
 */
final class EmptyNodes {
    /** The time in which a connection opens, with TLS, and carries its first frame. */
    private static final int CONNECTING_TICKS = Ticks.ofMillis(1_000);

    /** An empty node repeats its message ten times within this time. */
    private static final int VALID_TICKS = Ticks.ofMillis(1_000);

    private final int listeningTicks;
    private final Map<NodeId, Long> emptyAt = new TreeMap<>();
    private List<NodeId> doubtful = List.of();
    private long doubtedAt;
    private long now;

    /**
     * Creates the watch of a node that has just started. A living member either dials this node again after a pause, or it first has
     * to miss the members at the first addresses, and then finds this node with its next {@linkplain SecondCluster probe}.
     *
     * @param redialTicks the longest pause between two attempts of the transport to connect
     */
    EmptyNodes(int redialTicks) {
        listeningTicks =
                Math.max(redialTicks, SecondCluster.GUARD_TICKS) + SecondCluster.PERIOD_TICKS + CONNECTING_TICKS;
    }

    void saysEmpty(NodeId node) {
        emptyAt.put(node, now);
    }

    /** Notes that a node has told of an earlier cluster. It has data, or knows a node that may have some. */
    void doubt() {
        doubtedAt = now;
    }

    /** Advances time by one tick. */
    void tick(Collection<NodeId> known, NodeId self) {
        now++;
        emptyAt.values().removeIf(last -> now - last > VALID_TICKS);
        doubtful = known.stream()
                .filter(node -> !node.equals(self) && !emptyAt.containsKey(node))
                .toList();
        if (!doubtful.isEmpty()) {
            doubt();
        }
    }

    /** Returns the known nodes that have data, or do not answer. */
    List<NodeId> doubtful() {
        return doubtful;
    }

    boolean isCertain() {
        return now - doubtedAt >= listeningTicks;
    }
}
