package io.quorate.internal.catchup;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.wire.RuntimeMessage.FetchRequest;
import io.quorate.internal.wire.RuntimeMessage.FetchResponse;
import io.quorate.spi.Ballot;
import io.quorate.spi.Channel;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Mark;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.Ready;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import io.quorate.spi.Status;
import io.quorate.spi.support.ReplicaLog;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Fetches decided entries from other nodes, in order. Runs instead of a protocol core in a member without a vote, and
 * in a voter that lacks entries before the next epoch. Under Raft, a core replaces it when it has caught up. It is
 * deterministic and implements {@link Protocol}. So the runtime writes, applies and compacts its log like that of any
 * other protocol.
 *
 * <p>Invariant: all entries in its log are decided. The log ends at the stop-sign of the goal, or without a goal at the
 * first stop-sign.
 */
public final class LearnerCore implements Protocol {
    /** A learner keeps up if it fetches the known entries within this time. */
    private static final int KEEPING_UP_TICKS = Ticks.ofMillis(1_000);

    /**
     * The wait for the report of a voter, because another learner may have only the first entries. It has an end: a node that is a
     * learner in this log may already be a candidate that needs this node's vote.
     */
    private static final int VOTER_TICKS = Ticks.ofMillis(3_000);

    private final ReplicaLog log;
    private final EntryFetcher fetcher;
    private final List<Outgoing> send = new ArrayList<>();
    private Optional<Epoch> goal;
    /** The index of the first stop-sign: the end of the log if there is no goal. */
    private long sign;

    private Optional<NodeId> leader = Optional.empty();
    private long round;
    private boolean active = true;

    private long ticks;
    /** The last known entry at the beginning of this period, which ends when the log has that entry, or after {@link #KEEPING_UP_TICKS}. */
    private long knownBefore;
    /** True if the log has reached that entry in the last period. */
    private boolean keepsUp;
    /** Counts down from {@link #VOTER_TICKS}; 0 once a voter has reported. */
    private int ticksForVoter = VOTER_TICKS;

    /**
     * Creates a learner.
     *
     * @param setup as for other protocols; all entries in its log are decided
     * @param goal the epoch to reach; empty to follow the current epoch
     * @param donors the nodes to ask
     * @param bounds the limits on requests and on waiting bytes
     */
    public LearnerCore(ProtocolSetup setup, Optional<Epoch> goal, Donors donors, TransferSettings bounds) {
        this.log = new ReplicaLog(setup);
        this.goal = goal;
        this.fetcher = new EntryFetcher(donors, bounds);
        this.sign = setup.changes().entrySet().stream()
                .filter(change ->
                        change.getValue().epoch() > setup.configuration().epoch())
                .map(change -> change.getKey())
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Sets the goal, because a later epoch has begun.
     *
     * @param later the new goal
     */
    public void aim(Epoch later) {
        goal = Optional.of(later);
    }

    /**
     * Sets the nodes that may be asked.
     *
     * @param others all nodes that may have the log; empty if this node is not a member
     */
    public void others(Collection<NodeId> others) {
        active = !others.isEmpty();
        fetcher.sources(others);
    }

    /**
     * Records the progress of another node.
     *
     * @param from the node
     * @param held the last decided entry on its disk
     */
    public void heard(NodeId from, long held) {
        fetcher.heard(from, held);
        noteVoter(from);
    }

    private void noteVoter(NodeId from) {
        if (ticksForVoter > 0 && newest().isVoter(from)) {
            ticksForVoter = 0;
        }
    }

    /** Returns the last entry that another node is known to have; 0 during the wait for a voter. */
    private long known() {
        return ticksForVoter == 0 ? fetcher.known() : 0;
    }

    /** Returns the last index to fetch. */
    private long end() {
        return goal.map(Epoch::stopSignIndex).orElse(sign);
    }

    /**
     * True if a voting protocol can continue from here, as soon as the log is on disk: it has all entries that any node
     * is known to have, or had a second ago. On a long link under load, each answer tells of further entries.
     *
     * @return false during the wait for a voter, on the way to a goal, and at a stop-sign
     */
    public boolean hasCaughtUp() {
        boolean open = goal.isEmpty() && sign == Long.MAX_VALUE && active;
        long known = known();
        return open && known > 0 && (log.last() >= known || keepsUp) && !log.dirty();
    }

    /**
     * Returns the beginning of the log.
     *
     * @return the last entry that is only in a snapshot
     */
    public Mark base() {
        return log.base();
    }

    /**
     * Returns the entries of the log.
     *
     * @return the entries after {@link #base}, without bytes; all decided
     */
    public EntryRange entries() {
        return log.range(log.base().index() + 1, log.last());
    }

    @Override
    public void tick() {
        fetcher.tick();
        ticksForVoter = Math.max(0, ticksForVoter - 1);
        if (++ticks == KEEPING_UP_TICKS || log.last() >= knownBefore) {
            ticks = 0;
            keepsUp = knownBefore > 0 && log.last() >= knownBefore;
            knownBefore = known();
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (message instanceof FetchResponse response) {
            follow(response);
            fetcher.came(from, response);
            take();
            noteVoter(from);
        }
    }

    private void take() {
        fetcher.inOrder(log.last()).forEach(this::append);
    }

    /** Updates the leader. Ignores nodes that know no leader, or only an earlier one. */
    private void follow(FetchResponse response) {
        if (response.leader().isPresent() && response.round() >= round) {
            leader = response.leader();
            round = response.round();
        }
    }

    private void append(EntryRange range) {
        EntryRange fresh = range.from(log.last() + 1);
        if (goal.isEmpty()) {
            sign = Math.min(sign, stopSign(fresh));
            fresh = fresh.upTo(sign);
        }
        log.append(fresh);
    }

    private static long stopSign(EntryRange range) {
        long index = range.first();
        for (EntryRange.Run run : range.runs()) {
            if (run.kind() == EntryKind.STOP_SIGN) {
                return index;
            }
            index += run.count();
        }
        return Long.MAX_VALUE;
    }

    @Override
    public void connected(NodeId peer) {
        fetcher.lost(peer);
    }

    @Override
    public void persisted(long batch) {
        log.persisted(batch);
    }

    @Override
    public Mark mark(long index) {
        return new Mark(index, log.round(index));
    }

    @Override
    public void compacted(long index) {
        log.compact(index);
    }

    /** Refuses a snapshot of an epoch that is not known here yet. It is offered again later. */
    @Override
    public boolean continueFrom(Mark mark, Configuration configuration) {
        long known = goal.map(Epoch::number).orElse(log.configuration().epoch());
        boolean beyond = goal.isEmpty() && mark.index() > sign;
        if (mark.index() <= log.last() || beyond || configuration.epoch() > known) {
            return false;
        }
        log.beginAfter(mark, configuration);
        take();
        return true;
    }

    @Override
    public Ready ready() {
        if (active) {
            fetcher.ask(
                    log.last() + 1,
                    end(),
                    log.bytes(log.durable() + 1, log.last()),
                    (to, request) -> send.add(new Outgoing(to, Channel.RUNTIME, withRoundBefore(request))));
        }
        var writes = log.take();
        Ready ready = new Ready(log.newestBatch(), writes, send, List.of(), List.of(), List.of());
        send.clear();
        return ready;
    }

    /** Adds the end of this log, so that a node with another history does not continue it. */
    private FetchRequest withRoundBefore(FetchRequest request) {
        return request.first() == log.last() + 1
                ? new FetchRequest(request.first(), request.last(), log.round(log.last()))
                : request;
    }

    @Override
    public Status status() {
        return new Status(
                Role.LEARNER,
                leader,
                leader.map(node -> Ballot.of(round, 0, node)).orElse(Ballot.BOTTOM),
                Ballot.BOTTOM,
                newest(),
                log.last(),
                log.durable(),
                log.last());
    }

    /** Returns the newest known configuration. The one of the goal may be newer than the log. */
    private Configuration newest() {
        Configuration own = log.acting(log.last());
        return goal.map(Epoch::configuration)
                .filter(told -> told.epoch() > own.epoch() || (told.epoch() == own.epoch() && told.id() > own.id()))
                .orElse(own);
    }

    /**
     * Describes the progress, for people.
     *
     * @return a sentence without its subject; empty if nothing is missing
     */
    public String progress() {
        if (goal.isEmpty()) {
            return active ? "" : "is no longer a member";
        }
        return "learns the entries before epoch " + goal.get().number() + ": has index " + log.last() + " of "
                + goal.get().stopSignIndex();
    }
}
