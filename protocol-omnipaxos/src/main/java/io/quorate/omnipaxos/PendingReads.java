package io.quorate.omnipaxos;

import io.quorate.api.NodeId;
import io.quorate.omnipaxos.PaxosMessage.Confirm;
import io.quorate.spi.Ballot;
import io.quorate.spi.ReadPermit;
import io.quorate.spi.support.ReadyBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Linearizable reads at a leader. Decisions of this ballot and of lower ballots are in this log, at or below the index
 * of a read that arrives later. Only a leader with a higher ballot can have decided more. In that case, every set that
 * intersects all prepare quorums has a member with a higher promise. So the leader asks such a set after the read has
 * arrived.
 *
 * <p>Reads that arrive while a question is open share the next one.
 */
final class PendingReads {
    private final Ballot ballot;
    private final Voters voters;
    private final ReadyBuilder out;
    private final OmniPaxosSettings settings;

    private List<ReadPermit> waiting = new ArrayList<>();
    private List<ReadPermit> asked = new ArrayList<>();
    private long number;
    private final TreeSet<NodeId> confirmed = new TreeSet<>();
    private int ticks;

    PendingReads(Ballot ballot, Voters voters, ReadyBuilder out, OmniPaxosSettings settings) {
        this.ballot = ballot;
        this.voters = voters;
        this.out = out;
        this.settings = settings;
    }

    boolean isEmpty() {
        return waiting.isEmpty() && asked.isEmpty();
    }

    boolean full() {
        return waiting.size() + asked.size() >= settings.maxPendingReads();
    }

    void add(long request, long index) {
        waiting.add(new ReadPermit(request, index));
    }

    void confirmed(NodeId from, long answered) {
        if (answered == number) {
            confirmed.add(from);
            grant();
        }
    }

    private void grant() {
        if (voters.confirm().reached(confirmed::contains)) {
            asked.forEach(out::answer);
            asked.clear();
        }
    }

    void tick() {
        if (!asked.isEmpty() && ++ticks >= settings.retransmitTicks()) {
            ask();
        }
    }

    /** Asks one question for all waiting reads, if no question is open. */
    void drain() {
        if (asked.isEmpty() && !waiting.isEmpty()) {
            asked = waiting;
            waiting = new ArrayList<>();
            number++;
            confirmed.clear();
            confirmed.add(voters.self());
            ask();
            grant();
        }
    }

    private void ask() {
        ticks = 0;
        for (NodeId peer : voters.peers()) {
            if (!confirmed.contains(peer)) {
                ask(peer);
            }
        }
    }

    void ask(NodeId peer) {
        out.send(peer, new Confirm(ballot, number));
    }

    /** Refuses all reads, because this node no longer leads. The next leader can answer them. */
    void refuse() {
        asked.forEach(read -> out.answer(ReadPermit.refused(read.request())));
        waiting.forEach(read -> out.answer(ReadPermit.refused(read.request())));
        asked.clear();
        waiting.clear();
    }
}
