package io.quorate.internal.snapshot;

import io.quorate.api.Configuration;
import io.quorate.internal.state.SnapshotHead;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;

/**
 * Published snapshots of other replicas. Each waits until the protocol continues from it, or knows all its entries to
 * be decided. Only then does it replace older snapshots.
 *
 * <p>A snapshot may have no use yet, for instance because it reaches into an epoch that this replica does not know. It
 * must not replace older ones: without them, the log would have no beginning at the next start. This replica must not
 * send it to others either, because it may contain undecided entries. Owned by the loop.
 */
public final class FetchedSnapshots {
    private static final GuardedLogger LOG = new GuardedLogger(FetchedSnapshots.class);

    private final SnapshotCatalog catalog;
    private final Executor lane;
    private final Executor loop;
    /** The last snapshot with a known configuration. */
    private Optional<StartSnapshot.Fetched> found = Optional.empty();
    /** True once the protocol has decided if it uses this snapshot in the current epoch. */
    private boolean judged;

    /**
     * Creates an empty collection.
     *
     * @param catalog the catalog that receives useful snapshots
     * @param lane the lane for snapshots
     * @param loop the loop that owns this object
     */
    public FetchedSnapshots(SnapshotCatalog catalog, Executor lane, Executor loop) {
        this.catalog = catalog;
        this.lane = lane;
        this.loop = loop;
    }

    /**
     * Reads the configuration of a published snapshot. Then the snapshot waits for {@link #judge}. May be called again
     * for the same one.
     *
     * @param fetched the snapshot
     */
    public void add(Snapshot fetched) {
        catalog.putAside(fetched);
        lane.execute(() -> {
            try {
                SnapshotHead head = StoredStream.head(catalog.store(), fetched);
                catalog.layouts().examine(fetched);
                loop.execute(() -> {
                    found = Optional.of(new StartSnapshot.Fetched(fetched, head.configuration()));
                    judged = false;
                });
            } catch (MalformedException e) {
                LOG.warn(
                        "the fetched snapshot at index {} is malformed and will be deleted",
                        fetched.mark().index(),
                        e);
                loop.execute(() -> catalog.discard(fetched));
            } catch (IOException | RuntimeException e) {
                LOG.warn(
                        "the fetched snapshot at index {} cannot be read",
                        fetched.mark().index(),
                        e);
            }
        });
    }

    /** Checks the waiting snapshot again, because another epoch has begun. */
    public void judgeAgain() {
        judged = false;
    }

    /** True if {@link #judge} has a snapshot to judge. Call that method only then. */
    public boolean awaitsJudgement() {
        return !judged && found.isPresent();
    }

    /**
     * Decides about a waiting snapshot at the end of a turn, before the work of the protocol is taken. The snapshot may
     * replace older ones if all its entries are decided, even if they are not on disk yet: after a crash, the protocol
     * continues from the snapshot. A snapshot of a later epoch waits for that epoch, and the older ones stay.
     *
     * @param epoch the number of the current epoch
     * @param decided the last index that is known to be decided
     * @param continueFrom lets the protocol continue from a published snapshot with the configuration in force at its end;
     *     false if the protocol does not need it
     * @return the snapshot if the protocol continues from it; the state machine must load it, too
     */
    public Optional<Snapshot> judge(long epoch, long decided, BiPredicate<Mark, Configuration> continueFrom) {
        judged = true;
        Snapshot fetched = found.orElseThrow().snapshot();
        Configuration inForce = found.orElseThrow().inForce();
        boolean waits = catalog.isAside(fetched);
        boolean installs = waits && continueFrom.test(fetched.mark(), inForce);
        if (installs || (waits && inForce.epoch() <= epoch && fetched.mark().index() <= decided)) {
            catalog.add(fetched);
        }
        return installs ? Optional.of(fetched) : Optional.empty();
    }
}
