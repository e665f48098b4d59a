package io.quorate.internal.verdict;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.apply.Feeder;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.log.LoggedVerdicts;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.request.Proposals;
import io.quorate.internal.state.Thrown;
import io.quorate.internal.wire.RuntimeMessage.OfVerdict;
import io.quorate.internal.wire.RuntimeMessage.Standing;
import io.quorate.internal.wire.RuntimeMessage.Stopped;
import io.quorate.internal.wire.RuntimeMessage.Threw;
import io.quorate.internal.wire.RuntimeMessage.Waived;
import io.quorate.spi.Origin;
import io.quorate.spi.Status;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Reports the entries that throw on this replica, and keeps the applier before those that await a verdict. While this replica
 * leads, it appends the verdicts. Owned by the loop.
 */
public final class VerdictExchange {
    private static final GuardedLogger LOG = new GuardedLogger(VerdictExchange.class);
    private static final int REPEAT_TICKS = Ticks.ofMillis(100);

    /** A replica that has applied so much less than another one would delay each verdict with its commands. */
    private static final long FAR_BEHIND = 100_000;

    private final Origin self;
    private final LoggedVerdicts log;
    private final Feeder feeder;
    private final PeerReports peers;
    private final Proposals proposals;
    private final Executor loop;
    private final Jury jury = new Jury();
    private final LookAhead lookAhead = new LookAhead();

    /** The entry at which this replica waits, and since when. */
    private Optional<Thrown> waiting = Optional.empty();

    private long since;
    private List<Waived> waivers = List.of();
    private boolean isStopped;
    private boolean isAlone;

    /** True if the leader has a reason to look for verdicts at the end of the turn. */
    private boolean hasNews;

    private long now;

    public VerdictExchange(
            Origin self, LoggedVerdicts log, Feeder feeder, PeerReports peers, Proposals proposals, Executor loop) {
        this.self = self;
        this.log = log;
        this.feeder = feeder;
        this.peers = peers;
        this.proposals = proposals;
        this.loop = loop;
    }

    /** False if no entry can fail alone. Then all methods do nothing. */
    public boolean areNeeded() {
        return log.isNeeded();
    }

    /** Handles an entry that has thrown on this replica. */
    public void threw(Thrown thrown, EpochRun epoch) {
        LOG.warn(
                "{}: {} has thrown at index {}, and is undone",
                self.node(),
                thrown.values(),
                thrown.index(),
                thrown.getCause());
        waiting = Optional.of(thrown);
        since = now;
        report(epoch);
    }

    /** Tells the others that this replica gives no more results. All its commands must have ended. */
    public void stopped(EpochRun epoch) {
        isStopped = areNeeded();
        report(epoch);
    }

    private void report(EpochRun epoch) {
        Optional<OfVerdict> own = isStopped
                ? Optional.of(new Stopped(proposals.open().lastAnswered()))
                : waiting.map(thrown -> new Threw(thrown.index()));
        own.ifPresent(message -> {
            tellAll(message, epoch);
            waivers.stream()
                    .filter(waiver -> waiver.upTo() > feeder.applied())
                    .forEach(waiver -> tellAll(waiver, epoch));
        });
    }

    private void tellAll(OfVerdict message, EpochRun epoch) {
        heard(self, message);
        epoch.tellOthersSinceFormatTwo(message);
    }

    /** Handles the report of any node of the cluster. A removed one may still be the origin of a command. */
    public void heard(Origin from, OfVerdict message) {
        jury.heard(from, message);
        hasNews = true;
    }

    /** Advances time by one tick. */
    public void tick(EpochRun epoch) {
        if (!areNeeded()) {
            return;
        }
        jury.tick();
        if (++now % REPEAT_TICKS == 0) {
            report(epoch);
        }
        List<Standing> standings = running(epoch).stream()
                .flatMap(member -> peers.standing(member).stream())
                .toList();
        lookAhead.tick(standings, epoch.held(), feeder.applied() < feeder.decided());
        isAlone = epoch.otherMembers().isEmpty();
        proposals.holdBack(standings.stream().anyMatch(other -> other.applied() > feeder.applied() + FAR_BEHIND));
    }

    /** Returns the other members that have reported recently. */
    private List<Member> running(EpochRun epoch) {
        return epoch.configuration().members().stream()
                .filter(member -> !member.id().equals(self.node()) && peers.hasReported(member, Jury.FRESH_TICKS))
                .toList();
    }

    private long applied(Member member) {
        return peers.standing(member).map(Standing::applied).orElse(0L);
    }

    /** Ends a turn. Call this after the work of the core, so that the log has all its entries, and before the applier is fed. */
    public void turn(EpochRun epoch, Status status) {
        if (!areNeeded()) {
            return;
        }
        log.progress(epoch.compactedTo(), feeder.applied(), EpochRun.held(status));
        if (waiting.isPresent() && isOver(waiting.get().index())) {
            waiting = Optional.empty();
        }
        long next = Math.min(
                log.firstUndecided(feeder.applied()), waiting.map(Thrown::index).orElse(Long.MAX_VALUE));
        feeder.bar(Math.min(next - 1, isAlone ? Long.MAX_VALUE : lookAhead.limit()));
        if (hasNews && status.role() == Role.LEADER) {
            jury.awaited().stream().filter(index -> !log.has(index)).forEach(index -> judge(index, epoch));
        }
        hasNews = false;
    }

    private boolean isOver(long index) {
        return feeder.applied() >= index || !log.decided(index, index).isEmpty();
    }

    private void judge(long index, EpochRun epoch) {
        boolean isApplied = feeder.applied() >= index
                || epoch.configuration().members().stream().anyMatch(member -> applied(member) >= index);
        Optional<Verdict> verdict = isApplied
                ? Optional.of(Verdict.applied(index))
                : waiting.filter(own -> own.index() == index && hasFailed(index, epoch))
                        .map(Thrown::verdict);
        if (verdict.isPresent() && epoch.requests().append(verdict.get())) {
            loop.execute(() -> {}); // Only begins the turn that carries it out.
        }
    }

    private boolean hasFailed(long index, EpochRun epoch) {
        Map<Origin, Long> processes = processes(epoch);
        jury.running(processes.keySet());
        return jury.hasFailed(index, log.originsFrom(index), epoch.configuration())
                && !jury.awaits(index, processes, now - since);
    }

    /** Returns the processes of the other members that run, with the last entry that each has applied. */
    private Map<Origin, Long> processes(EpochRun epoch) {
        Map<Origin, Long> processes = new LinkedHashMap<>();
        running(epoch)
                .forEach(member -> peers.origin(member).ifPresent(origin -> processes.put(origin, applied(member))));
        return processes;
    }

    // For operators

    /** Returns the entry at which this replica waits for a verdict. */
    Optional<Thrown> waiting() {
        return waiting;
    }

    long waitedTicks() {
        return now - since;
    }

    /** True if a process of a node has reported recently. */
    boolean hears(NodeId node, EpochRun epoch) {
        return node.equals(self.node())
                || running(epoch).stream().anyMatch(member -> member.id().equals(node));
    }

    /** Returns the origins without whose reports an entry cannot fail, and of which this replica hears nothing. */
    List<Origin> silent(long index, EpochRun epoch) {
        Set<Origin> running = processes(epoch).keySet();
        return jury.missing(index, log.originsFrom(index)).stream()
                .filter(origin -> !running.contains(origin))
                .toList();
    }

    /** Returns the other nodes that run, and whose reports on an entry are missing. */
    List<NodeId> lagging(long index, EpochRun epoch) {
        Set<Origin> running = processes(epoch).keySet();
        return jury.missing(index, log.originsFrom(index)).stream()
                .filter(running::contains)
                .map(Origin::node)
                .toList();
    }

    /**
     * Lets the entries that the log has now fail without the reports of the origins that have ended. That includes those whose
     * reports this replica has, because the leader may have started after them. Returns these origins.
     */
    List<Origin> waive(long index, EpochRun epoch) {
        long last = epoch.status().last();
        Set<Origin> running = processes(epoch).keySet();
        waivers = log.originsFrom(index).stream()
                .filter(origin -> !origin.equals(self) && !running.contains(origin))
                .map(origin -> new Waived(origin, last))
                .toList();
        report(epoch);
        return waivers.stream().map(Waived::origin).toList();
    }
}
