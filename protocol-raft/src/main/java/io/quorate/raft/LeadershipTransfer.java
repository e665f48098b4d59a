package io.quorate.raft;

import io.quorate.api.NodeId;

/**
 * The transfer of leadership to another voter. Until it succeeds or fails, the leader takes no proposals, so that the
 * successor can catch up.
 */
final class LeadershipTransfer {
    private final NodeId to;
    private final long deadline;
    private long tellAt;

    LeadershipTransfer(NodeId to, long now, int timeout) {
        this.to = to;
        this.deadline = now + timeout;
        this.tellAt = now;
    }

    NodeId to() {
        return to;
    }

    /** True if the transfer took too long. Then the leader takes proposals again. */
    boolean failed(long now) {
        return now >= deadline;
    }

    /** True if the leader must ask the successor to campaign. The request is repeated, because it may be lost. */
    boolean due(long now) {
        return now >= tellAt;
    }

    void told(long again) {
        tellAt = again;
    }
}
