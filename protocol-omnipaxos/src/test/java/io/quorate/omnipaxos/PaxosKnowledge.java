package io.quorate.omnipaxos;

import io.quorate.api.NodeId;
import io.quorate.spi.Ballot;
import io.quorate.testsupport.model.Fingerprint;
import io.quorate.testsupport.model.ModelLog;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of {@link PaxosModel} that says which nodes know of a decision. Reads depend on it.
 *
 * @param applied the longest log that any node has decided
 * @param leaders the index that the leader of each ballot has decided
 * @param held the highest index of a Held, by ballot and receiver
 * @param read the read that is under way; reads do not influence each other, so one is enough
 */
record PaxosKnowledge(
        ModelLog applied,
        SortedMap<Ballot, Long> leaders,
        SortedMap<Ballot, Map<NodeId, Long>> held,
        Optional<Read> read) {
    static final PaxosKnowledge NONE =
            new PaxosKnowledge(ModelLog.EMPTY, new TreeMap<>(), new TreeMap<>(), Optional.empty());

    /**
     * The request of a follower. Any leader may receive it at any later time.
     *
     * @param needed the highest index that any node had decided when the read began
     * @param isStale true if a leader has granted a lower index
     */
    record Read(NodeId follower, Ballot ballot, long needed, boolean isStale) {}

    PaxosKnowledge decided(ModelLog log) {
        return applied.startsWith(log) ? this : new PaxosKnowledge(log, leaders, held, read);
    }

    PaxosKnowledge decidedByLeader(Ballot ballot, ModelLog log) {
        return log.last() <= leaderIndex(ballot)
                ? this
                : new PaxosKnowledge(applied, PaxosModel.with(leaders, ballot, log.last()), held, read).decided(log);
    }

    PaxosKnowledge told(Ballot ballot, NodeId follower, long index) {
        Map<NodeId, Long> all = new TreeMap<>(held.getOrDefault(ballot, Map.of()));
        all.merge(follower, index, Math::max);
        return new PaxosKnowledge(applied, leaders, PaxosModel.with(held, ballot, all), read);
    }

    PaxosKnowledge asked(NodeId follower, Ballot ballot) {
        return with(new Read(follower, ballot, applied.last(), false));
    }

    PaxosKnowledge granted(long index) {
        Read open = read.orElseThrow();
        return with(new Read(open.follower, open.ballot, open.needed, index < open.needed));
    }

    private PaxosKnowledge with(Read next) {
        return new PaxosKnowledge(applied, leaders, held, Optional.of(next));
    }

    long leaderIndex(Ballot ballot) {
        return leaders.getOrDefault(ballot, 0L);
    }

    long heldFor(Ballot ballot, NodeId follower) {
        return held.getOrDefault(ballot, Map.of()).getOrDefault(follower, 0L);
    }

    long highestHeld(Ballot ballot) {
        return held.getOrDefault(ballot, Map.of()).values().stream().reduce(0L, Math::max);
    }

    /** Returns the violated invariant, if there is one. */
    Optional<String> violation(ModelLog decided) {
        return decided.startsWith(applied)
                ? read.filter(Read::isStale).map(stale -> "a read misses the decided entry " + stale.needed)
                : Optional.of("a node has applied " + applied + ", but decided is " + decided);
    }

    void write(Fingerprint out) {
        out.add(applied).add(leaders.size());
        leaders.forEach((ballot, index) -> out.add(ballot.number()).add(index));
        held.forEach((ballot, all) -> all.forEach(
                (node, index) -> out.add(ballot.number()).add(node.hashCode()).add(index)));
        read.ifPresent(one -> out.add(one.follower.hashCode())
                .add(one.ballot.number())
                .add(one.needed)
                .add(one.isStale ? 1 : 0));
    }
}
