package io.quorate.internal.apply;

import io.quorate.internal.snapshot.StoreSnapshots;
import io.quorate.internal.state.ApplyFailure;
import io.quorate.internal.state.Committer;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.support.Ticks;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Decides when a store commits. No client waits for that, because the log has made its command durable. So commits only
 * bound the open transaction, and the work of the next start. Owned by the loop.
 */
public final class Commits {
    /** Larger batches gain nothing, and lengthen the pause of the applier. */
    private static final long MOST_ENTRIES = 1_000;

    private static final long MOST_BYTES = 16 << 20;
    private static final long SECOND = Ticks.ofMillis(1_000);

    /** Each second may write this much of a position even if the log hardly grows. */
    private static final long POSITION_BYTES_PER_SECOND = 256 << 10;

    private final Committer committer;
    private final StoreSnapshots snapshots;
    private final long mostEntries;
    private final Executor lane;
    private final Executor loop;
    private final Consumer<ApplyFailure> failed;

    /** The work since the last commit that was requested. */
    private long entries;

    private long bytes;
    private long ticks;
    private long positionBytes;

    /**
     * Creates an object without uncommitted entries.
     *
     * @param lane the lane of the applier
     * @param failed called on the loop if a commit fails
     */
    public Commits(
            Committer committer,
            StoreSnapshots snapshots,
            SnapshotPolicy policy,
            Executor lane,
            Executor loop,
            Consumer<ApplyFailure> failed) {
        this.committer = committer;
        this.snapshots = snapshots;
        this.mostEntries = Math.min(MOST_ENTRIES, policy.entries());
        this.lane = lane;
        this.loop = loop;
        this.failed = failed;
    }

    /** Notes entries that were passed to the lane of the applier. */
    void handed(long count, long size) {
        entries += count;
        bytes += size;
    }

    /** Notes a snapshot that was passed to the lane of the applier. Its commit is due at once. */
    void loading() {
        entries = mostEntries;
        positionBytes = 0;
    }

    void tick() {
        ticks += entries > 0 ? 1 : 0;
    }

    /**
     * Commits after the tasks that the applier has, if that is due. The log must be durable up to their end. A position
     * grows with the sessions and timers; a large one waits until the log has grown as much, or longer than a second.
     */
    void commitIfDue() {
        boolean isFull = (entries >= mostEntries || bytes >= MOST_BYTES) && bytes >= positionBytes;
        if (isFull || ticks >= SECOND * (1 + positionBytes / POSITION_BYTES_PER_SECOND)) {
            commit();
        }
    }

    /** Commits after the tasks that the applier has. The log must be durable up to their end. */
    void commit() {
        entries = 0;
        bytes = 0;
        ticks = 0;
        lane.execute(() -> {
            try {
                committer.commit();
                long index = committer.committed();
                int size = committer.positionBytes();
                loop.execute(() -> {
                    positionBytes = size;
                    snapshots.committed(index);
                });
            } catch (ApplyFailure e) {
                loop.execute(() -> failed.accept(e));
            }
        });
    }
}
