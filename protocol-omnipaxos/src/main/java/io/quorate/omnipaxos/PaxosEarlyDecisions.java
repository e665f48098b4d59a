package io.quorate.omnipaxos;

import io.quorate.api.NodeId;
import io.quorate.spi.support.ReadyBuilder;
import io.quorate.spi.support.ReplicaLog;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lets a follower decide entries itself, if it and the leader are an accept quorum. The leader tells it which entries it has accepted
 * durably ({@link Held}), and the follower counts its own. Accepted and Decide go on as before, so a lost message only costs time.
 * This is not in the paper; {@code docs/internals/omnipaxos.md} has the argument.
 */
final class PaxosEarlyDecisions {
    private final Voters voters;
    private final Acceptor acceptor;
    private final ReadyBuilder out;

    /** The last index for which each follower waits. */
    private final Map<NodeId, Long> awaited = new TreeMap<>();

    private final Map<NodeId, Long> told = new TreeMap<>();
    private long highest;

    PaxosEarlyDecisions(Voters voters, Acceptor acceptor, ReadyBuilder out) {
        this.voters = voters;
        this.acceptor = acceptor;
        this.out = out;
    }

    /** Returns the highest index that a follower may have decided itself in this ballot. Reads must see it. */
    long highest() {
        return highest;
    }

    /** Notes that a follower waits for the entries up to an index. */
    void await(NodeId follower, long index) {
        awaited.merge(follower, index, Math::max);
    }

    /**
     * Tells a follower of the awaited entries that the leader has accepted.
     *
     * @param follower a voter that has acknowledged this ballot, so that its accepted round is durable
     * @param ownMatch the index up to which the leader counts itself
     */
    void tell(NodeId follower, long ownMatch) {
        long index = Math.min(awaited.getOrDefault(follower, 0L), ownMatch);
        boolean isNews = index > acceptor.learned() && index > told.getOrDefault(follower, 0L);
        if (isNews && isSettled() && voters.accept().reached(voters.selfAnd(follower))) {
            told.put(follower, index);
            highest = Math.max(highest, index);
            out.send(follower, new Held(acceptor.promise(), index));
        }
    }

    /** The leader drives a change of the members, so it must be the first to know that one is decided. */
    private boolean isSettled() {
        ReplicaLog log = acceptor.log();
        return log.configured() <= acceptor.decided() && !log.sealed();
    }

    /**
     * Decides, on a follower, the entries that both disks hold. By invariant P, the logs agree.
     *
     * @param held the highest index of a {@link Held} in the promised ballot
     */
    static void complete(Acceptor follower, long held) {
        follower.decide(Math.min(held, follower.log().durable()));
    }
}
