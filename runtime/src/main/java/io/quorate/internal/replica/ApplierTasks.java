package io.quorate.internal.replica;

import io.quorate.internal.data.ClusterTime;
import io.quorate.internal.data.LogTime;
import io.quorate.internal.lanes.Lanes;
import io.quorate.internal.state.Applier;
import io.quorate.internal.state.ApplyFailure;
import io.quorate.internal.state.Feeder;
import io.quorate.internal.state.SnapshotScheduler;
import io.quorate.internal.state.StoredStream;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Snapshot;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Passes the chunks and snapshots of {@link Feeder} to the applier on its lane, and handles failures there. Owned by the
 * loop.
 */
final class ApplierTasks {

    private final ReplicaLoop<?> replica;
    private final Applier applier;
    private final SnapshotScheduler scheduler;
    private Optional<ApplyFailure> failure = Optional.empty();

    /**
     * The applier adds its result to the tasks of the loop, and then reads this flag. The loop sets this flag, and then
     * checks its tasks before it sleeps. So no wake-up is lost.
     */
    private volatile boolean wakesLoop;

    private volatile long nanosPerEntry;

    ApplierTasks(ReplicaLoop<?> replica, Applier applier, SnapshotScheduler scheduler) {
        this.replica = replica;
        this.applier = applier;
        this.scheduler = scheduler;
    }

    /** Notes if the loop has work as soon as the current task is done. Otherwise it learns of that in its next turn. */
    void wakeLoopWhenDone(boolean wake) {
        wakesLoop = wake;
    }

    void apply(Feeder.Chunk chunk) {
        long next = chunk.first();
        long size = 0;
        for (int i = 0; i < chunk.entries().size(); i++) {
            EntryBlock block = chunk.entries().get(i);
            replica.parts.observer().decided(next, block);
            next += block.count();
            size += block.size();
        }
        run(() -> chunk.entries().forEach(applier::apply), true);
        // This comes second, because a due snapshot must follow the chunk on the lane of the applier.
        scheduler.handed(next - 1, size, chunk.due(), replica.epoch.get().snapshotMarks);
    }

    /** Returns the average time for an entry of the last chunk, including the callbacks of clients. */
    long nanosPerEntry() {
        return nanosPerEntry;
    }

    /** Loads a pinned snapshot, and then unpins it. */
    void load(Snapshot snapshot) {
        scheduler.jumped(snapshot.mark().index());
        replica.pipeline.subscriptions.jumped(snapshot.mark().index());
        run(
                () -> {
                    read(snapshot);
                    replica.loop.execute(() -> scheduler.catalog().unpin(snapshot.mark()));
                },
                false);
    }

    /** Runs on the lane of the applier. A damaged snapshot is not a defect of the state machine. */
    private void read(Snapshot snapshot) throws IOException {
        StoredStream in = new StoredStream(scheduler.catalog().store(), snapshot);
        try {
            applier.load(snapshot.mark(), in);
        } catch (ApplyFailure e) {
            in.verify();
            throw e;
        }
    }

    /** A task that may block. */
    private interface Work {
        void run() throws IOException;
    }

    /** Runs a task on the lane of the applier. The feeder continues at the end of the turn. */
    private void run(Work work, boolean isTimed) {
        Lanes lanes = replica.parts.lanes();
        lanes.applier().execute(() -> {
            try {
                long before = applier.applied();
                long began = replica.parts.clocks().nanos();
                work.run();
                replica.requests.questions().askAll();
                // The callbacks come first: their commands belong to the batch that the report lets the loop send.
                lanes.afterCallbacks(() -> report(isTimed ? applier.applied() - before : 0, began));
            } catch (ApplyFailure e) {
                replica.loop.execute(() -> degrade(e));
            } catch (Throwable e) {
                replica.loop.execute(() -> replica.halt(e));
            }
        });
    }

    /** Tells the loop that a task has ended, which applied a number of entries. Runs on the lane of the applier. */
    private void report(long entries, long began) {
        try {
            if (entries > 0) {
                nanosPerEntry = (replica.parts.clocks().nanos() - began) / entries;
            }
            LogTime time = applier.time();
            ClusterTime due = applier.timers().nextDue();
            int version = applier.version();
            Map<Long, Optional<byte[]>> exceptions = applier.takeExceptions();
            replica.loop.executeInNextTurn(() -> {
                replica.versions.applied(version);
                done(time, due);
                replica.pipeline.subscriptions.applied(replica.pipeline.feeder.applied(), exceptions);
            });
            if (wakesLoop) {
                replica.loop.execute(() -> {}); // Only wakes the loop.
            } else {
                replica.publisher.applied(applier.applied());
            }
        } catch (Throwable e) {
            replica.loop.execute(() -> replica.halt(e));
        }
    }

    private void done(LogTime time, ClusterTime due) {
        Feeder feeder = replica.pipeline.feeder;
        feeder.done();
        replica.requests.reads().applied(feeder.applied());
        replica.requests.clock().applied(feeder.applied(), time);
        replica.pipeline.timers.applied(feeder.applied(), due);
    }

    private void degrade(ApplyFailure e) {
        failure = Optional.of(e);
        replica.pipeline.end(e.getMessage());
        replica.degraded(e);
    }

    /** Returns the reason why no more entries are applied. */
    Optional<ApplyFailure> failure() {
        return failure;
    }
}
