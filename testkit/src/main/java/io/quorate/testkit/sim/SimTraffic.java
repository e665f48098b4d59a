package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.testkit.internal.engine.SimScheduler;
import java.util.Map;
import java.util.TreeMap;

/**
 * The traffic of a simulated network. Each node sends its frames one after the other. The speed is unlimited by
 * default.
 */
public final class SimTraffic {
    private static final long MICROS_PER_SECOND = 1_000_000;

    private final SimScheduler scheduler;
    private final Map<NodeId, Long> bytes = new TreeMap<>();
    /** The time at which each node will have sent its last frame. */
    private final Map<NodeId, Long> free = new TreeMap<>();

    private long frames;
    private long unreachable;
    private long limit = Long.MAX_VALUE;

    SimTraffic(SimScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * Limits the sending speed of every node.
     *
     * @param bytesPerSecond the limit in virtual time
     */
    public void limit(long bytesPerSecond) {
        limit = bytesPerSecond;
    }

    /**
     * Returns the number of times that a frame, a task or a tick has woken an idle thread.
     *
     * @return the sum for all threads of all nodes
     */
    public long wakeUps() {
        return scheduler.wakeUps();
    }

    /**
     * Returns the number of sent frames.
     *
     * @return the number, including lost frames
     */
    public long frames() {
        return frames;
    }

    /**
     * Returns the number of sent bytes.
     *
     * @return the number, including lost frames
     */
    public long bytes() {
        return bytes.values().stream().mapToLong(sent -> sent).sum();
    }

    /**
     * Returns the number of bytes that a node has sent.
     *
     * @param node the name of the node
     * @return the number, including lost frames
     */
    public long bytes(String node) {
        return bytes.getOrDefault(NodeId.of(node), 0L);
    }

    /**
     * Returns the number of frames that were sent without a connection.
     *
     * @return the number of frames that were lost for this reason
     */
    public long unreachable() {
        return unreachable;
    }

    void sentToNobody() {
        unreachable++;
    }

    void sent(NodeId from, int size) {
        frames++;
        bytes.merge(from, (long) size, Long::sum);
    }

    /** Returns the time at which a frame has left its node, if it is sent now. */
    long leaves(NodeId from, int size) {
        if (limit == Long.MAX_VALUE) {
            return scheduler.now();
        }
        long begins = Math.max(scheduler.now(), free.getOrDefault(from, 0L));
        long leaves = begins + size * MICROS_PER_SECOND / limit;
        free.put(from, leaves);
        return leaves;
    }
}
