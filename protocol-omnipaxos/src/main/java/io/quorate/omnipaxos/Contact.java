package io.quorate.omnipaxos;

import io.quorate.api.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells if an accept quorum still follows a leader. A follower counts while it has answered in the leader's ballot
 * within {@value #TIMEOUT_INTERVALS} retransmit intervals. The leader asks a follower that has been quiet for a while.
 */
final class Contact {
    private static final int TIMEOUT_INTERVALS = 5;
    private static final int QUIET = 2;

    private final Voters voters;
    private final int interval;
    private final Map<NodeId, Long> heard = new TreeMap<>();
    private long now;
    /** Kept up to date, because each turn reads it several times. */
    private boolean hasQuorum = true;

    Contact(Voters voters, OmniPaxosSettings settings) {
        this.voters = voters;
        this.interval = settings.retransmitTicks();
        voters.peers().forEach(this::heard);
    }

    void heard(NodeId peer) {
        heard.put(peer, now);
        hasQuorum = hasQuorum || isQuorumHeard();
    }

    void tick() {
        now++;
        hasQuorum = isQuorumHeard();
    }

    /** True once in each retransmit interval in which the peer is quiet. */
    boolean mustAsk(NodeId peer) {
        long quiet = now - heard.get(peer);
        return quiet >= (long) QUIET * interval && quiet % interval == 0;
    }

    /** Returns the number of ticks before the next one in which a peer must be asked, or stops to count. */
    int idleTicks(NodeId peer) {
        long quiet = now - heard.get(peer);
        return (int) Math.max((long) QUIET * interval - quiet, interval - quiet % interval) - 1;
    }

    boolean hasQuorum() {
        return hasQuorum;
    }

    private boolean isQuorumHeard() {
        return voters.accept()
                .reached(voter ->
                        voter.equals(voters.self()) || now - heard.get(voter) < (long) TIMEOUT_INTERVALS * interval);
    }
}
