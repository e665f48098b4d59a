package io.quorate.ble;

import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.spi.Ballot;
import io.quorate.spi.ElectionSetup;
import io.quorate.spi.LeaderElection;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.support.Ballots;
import io.quorate.spi.support.ElectionOutbox;
import io.quorate.spi.support.Randomness;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Ballot leader election in its newest form. A node bids only when it is unhappy and hears no happy node. A leader with
 * a quorum therefore stays, even if other links are broken.
 *
 * <p>Each node divides time into rounds of length T, with its own starting point. In a round it asks all other nodes,
 * and they reply at once. At the end of the round it judges only the replies of that round.
 *
 * <p>Invariant: only each peer's last reply in a round counts.
 */
public final class BallotLeaderElection implements LeaderElection {
    /** A leader bids again for a stuck follower after it has seen one in this many consecutive rounds. */
    private static final int STUCK_ROUNDS = 3;
    /** The rounds for which a node leaves the bid to a higher priority, whose own round ends in the first. That node may lack a quorum. */
    private static final int MAX_YIELDED_ROUNDS = 2;
    /** The first round number is random and below 2 to this power, so that enough numbers follow it. */
    private static final int ROUND_BITS = 32;
    /** The maximum number of requests to a silent peer in one round. */
    private static final int REQUESTS_PER_ROUND = 4;

    private final Quorums quorums;
    private final int peers;
    private final int roundTicks;
    private final int priority;

    private final Ballots ballots;
    private final ElectionOutbox outbox;
    /** True if this node led with a quorum, or heard a happy leader directly, at the end of the last round. */
    private boolean happy;
    /**
     * True if this node heard a prepare quorum and an accept quorum in the last round, including itself. Only then may it
     * bid, because a leader that cannot decide prevents others from leading.
     */
    private boolean connected;

    private boolean accepting;

    /** Begins at a random number, so that replies to an earlier process of this node match no round. */
    private long round;

    private boolean asked;
    private int ticksLeft;
    private int stuckRounds;
    private int yieldedRounds;
    private final Map<NodeId, HeartbeatReply> replies = new TreeMap<>();
    /** The round of each peer's last request. */
    private final Map<NodeId, Long> peerRounds = new TreeMap<>();

    BallotLeaderElection(ElectionSetup setup, BleSettings settings) {
        quorums = setup.configuration().quorums();
        peers = setup.configuration().voterIds().size() - 1;
        // A single node has no peers to wait for.
        roundTicks = peers == 0 ? 1 : settings.heartbeatTicks();
        outbox = new ElectionOutbox(setup);
        priority = settings.priority();
        ballots = new Ballots(setup, priority);
        // A restarted node has heard no leader yet. If it claimed to be happy, a node that fails soon after each start
        // would keep the others from bidding.
        happy = ballots.leads();
        Randomness random = Randomness.of(setup.seed(), "ble");
        round = random.below(1L << ROUND_BITS);
        ticksLeft = (int) random.between(1, roundTicks);
    }

    @Override
    public void observe(Ballot promise, boolean nowAccepting) {
        ballots.promised(promise);
        accepting = nowAccepting;
    }

    @Override
    public void tick() {
        if (--ticksLeft > 0) {
            repeatRequest();
            return;
        }
        if (asked) {
            judge();
        }
        ask();
    }

    private void ask() {
        asked = true;
        ticksLeft = roundTicks;
        round++;
        replies.clear();
        outbox.sendToAll(new HeartbeatRequest(round));
    }

    /** Asks the silent peers again, so that a lost message is not taken for a failed node. */
    private void repeatRequest() {
        if (asked && (roundTicks - ticksLeft) % repeatTicks() == 0) {
            outbox.sendToAllExcept(replies.keySet(), new HeartbeatRequest(round));
        }
    }

    private int repeatTicks() {
        return (roundTicks + REQUESTS_PER_ROUND - 1) / REQUESTS_PER_ROUND;
    }

    @Override
    public int idleTicks() {
        if (peers == 0 && happy && accepting) {
            return Integer.MAX_VALUE;
        }
        int untilRepeat = repeatTicks() - (roundTicks - ticksLeft) % repeatTicks();
        return (replies.size() < peers ? Math.min(ticksLeft, untilRepeat) : ticksLeft) - 1;
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (message instanceof HeartbeatRequest request) {
            peerRounds.put(from, request.round());
            reply(from, request.round());
        } else if (message instanceof HeartbeatReply reply
                && reply.round() == round
                && ballots.plausible(reply.ballot(), reply.leader())) {
            replies.put(from, reply);
        }
    }

    private void reply(NodeId peer, long peerRound) {
        outbox.send(peer, new HeartbeatReply(peerRound, ballots.own(), ballots.leader(), happy));
    }

    /** Ends a round. The order of the steps matters. */
    private void judge() {
        replies.values().forEach(reply -> ballots.hear(reply.ballot(), reply.leader()));
        connected = replies.size() + 1 >= Math.max(quorums.prepare(), quorums.accept());
        happy = ballots.leads() ? leadsWell() : hearsHappyLeader();
        stuckRounds = ballots.leads() && followerIsStuck() ? stuckRounds + 1 : 0;
        boolean yields = yieldsRound();
        if (connected && (hopeless() || stuckRounds >= STUCK_ROUNDS) && !yields) {
            bid();
        }
        happy |= ballots.elect();
    }

    /** Leaves a few rounds to a higher priority. A round without a quorum neither counts nor restarts the wait. */
    private boolean yieldsRound() {
        boolean defers = connected && hopeless() && hearsPreferredNode();
        yieldedRounds = hopeless() ? yieldedRounds + (defers ? 1 : 0) : 0;
        return defers && yieldedRounds <= MAX_YIELDED_ROUNDS;
    }

    /**
     * Tells if this leader should stay: enough other nodes can still follow it, or a leader with a higher ballot is
     * happy.
     */
    private boolean leadsWell() {
        long followers = 1
                + replies.values().stream()
                        .filter(reply -> reply.leader().compareTo(ballots.own()) <= 0)
                        .count();
        return followers >= (accepting ? quorums.accept() : quorums.prepare())
                || hears(true, reply -> reply.leader().compareTo(ballots.own()) > 0);
    }

    private boolean hearsHappyLeader() {
        return hears(true, reply -> reply.ballot().equals(ballots.leader()));
    }

    /**
     * Tells if a follower needs a higher ballot. It promised a ballot of a failed node, so it rejects this leader. It
     * cannot bid itself, because it hears a happy node.
     */
    private boolean followerIsStuck() {
        return hears(false, reply -> reply.leader().compareTo(ballots.own()) > 0)
                && !hears(true, reply -> reply.leader().compareTo(ballots.own()) > 0);
    }

    private boolean hears(boolean ofHappy, Predicate<HeartbeatReply> what) {
        return replies.values().stream().anyMatch(reply -> reply.happy() == ofHappy && what.test(reply));
    }

    /**
     * True if this node is unhappy and hears no happy node. A single happy node proves that there is a quorum
     * elsewhere.
     */
    private boolean hopeless() {
        return !happy && !hears(true, reply -> true);
    }

    /** True if a node with a higher priority should bid first. The leader that has just lost its quorum does not count. */
    private boolean hearsPreferredNode() {
        return hears(
                false,
                reply -> reply.ballot().priority() > priority
                        && !ballots.leader().equals(reply.ballot()));
    }

    /**
     * Bids above all known ballots. A node that promised a higher ballot would reject a lower bid, which would waste a
     * round. Then replies to all peers again, because they would otherwise judge the replies from before the bid, and
     * outbid it.
     */
    private void bid() {
        ballots.bid();
        happy = true;
        stuckRounds = 0;
        peerRounds.forEach(this::reply);
    }

    @Override
    public void takeOver() {
        if (connected) {
            ballots.elect();
            bid();
        }
    }

    @Override
    public Ballot leader() {
        return ballots.elected();
    }

    @Override
    public List<Outgoing> drain() {
        return outbox.drain();
    }
}
