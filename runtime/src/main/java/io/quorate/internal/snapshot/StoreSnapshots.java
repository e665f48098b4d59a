package io.quorate.internal.snapshot;

import io.quorate.api.NodeId;
import io.quorate.spi.Snapshot;
import io.quorate.spi.support.Ticks;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The rules for snapshots that differ if the state is stored. The last commit takes the place of the newest snapshot, and
 * a real one exists only while a member or an operator needs it. Owned by the loop.
 */
public final class StoreSnapshots {
    /** A finished export is synced and read back, which shows no progress. */
    private static final long HANGS_TICKS = Ticks.ofMillis(300_000);

    final StoreTraffic traffic;
    final StoreDigests digests;
    final LogRetention retention;

    private final SnapshotCatalog catalog;
    private final int unusedTicks;

    private volatile long committed;

    /** The index of the snapshot that is being exported, until it is published. */
    private volatile OptionalLong exporting = OptionalLong.empty();

    private long exportedAtTick;
    private long ticksWithoutProgress;

    StoreSnapshots(
            StoreTraffic traffic,
            StoreDigests digests,
            SnapshotCatalog catalog,
            LogRetention retention,
            int unusedTicks) {
        this.traffic = traffic;
        this.digests = digests;
        this.catalog = catalog;
        this.retention = retention;
        this.unusedTicks = unusedTicks;
    }

    public StoreTraffic traffic() {
        return traffic;
    }

    /** Notes that the store is durable up to an index. */
    public void committed(long index) {
        committed = Math.max(committed, index);
    }

    /** Returns the index up to which the store is durable. Any thread may call this. */
    public long committed() {
        return committed;
    }

    void exporting(OptionalLong index) {
        exporting = index;
    }

    /** True while the store is read for a snapshot or a check. Any thread may call this. */
    private boolean isExporting() {
        return exporting.isPresent() || digests.isBusy();
    }

    /** True if an export runs for which others should wait, because it does not hang. */
    public boolean isWorthWaiting() {
        return isExporting() && ticksWithoutProgress < HANGS_TICKS;
    }

    /** Returns the bytes of the present export; 0 without one. Any thread may call this. */
    public long exported() {
        return isExporting() ? traffic.exported() : 0;
    }

    /** Describes the present export, for operators. */
    public Optional<String> exportNote() {
        return isExporting()
                ? Optional.of("reads its database for " + (exporting.isPresent() ? "a snapshot" : "a check") + ": "
                        + exported() + " bytes so far")
                : Optional.empty();
    }

    /**
     * Advances time by one tick.
     *
     * @param members the other members
     * @param held the progress of those that can be reached
     * @param sentBytes the size of the largest snapshot that a member downloads, from any node; 0 if there is none
     */
    public void tick(Set<NodeId> members, Map<NodeId, Long> held, long sentBytes) {
        ticksWithoutProgress = isExporting() && exported() == exportedAtTick ? ticksWithoutProgress + 1 : 0;
        exportedAtTick = exported();
        retention.members(members, held);
        retention.transferring(Math.max(sentBytes, exporting.isPresent() ? 1 + traffic.exported() : 0));
        catalog.expire(committed, unusedTicks);
    }

    /**
     * Returns the last entry that neither a member nor a snapshot needs.
     *
     * @param fetched the end of the oldest snapshot that a member downloads
     */
    long unclaimed(long base, long last, long fetched) {
        retention.logIs(base, last);
        long ofSnapshots = Math.min(retention.unclaimed(fetched), retention.unclaimed(exporting.orElse(-1)));
        Optional<Snapshot> newest = catalog.newest();
        if (newest.isPresent()) {
            ofSnapshots = Math.min(
                    ofSnapshots, retention.unclaimed(newest.get().mark().index()));
        }
        return Math.min(retention.unclaimedByMembers(), ofSnapshots);
    }
}
