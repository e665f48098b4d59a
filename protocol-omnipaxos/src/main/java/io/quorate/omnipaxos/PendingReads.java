package io.quorate.omnipaxos;

import io.quorate.api.NodeId;
import io.quorate.omnipaxos.PaxosMessage.Confirm;
import io.quorate.spi.Ballot;
import io.quorate.spi.ReadPermit;
import io.quorate.spi.support.ReadyBuilder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/**
 * Linearizable reads at a leader. Decisions of this ballot and of lower ballots are in this log, at or below the index
 * of a read that arrives later. Only a leader with a higher ballot can have decided more. In that case, every set that
 * intersects all prepare quorums has a member with a higher promise. So the leader asks such a set after the read has
 * arrived.
 *
 * <p>Reads that arrive while a question is open share the next one. Over a distance, questions overlap instead, and an answer also confirms all earlier ones.
 */
final class PendingReads {
    private final Ballot ballot;
    private final Voters voters;
    private final ReadyBuilder out;
    private final OmniPaxosSettings settings;

    /** A read, the tick of its arrival, and the number of the first question that is asked after it. */
    private record Read(ReadPermit permit, long since, long question) {}

    private final Deque<Read> reads = new ArrayDeque<>();

    /** The newest question that each voter has answered. */
    private final Map<NodeId, Long> answered = new TreeMap<>();

    private long number;
    private long now;
    private int ticks;

    PendingReads(Ballot ballot, Voters voters, ReadyBuilder out, OmniPaxosSettings settings) {
        this.ballot = ballot;
        this.voters = voters;
        this.out = out;
        this.settings = settings;
    }

    boolean isEmpty() {
        return reads.isEmpty();
    }

    boolean full() {
        return reads.size() >= settings.maxPendingReads();
    }

    void add(long request, long index) {
        reads.add(new Read(new ReadPermit(request, index), now, number + 1));
    }

    void confirmed(NodeId from, long question) {
        if (question <= number) {
            answered.merge(from, question, Math::max);
            grant();
        }
    }

    private boolean hasAnswered(NodeId voter, long question) {
        return answered.getOrDefault(voter, 0L) >= question;
    }

    private void grant() {
        while (!reads.isEmpty() && voters.confirm().reached(voter -> hasAnswered(voter, reads.peek().question))) {
            out.answer(reads.remove().permit);
        }
    }

    void tick() {
        now++;
        if (!reads.isEmpty() && ++ticks >= settings.retransmitTicks()) {
            ask();
        }
    }

    /** Asks one question for all reads that have arrived since the last one, unless an answer is probably near. */
    void drain() {
        boolean isWanted = !reads.isEmpty() && reads.peekLast().question > number;
        if (isWanted && (reads.peek().question > number || now - reads.peek().since > 1)) {
            answered.put(voters.self(), ++number);
            ask();
            grant();
        }
    }

    private void ask() {
        ticks = 0;
        for (NodeId peer : voters.peers()) {
            if (!hasAnswered(peer, number)) {
                ask(peer);
            }
        }
    }

    void ask(NodeId peer) {
        out.send(peer, new Confirm(ballot, number));
    }

    /** Refuses all reads, because this node no longer leads. The next leader can answer them. */
    void refuse() {
        reads.forEach(read -> out.answer(ReadPermit.refused(read.permit.request())));
        reads.clear();
    }
}
