package io.quorate.internal.apply;

import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.log.LogWriter;
import io.quorate.internal.setup.RecoveredState;
import io.quorate.internal.snapshot.FetchedSnapshots;
import io.quorate.internal.snapshot.SnapshotCatalog;
import io.quorate.internal.snapshot.SnapshotScheduler;
import io.quorate.internal.state.StorePosition;
import io.quorate.spi.Snapshot;
import io.quorate.spi.Status;
import io.quorate.spi.logging.GuardedLogger;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Passes decided entries to the state machine, and takes and installs snapshots. {@link Feeder} decides about the next
 * step of the state machine, and {@link ApplierTasks} runs it. Owned by the loop.
 */
public final class ApplyPipeline {
    private static final GuardedLogger LOG = new GuardedLogger(ApplyPipeline.class);

    private final Feeder feeder;
    private final ApplierTasks tasks;
    private final SnapshotScheduler scheduler;
    private final FetchedSnapshots fetchedSnapshots;
    private final DueTimers timers;
    private final IdleStamps stamps;
    private final Subscriptions subscriptions;
    private final SnapshotCatalog catalog;
    private final Optional<Commits> commits;

    /** The end of the log that is decided and durable. */
    private long held;

    /** True from the choice of a snapshot until the core's write for it is requested. */
    private boolean replacesLog;

    /** The number of such writes that are not durable yet. */
    private int replacements;

    public ApplyPipeline(
            Feeder feeder,
            ApplierTasks tasks,
            SnapshotScheduler scheduler,
            FetchedSnapshots fetchedSnapshots,
            DueTimers timers,
            IdleStamps stamps,
            Subscriptions subscriptions) {
        this.feeder = feeder;
        this.tasks = tasks;
        this.scheduler = scheduler;
        this.fetchedSnapshots = fetchedSnapshots;
        this.timers = timers;
        this.stamps = stamps;
        this.subscriptions = subscriptions;
        this.catalog = scheduler.catalog();
        this.commits = tasks.commits();
    }

    /**
     * Begins the first epoch with a snapshot or an empty state, before any entry is applied. The snapshot is the first task
     * of the applier's lane that uses the state, so no client sees an older one.
     *
     * @param position the last commit of a store, from which it continues if there is no snapshot
     */
    public void begin(RecoveredState recovered, Optional<Snapshot> from, Optional<StorePosition> position) {
        scheduler.base(recovered.recovery().base().index());
        catalog.begin(recovered.snapshots().all(), from);
        from.ifPresent(this::loadNext);
        if (commits.isPresent()) {
            held = recovered.snapshots().committed();
            feeder.limit(held);
        }
        if (from.isEmpty() && position.isPresent()) {
            feeder.resume(held);
            tasks.resume(position, held);
        }
        feeder.turn(0);
    }

    /**
     * Lets a store get the entries that are decided and durable. Call this after the writes of the turn are requested.
     * While a snapshot replaces the beginning of the log, the status may still count the replaced entries as durable.
     */
    public void hold(Status status, LogWriter writer) {
        if (commits.isEmpty()) {
            return;
        }
        if (replacesLog) {
            replacesLog = false;
            replacements++;
            writer.write(LogWriter.NOTHING, () -> replacements--);
        }
        if (replacements == 0) {
            held = Math.max(held, EpochRun.held(status));
            feeder.limit(held);
        }
    }

    /**
     * Lets the protocol continue from a downloaded snapshot, if it needs it. Call this at the end of a turn, before the
     * work of the protocol is taken.
     */
    public void install(EpochRun now) {
        if (!fetchedSnapshots.awaitsJudgement()) {
            return;
        }
        fetchedSnapshots
                .judge(now.number, now.status().decided(), now::continueFrom)
                .ifPresent(snapshot -> {
                    LOG.info(
                            "the snapshot at index {} ({} bytes) replaces the log up to this index",
                            snapshot.mark().index(),
                            snapshot.length());
                    scheduler.base(snapshot.mark().index());
                    if (tasks.failure().isEmpty()) {
                        loadNext(snapshot);
                    }
                });
    }

    /** Lets the state machine load a snapshot: now, or after the current chunk of entries. It is pinned until then. */
    private void loadNext(Snapshot snapshot) {
        replacesLog = true;
        catalog.pin(snapshot.mark());
        feeder.jump(snapshot).ifPresent(replaced -> catalog.unpin(replaced.mark()));
    }

    /** Advances time by one tick. */
    public void tick() {
        timers.tick();
        stamps.tick(timers.awaitTime());
        subscriptions.tick();
        commits.ifPresent(Commits::tick);
    }

    /**
     * Takes due snapshots and shortens the log, at the end of a turn. The log keeps the entries after {@code keepAfter} for
     * other replicas.
     */
    public void compact(EpochRun epoch, Status status, long keepAfter) {
        scheduler.keepAfter(keepAfter, subscriptions.keepAfter());
        if (mayCommit()) {
            commits.get().commitIfDue();
        }
        OptionalLong unneeded =
                scheduler.turn(status, feeder.settled() && !feeder.isBeyondLimit(), epoch.snapshotMarks);
        if (unneeded.isPresent()) {
            epoch.compact(unneeded.getAsLong());
        }
    }

    private boolean mayCommit() {
        return commits.isPresent() && !feeder.isBeyondLimit() && tasks.failure().isEmpty();
    }

    /** Lets a store commit before the replica closes, so that the next start has nothing to repeat. */
    public void commitAtEnd() {
        if (mayCommit()) {
            commits.get().commit();
        }
    }

    /** Ends the pipeline, because the replica has ended or its state machine has failed. */
    public void end(String reason) {
        feeder.stop();
        scheduler.end(reason);
        stamps.end();
        subscriptions.end();
    }
}
