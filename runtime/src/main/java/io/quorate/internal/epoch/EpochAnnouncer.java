package io.quorate.internal.epoch;

import io.quorate.api.NodeId;
import io.quorate.spi.support.Ticks;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Announces a new epoch to all nodes as soon as this node has opened it. Repeats this periodically until each node has
 * sent a frame of the new epoch. Answers at once when a frame of an earlier epoch arrives. Every frame contains the
 * epoch of its sender. Owned by the loop.
 */
public final class EpochAnnouncer {
    private static final int PERIOD_TICKS = Ticks.ofMillis(500);
    private static final int PAUSE_TICKS = Ticks.ofMillis(50);
    /** Any program can invent node names. */
    private static final int MAX_NODES = 1_000;

    private final Consumer<NodeId> tell;
    private final Map<NodeId, Long> heard = new TreeMap<>();
    private final Map<NodeId, Long> lastTold = new TreeMap<>();
    private long epoch;
    /** True until the epoch is announced for the first time. */
    private boolean isNew;

    private long now;

    /**
     * Creates an announcer. In the first epoch, it sends nothing.
     *
     * @param tell announces the newest epoch to a node
     */
    public EpochAnnouncer(Consumer<NodeId> tell) {
        this.tell = tell;
    }

    /**
     * Notes that an epoch has begun here.
     *
     * @param number the number of the epoch
     */
    public void begun(long number) {
        epoch = Math.max(epoch, number);
        isNew = true;
        lastTold.clear();
    }

    /**
     * Advances time by one tick.
     *
     * @param others the members of the newest epoch and of the previous one
     */
    public void tick(Collection<NodeId> others) {
        now++;
        if (heard.size() > MAX_NODES) {
            heard.keySet().retainAll(others);
            lastTold.keySet().retainAll(others);
        }
        if (epoch == 0 || (!isNew && now % PERIOD_TICKS != 0)) {
            return;
        }
        // Nodes that opened the epoch earlier must hear of it, too. They repeat the messages that this node has
        // ignored.
        others.stream().filter(other -> isNew || !hasOpened(other, epoch)).forEach(this::tell);
        isNew = false;
    }

    /**
     * Notes the epoch in a frame.
     *
     * @param from the sender
     * @param number the epoch of the sender
     * @return true if the sender has just entered the newest epoch; it has ignored all earlier messages of this epoch
     */
    public boolean heard(NodeId from, long number) {
        boolean arrives = !hasOpened(from, epoch) && number >= epoch;
        heard.merge(from, number, Math::max);
        if (number < epoch) {
            tell(from);
        }
        return arrives;
    }

    /**
     * Announces the newest epoch to a node, unless this was done shortly before.
     *
     * @param node the receiver
     */
    public void tell(NodeId node) {
        if (now - lastTold.getOrDefault(node, -(long) PAUSE_TICKS) >= PAUSE_TICKS) {
            lastTold.put(node, now);
            tell.accept(node);
        }
    }

    /**
     * True if all given nodes have opened an epoch.
     *
     * @param nodes the nodes
     * @param number the number of the epoch
     * @return true if all of them have sent a frame of that epoch or a later one
     */
    public boolean haveOpened(Collection<NodeId> nodes, long number) {
        for (NodeId node : nodes) {
            if (!hasOpened(node, number)) {
                return false;
            }
        }
        return true;
    }

    /**
     * True if a node has opened an epoch.
     *
     * @param node the node
     * @param number the number of the epoch
     * @return true if the node has sent a frame of that epoch or a later one
     */
    public boolean hasOpened(NodeId node, long number) {
        return heard.getOrDefault(node, 0L) >= number;
    }
}
