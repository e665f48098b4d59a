package io.quorate.internal.replica;

import io.quorate.api.Role;
import io.quorate.internal.change.PeerReports;
import io.quorate.internal.data.OriginNumber;
import io.quorate.internal.data.RuntimeMessage.DownloadProgress;
import io.quorate.internal.state.Applier;
import io.quorate.internal.state.Feeder;
import io.quorate.internal.state.FetchedSnapshots;
import io.quorate.internal.state.SnapshotCatalog;
import io.quorate.internal.state.SnapshotScheduler;
import io.quorate.spi.Hello;
import io.quorate.spi.Snapshot;
import io.quorate.spi.Status;
import io.quorate.spi.logging.GuardedLogger;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Passes decided entries to the state machine, and takes and installs snapshots. {@link Feeder} decides about the next
 * step of the state machine, and {@link ApplierTasks} runs it. Owned by the loop.
 *
 * @param <S> the type of the state
 */
final class ApplyPipeline<S> {
    private static final GuardedLogger LOG = new GuardedLogger(ApplyPipeline.class);

    private final ReplicaParts<S> parts;
    private final ReplicaLoop<S> replica;
    final Applier applier;
    final Feeder feeder;
    private final SnapshotCatalog catalog;
    final FetchedSnapshots fetchedSnapshots;
    final SnapshotScheduler scheduler;
    final ApplierTasks tasks;
    final DueTimers timers;
    final IdleStamps stamps;
    final Subscriptions subscriptions;
    final StateReports reports;

    ApplyPipeline(ReplicaLoop<S> replica) {
        this.replica = replica;
        this.parts = replica.parts;
        Hello me = replica.me;
        this.applier = new Applier(
                me.node(),
                me.incarnation(),
                OriginNumber.of(me),
                replica.application,
                replica.requests.proposals().open());
        this.catalog =
                new SnapshotCatalog(parts.storage().snapshots(), parts.lanes().snapshots());
        this.fetchedSnapshots = new FetchedSnapshots(catalog, parts.lanes().snapshots(), replica.loop);
        this.scheduler =
                new SnapshotScheduler(parts.settings().snapshots(), catalog, applier, parts.lanes(), replica.loop);
        this.tasks = new ApplierTasks(replica, applier, scheduler);
        this.timers = new DueTimers(replica, applier);
        this.stamps = new IdleStamps(replica.epoch, replica.requests.clock());
        this.subscriptions = new Subscriptions(replica);
        this.feeder = new Feeder(
                parts.settings().limits().messageBytes(),
                replica.log.entries(),
                scheduler::nextDue,
                tasks::apply,
                tasks::load);
        this.reports = new StateReports(replica, applier, scheduler);
    }

    /**
     * Begins the first epoch with a snapshot or an empty state, before any entry is applied. The snapshot is the first task
     * of the applier's lane that uses the state, so no client sees an older one.
     */
    void begin(RecoveredState recovered, Optional<Snapshot> from) {
        scheduler.base(recovered.recovery().base().index());
        catalog.begin(recovered.snapshots().all(), from);
        from.ifPresent(this::loadNext);
        feeder.turn(0, false);
    }

    /**
     * Lets the protocol continue from a downloaded snapshot, if it needs it. Call this at the end of a turn, before the
     * work of the protocol is taken.
     */
    void install(EpochRun now) {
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
        catalog.pin(snapshot.mark());
        feeder.jump(snapshot).ifPresent(replaced -> catalog.unpin(replaced.mark()));
    }

    /** Advances time by one tick. {@code fetched} is the progress of a snapshot that is being fetched. */
    void tick(DownloadProgress fetched, PeerReports peers) {
        scheduler.tick(replica.epoch
                .running()
                .map(now -> peers.heldByAll(now.others()))
                .orElse(0L));
        reports.tick(feeder.applied(), fetched, peers);
        feeder.tick();
        timers.tick();
        stamps.tick(timers.awaitTime());
        subscriptions.tick();
        giveWayWhileBusy();
    }

    /**
     * Lets another voter lead while the state machine does not return, because only the leader's state machine finds due
     * timers. A better voter has applied the entry at which this one stands still. If there is no such entry, a stamp
     * becomes one. So leadership stays where it is if all state machines hang.
     */
    private void giveWayWhileBusy() {
        if (!reports.isBusy()) {
            replica.changes.release.responds();
            return;
        }
        long next = Math.max(applier.current(), feeder.applied() + 1);
        replica.changes.release.hangsBefore(next);
        if (replica.epoch
                .active()
                .map(EpochRun::status)
                .filter(now -> now.role() == Role.LEADER && now.last() < next)
                .isPresent()) {
            stamps.write();
        }
    }

    /**
     * Handles the end of a turn, after the work of the protocol. Applies decided entries, and takes due snapshots. The
     * log keeps the entries after {@code keepAfter} for other replicas.
     */
    void turn(EpochRun epoch, Status status, long keepAfter) {
        feeder.turn(status.decided(), clientsWait() || timers.areFiring());
        tasks.wakeLoopWhenDone(loopAwaitsApplier());
        scheduler.keepAfter(keepAfter, subscriptions.keepAfter());
        OptionalLong unneeded = scheduler.turn(status, feeder.settled(), epoch.snapshotMarks);
        if (unneeded.isPresent()) {
            epoch.compact(unneeded.getAsLong());
        }
    }

    /** True if clients of this replica wait until further entries are applied. */
    boolean clientsWait() {
        return replica.requests.proposals().open().bytes().now() > 0
                || !replica.requests.questions().isEmpty()
                || hasReadsOrSubscriptions();
    }

    /** True if questions or subscriptions wait. Unlike commands and reads, they send nothing to the leader. */
    boolean isWatched() {
        return !replica.requests.questions().isEmpty() || !subscriptions.isEmpty();
    }

    /** True if a read or a subscription is open. The loop serves these clients; the applier serves the others. */
    private boolean hasReadsOrSubscriptions() {
        return replica.requests.reads().open() > 0 || !subscriptions.isEmpty();
    }

    private boolean loopAwaitsApplier() {
        return feeder.awaitsApplier()
                || timers.areFiring()
                || hasReadsOrSubscriptions()
                || replica.requests.proposals().isGathering();
    }

    /** Ends the pipeline, because the replica has ended or its state machine has failed. */
    void end(String reason) {
        feeder.stop();
        scheduler.end(reason);
        reports.end(reason);
        stamps.end();
        subscriptions.end();
    }
}
