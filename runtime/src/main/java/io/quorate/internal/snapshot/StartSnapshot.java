package io.quorate.internal.snapshot;

import io.quorate.api.Configuration;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Mark;
import io.quorate.spi.Recovery;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.SnapshotStore.Published;
import io.quorate.spi.logging.GuardedLogger;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The snapshots with which a replica can start.
 *
 * @param all all valid snapshots in the storage
 * @param own the newest one that fits the log; this replica took it or has installed it
 * @param fetched newer ones of other replicas that are not installed yet, newest first. The core may refuse the newest
 *     one, because it belongs to an epoch that this replica does not know. The log may then need an older one
 * @param committed the position of a store that fits the log; 0 if there is none
 */
public record StartSnapshot(List<Snapshot> all, Optional<Snapshot> own, List<Fetched> fetched, long committed) {
    private static final GuardedLogger LOG = new GuardedLogger(StartSnapshot.class);
    private static final String REPLACE = "The other members have them. Restore the original directory, or replace"
            + " this node by a new one with an empty directory and another name";

    /**
     * A snapshot of another replica.
     *
     * @param snapshot the snapshot
     * @param inForce the configuration in force at its end
     */
    public record Fetched(Snapshot snapshot, Configuration inForce) {}

    /** Copies the lists. */
    public StartSnapshot {
        all = List.copyOf(all);
        fetched = List.copyOf(fetched);
    }

    /**
     * Selects the snapshots for a start.
     *
     * @param recovery the recovered log
     * @param store the snapshots of the same storage
     * @return the selected snapshots; all empty if there are none
     * @throws IOException if the store cannot be read
     */
    public static StartSnapshot of(Recovery recovery, SnapshotStore store) throws IOException {
        List<Published> published = store.list();
        long base = recovery.base().index();
        List<Published> fitting = published.stream()
                .filter(one -> index(one) >= base)
                .sorted(Comparator.comparingLong(StartSnapshot::index).reversed())
                .toList();
        Optional<Snapshot> own = fitting.stream()
                .filter(one -> !one.fetched() || index(one) == base)
                .map(Published::snapshot)
                .findFirst();
        long best = own.map(snapshot -> snapshot.mark().index()).orElse(base);
        List<Fetched> fetched = new ArrayList<>();
        for (Published one : fitting) {
            if (one.fetched() && index(one) > best) {
                fetched(store, one.snapshot()).ifPresent(fetched::add);
            }
        }
        return new StartSnapshot(published.stream().map(Published::snapshot).toList(), own, fetched, 0);
    }

    /** Reads the configuration of a fetched snapshot. Returns empty if this release cannot read it. */
    private static Optional<Fetched> fetched(SnapshotStore store, Snapshot snapshot) throws IOException {
        try {
            return Optional.of(
                    new Fetched(snapshot, StoredStream.head(store, snapshot).configuration()));
        } catch (MalformedException | EOFException e) {
            LOG.warn(
                    "the fetched snapshot at index {} is malformed",
                    snapshot.mark().index(),
                    e);
            return Optional.empty();
        }
    }

    private static long index(Published one) {
        return one.snapshot().mark().index();
    }

    /** Returns the choice for a store that can continue from an index. It needs only snapshots that end later. */
    public StartSnapshot withStoreAt(long index) {
        List<Fetched> later = fetched.stream()
                .filter(one -> one.snapshot.mark().index() > index)
                .toList();
        return new StartSnapshot(all, own, later, index);
    }

    /** Returns the index up to which the log is decided, because the state of this replica contains it. */
    public long decided() {
        return Math.max(committed, own.map(snapshot -> snapshot.mark().index()).orElse(0L));
    }

    /** Returns the earliest index at which the state may begin. */
    public long first() {
        return committed > 0 ? committed : decided();
    }

    /**
     * Chooses the snapshot with which the state machine begins.
     *
     * @param continues lets the core continue from a fetched snapshot with this mark and configuration; true if it does.
     *     Called with the newest one first, until it returns true
     * @return the snapshot from which the core continues, or {@link #own}
     */
    public Optional<Snapshot> choose(BiPredicate<Mark, Configuration> continues) {
        return fetched.stream()
                .filter(one -> continues.test(one.snapshot.mark(), one.inForce))
                .findFirst()
                .map(Fetched::snapshot)
                .or(() -> own);
    }

    /**
     * Describes the problem that keeps the replica from starting.
     *
     * @param recovery the recovered log
     * @param isStored true if a database may contain the entries before the log
     * @return a message with the numbers and the next step; empty if there is no problem
     */
    public Optional<String> problem(Recovery recovery, boolean isStored) {
        long base = recovery.base().index();
        long last = Math.max(base, recovery.log().last());
        if (base > 0 && own.isEmpty() && fetched.isEmpty() && !isStored) {
            long newest =
                    all.stream().mapToLong(one -> one.mark().index()).max().orElse(0);
            if (newest >= base) {
                return Optional.of(
                        "the log begins after entry " + base + ", but this release cannot read the snapshot at"
                                + " entry " + newest + ": start the release that wrote it");
            }
            return Optional.of("the log begins after entry " + base + ", but "
                    + (newest == 0 ? "there is no valid snapshot" : "the newest valid snapshot ends at entry " + newest)
                    + ": entries " + (newest + 1) + " to " + base + " are missing on this node. If a database has them,"
                    + " start the release that uses it, with its state.directory. " + REPLACE);
        }
        if (own.isPresent() && own.get().mark().index() > last) {
            return Optional.of(
                    "a snapshot of this node ends at entry " + own.get().mark().index() + ", but its log ends at entry "
                            + last + ": the log has lost entries that were on disk. " + REPLACE);
        }
        return Optional.empty();
    }
}
