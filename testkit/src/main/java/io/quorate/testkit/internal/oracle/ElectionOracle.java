package io.quorate.testkit.internal.oracle;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.spi.Ballot;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.model.VoterQuorum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Checks elections. A leader needs the promises or votes of a quorum of each set of voters. Its log must contain all
 * entries that were decided in earlier rounds. Only voters count, each with its own incarnation.
 */
final class ElectionOracle {
    /** The observed promises of each directory, in order, by epoch. */
    private final Map<UUID, NavigableMap<Long, NavigableSet<Ballot>>> promises = new TreeMap<>();
    /** The decided indexes, each with the round and epoch in which it was first observed. */
    private final List<Decided> decided = new ArrayList<>();

    private record Decided(long index, long epoch, Ballot round) {}

    /** Forgets all decisions after an index, because the cluster has lost them. */
    void forgetAfter(long index) {
        decided.removeIf(one -> one.index > index);
    }

    /** Notes a promise of a node. */
    void promised(UUID who, long epoch, Ballot promise) {
        promises.computeIfAbsent(who, key -> new TreeMap<>())
                .computeIfAbsent(epoch, key -> new TreeSet<>())
                .add(promise);
    }

    /** Notes that a node in the given round has decided entries up to an index. */
    void decided(long index, long epoch, Ballot round) {
        decided.add(new Decided(index, epoch, round));
    }

    /**
     * Checks that the leader has a quorum in one of the configurations. The configuration may have changed in the
     * turn of the election.
     */
    void elected(NodeId leader, long epoch, Ballot round, Collection<Configuration> acts) {
        Invariant.check(
                acts.stream()
                        .anyMatch(now -> VoterQuorum.passes(
                                now,
                                now.quorums().prepare(),
                                voter -> mayHaveGranted(voter.incarnation(), leader, epoch, round))),
                () -> leader + " leads round " + round + " of epoch " + epoch + " without the promises of a quorum of "
                        + acts);
    }

    /** Checks that the leader's log contains all entries that were decided in earlier rounds. */
    void hasAll(NodeId leader, long epoch, Ballot round, long last) {
        Optional<Decided> missing = decided.stream()
                .filter(one -> one.index > last)
                .filter(one -> one.epoch < epoch || (one.epoch == epoch && one.round.compareTo(round) < 0))
                .findFirst();
        Invariant.check(
                missing.isEmpty(),
                () -> leader + " leads round " + round + " of epoch " + epoch + " with a log up to " + last
                        + ", and before it was decided: " + missing.get());
    }

    /**
     * False if the node never made a promise that high, or if it voted for another node in this term. A node with a
     * higher promise may have made this one before, because promises are only observed at the end of a turn.
     */
    private boolean mayHaveGranted(UUID who, NodeId leader, long epoch, Ballot round) {
        NavigableMap<Long, NavigableSet<Ballot>> seen = promises.getOrDefault(who, new TreeMap<>());
        NavigableSet<Ballot> inEpoch = seen.getOrDefault(epoch, new TreeSet<>());
        Ballot wanted = new Ballot(round.number(), round.priority(), Optional.of(leader));
        boolean votesByTerm = round.owner().isEmpty();
        boolean votedForAnother = votesByTerm
                && inEpoch.stream()
                        .anyMatch(promise -> promise.number() == round.number()
                                && promise.owner().isPresent());
        boolean higher = seen.higherKey(epoch) != null
                || (votesByTerm
                        ? !inEpoch.isEmpty() && inEpoch.last().number() > round.number()
                        : inEpoch.higher(wanted) != null);
        return inEpoch.contains(wanted) || (higher && !votedForAnother);
    }
}
