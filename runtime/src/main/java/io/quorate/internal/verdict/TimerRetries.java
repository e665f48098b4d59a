package io.quorate.internal.verdict;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.state.FailedTimers;
import io.quorate.internal.wire.Fact;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Fires a failed timer again while this replica leads, once every member has restarted since the failure, or an operator has asked for
 * it. Before that, a member may lack the correction, and the timer's success would degrade it. Owned by the loop.
 */
final class TimerRetries {
    private final VerdictContext replica;
    private final LoggedVerdicts log;

    private FailedTimers failed = FailedTimers.NONE;

    /** The end of the cluster's log at the start of this process; -1 until it has had a leader. */
    private long endAtStart = -1;

    /** All failures up to this entry had their verdicts at the start of this process. */
    private long startedAfter;

    private List<FailedTimers.One> due = List.of();

    /** A batch doubles while its timers work, because each failure makes commands wait for an undo. */
    private int batch = 1;

    /** The entry before the batch that is not applied yet, and its last entry; 0 if there is no such batch. */
    private long before;

    private long last;
    private long batchTicks;

    TimerRetries(VerdictContext replica, LoggedVerdicts log) {
        this.replica = replica;
        this.log = log;
    }

    /** Call this before the log forgets the verdicts on the applied entries. */
    void applied(FailedTimers now) {
        if (now.lastFailure() > failed.lastFailure()) {
            excludeLaterVerdicts();
        }
        failed = now;
    }

    /** A timer that ends the process is skipped only after the restarts that it has caused. They must not count, or it would do so for ever. */
    private void excludeLaterVerdicts() {
        startedAfter = Math.min(startedAfter, log.firstFailureAcross(endAtStart) - 1);
    }

    /** True if this replica leads, and has timers to retry. They need verdicts, so it must trust nobody meanwhile. */
    boolean areDue() {
        return !due.isEmpty();
    }

    /** {@code entries} tells whether the next entry gets a verdict. */
    void tick(EpochRun epoch, TrustEntries entries) {
        if (endAtStart < 0) {
            findStart(epoch);
        }
        replica.facts().tell(Fact.STARTED_AFTER, failed.count() > 0 ? startedAfter : 0);
        due = failed.count() > 0 && mayFire(epoch) ? findDue() : List.of();
        if (last > 0) {
            awaitBatch(epoch);
        } else if (batchTicks > 0) {
            batchTicks--;
        } else if (due.isEmpty()) {
            batch = 1;
        } else if (entries.judgesNextCommand(epoch)) {
            append(epoch);
        }
    }

    private boolean mayFire(EpochRun epoch) {
        return epoch.status().role() == Role.LEADER && !replica.timers().areHeld() && replica.canUndo();
    }

    /** The node may be new, or may have been down at a failure, so its own log is not enough. */
    private void findStart(EpochRun epoch) {
        Optional<NodeId> leader = epoch.status().leader();
        Map<NodeId, Long> held = leader.isPresent() ? replica.peers().heldByEach(epoch.others()) : Map.of();
        if (leader.filter(one -> one.equals(replica.me().node()) || held.containsKey(one))
                .isPresent()) {
            long own = Math.max(log.recoveredEnd(), epoch.status().decided());
            endAtStart = held.values().stream().reduce(own, Math::max);
            startedAfter = endAtStart;
            excludeLaterVerdicts();
        }
    }

    private List<FailedTimers.One> findDue() {
        if (!failed.ordered().isEmpty()) {
            return failed.ordered();
        }
        long allStartedAfter = replica.others().stream().map(this::startOf).reduce(startedAfter, Math::min);
        return failed.oldest().stream()
                .filter(timer -> timer.failure().index() <= allStartedAfter)
                .toList();
    }

    private long startOf(Member member) {
        return member.id().equals(replica.me().node())
                ? startedAfter
                : replica.facts().of(member.id(), Fact.STARTED_AFTER);
    }

    /** After a failure, commands get as much time as the batch has taken. Another leader may have cut the batch off the log. */
    private void awaitBatch(EpochRun epoch) {
        batchTicks++;
        if (replica.feeder().applied() >= Math.min(last, epoch.status().last())) {
            boolean hasWorked = failed.lastFailure() <= before;
            batch = hasWorked ? Math.min(2 * batch, FailedTimers.MAX_LISTED) : 1;
            batchTicks = hasWorked ? 0 : batchTicks;
            last = 0;
        }
    }

    /** A stamp comes first, so that the commands see the present time. */
    private void append(EpochRun epoch) {
        OptionalLong stamp =
                replica.requests().clock().now().isPresent() ? epoch.requests().fire(List.of()) : OptionalLong.empty();
        if (stamp.isPresent()) {
            before = stamp.getAsLong();
            last = before;
            for (FailedTimers.One timer : due.subList(0, Math.min(batch, due.size()))) {
                if (replica.append(
                        SystemEntry.retry(timer.number(), timer.failure().index()))) {
                    last++;
                }
            }
        }
    }

    /** Tells operators which members the oldest failed timer waits for. */
    Optional<String> note(EpochRun epoch) {
        return failed.oldest().stream().findFirst().flatMap(timer -> {
            List<NodeId> awaited = epoch.configuration().members().stream()
                    .filter(member -> startOf(member) < timer.failure().index())
                    .map(Member::id)
                    .toList();
            return Optional.of("timer " + timer.number() + " is tried again once " + awaited
                            + " have restarted, or after admin retry-timer")
                    .filter(any -> !awaited.isEmpty());
        });
    }
}
