package io.quorate.raft;

import io.quorate.api.NodeId;
import io.quorate.testsupport.model.Fingerprint;
import io.quorate.testsupport.model.ModelLog;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of {@link RaftModel} that says which nodes know of a decision. Reads depend on it.
 *
 * @param applied the longest log that any node has decided
 * @param leaders the index that the leader of each term has decided
 * @param held the highest index of a Held, by term and receiver
 * @param read the read that is under way; reads do not influence each other, so one is enough
 */
record RaftKnowledge(
        ModelLog applied, SortedMap<Long, Long> leaders, SortedMap<Long, Map<NodeId, Long>> held, Optional<Read> read) {
    static final RaftKnowledge NONE =
            new RaftKnowledge(ModelLog.EMPTY, new TreeMap<>(), new TreeMap<>(), Optional.empty());

    /**
     * The request of a follower. Any leader may receive it at any later time.
     *
     * @param needed the highest index that any node had decided when the read began
     * @param isStale true if a leader has granted a lower index
     */
    record Read(NodeId follower, long term, long needed, boolean isStale) {}

    RaftKnowledge decided(ModelLog log) {
        return applied.startsWith(log) ? this : new RaftKnowledge(log, leaders, held, read);
    }

    RaftKnowledge decidedByLeader(long term, ModelLog log) {
        return log.last() <= leaderIndex(term)
                ? this
                : new RaftKnowledge(applied, RaftModel.with(leaders, term, log.last()), held, read).decided(log);
    }

    RaftKnowledge told(long term, NodeId follower, long index) {
        Map<NodeId, Long> all = new TreeMap<>(held.getOrDefault(term, Map.of()));
        all.merge(follower, index, Math::max);
        return new RaftKnowledge(applied, leaders, RaftModel.with(held, term, all), read);
    }

    RaftKnowledge asked(NodeId follower, long term) {
        return with(new Read(follower, term, applied.last(), false));
    }

    RaftKnowledge granted(long index) {
        Read open = read.orElseThrow();
        return with(new Read(open.follower, open.term, open.needed, index < open.needed));
    }

    private RaftKnowledge with(Read next) {
        return new RaftKnowledge(applied, leaders, held, Optional.of(next));
    }

    long leaderIndex(long term) {
        return leaders.getOrDefault(term, 0L);
    }

    long heldFor(long term, NodeId follower) {
        return held.getOrDefault(term, Map.of()).getOrDefault(follower, 0L);
    }

    long highestHeld(long term) {
        return held.getOrDefault(term, Map.of()).values().stream().reduce(0L, Math::max);
    }

    /** Returns the violated invariant, if there is one. */
    Optional<String> violation(ModelLog decided) {
        return decided.startsWith(applied)
                ? read.filter(Read::isStale).map(stale -> "a read misses the decided entry " + stale.needed)
                : Optional.of("a node has applied " + applied + ", but decided is " + decided);
    }

    void write(Fingerprint out) {
        out.add(applied).add(leaders.size());
        leaders.forEach((term, index) -> out.add(term).add(index));
        held.forEach((term, all) ->
                all.forEach((node, index) -> out.add(term).add(node.hashCode()).add(index)));
        read.ifPresent(one ->
                out.add(one.follower.hashCode()).add(one.term).add(one.needed).add(one.isStale ? 1 : 0));
    }
}
