package io.quorate.raft;

import io.quorate.api.NodeId;
import io.quorate.raft.RaftMessage.Held;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lets a follower decide entries itself, if it and the leader are a quorum. The leader tells it which entries are on the leader's disk
 * ({@link Held}), and the follower counts its own. Acknowledgements and decisions go on as before, so a lost message only costs time.
 * This is not in the paper; {@code docs/internals/raft.md} has the argument.
 */
final class RaftEarlyDecisions {
    private final Server server;

    /** The last index for which each follower waits. */
    private final Map<NodeId, Long> awaited = new TreeMap<>();

    private final Map<NodeId, Long> told = new TreeMap<>();
    private long highest;

    RaftEarlyDecisions(Server server) {
        this.server = server;
    }

    /** Returns the highest index that any node may have decided in this term. Reads must see it. */
    long readIndex() {
        return Math.max(server.decided(), highest);
    }

    /** Notes that a follower waits for the entries up to an index. */
    void await(NodeId follower, long index) {
        awaited.merge(follower, index, Math::max);
    }

    /** Tells a follower of the awaited entries that have reached the leader's disk. */
    void tell(NodeId follower) {
        long index = Math.min(awaited.getOrDefault(follower, 0L), server.log.durable());
        boolean isNews = index > server.decided() && index > told.getOrDefault(follower, 0L);
        if (isNews && !server.configuring() && !server.log.sealed() && server.isQuorumWith(follower)) {
            told.put(follower, index);
            highest = Math.max(highest, index);
            server.out.send(follower, new Held(server.term(), index));
        }
    }

    /**
     * Decides, on a follower, the entries that both disks hold. Only an entry of this term counts (figure 8 of the paper), which also
     * shows that the logs agree. Messages go to names, so the receiver may be another directory than the voter. A Held says
     * nothing about the quorum of a configuration that came after it.
     *
     * @param held the highest index of a {@link Held} in this term
     */
    static void complete(Server follower, long held) {
        long index = Math.min(held, follower.log.durable());
        if (index > follower.decided()
                && follower.log.round(index) == follower.term()
                && !follower.configuring()
                && follower.membership().voter()) {
            follower.decide(index);
        }
    }
}
