package io.quorate.internal.recovery;

import io.quorate.api.StartException;
import io.quorate.api.StartException.Subject;
import io.quorate.internal.data.Identity;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.internal.setup.StorageRecovery;
import io.quorate.internal.snapshot.StartSnapshot;
import io.quorate.internal.snapshot.StoredStream;
import io.quorate.internal.state.SnapshotHead;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Mark;
import io.quorate.spi.Recovery;
import io.quorate.spi.SnapshotStore.Published;
import io.quorate.spi.disk.FileErrors;
import io.quorate.spi.plugin.StorageInspector.EntrySummary;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Reads and checks the log of a stopped node through its {@link LogStorage}, so it works for every storage. It writes nothing,
 * but the recovery of the storage may remove an unfinished write.
 *
 * <p>Not thread-safe. Methods block.
 */
public final class StoredLog {
    private static final int BLOCK_BYTES = 1 << 20;

    private final LogStorage storage;
    private final Recovery recovery;
    private final Identity identity;
    private final boolean isStored;

    /**
     * The result of a check.
     *
     * @param snapshots the snapshots that the storage lists, newest first
     * @param problem the first problem; empty if there is none
     */
    public record Findings(List<Published> snapshots, Optional<String> problem) {}

    private StoredLog(LogStorage storage, Recovery recovery, Identity identity, boolean isStored) {
        this.isStored = isStored;
        this.storage = storage;
        this.recovery = recovery;
        this.identity = identity;
    }

    /**
     * Recovers the storage of a node. The caller closes the storage in any case.
     *
     * @return empty if no node has used the storage
     * @throws IOException if the storage is in use, cannot be reached, or is damaged
     * @throws StartException if it belongs to another node, or this release cannot read its identity
     */
    public static Optional<StoredLog> open(ReplicaSettings settings, LogStorage storage) throws IOException {
        Recovery recovery = StorageRecovery.recover(storage);
        Optional<Identity> identity = recovery.cell(Cell.IDENTITY).map(IdentityFormat::identity);
        if (identity.isEmpty()
                && !(recovery.cells().isEmpty()
                        && recovery.log().isEmpty()
                        && storage.snapshots().list().isEmpty())) {
            throw new IOException("it has data, but no identity of a node");
        }
        identity.ifPresent(found -> checkOwner(settings, found));
        return identity.map(found -> new StoredLog(
                storage, recovery, found, settings.stateDirectory().isPresent()));
    }

    private static void checkOwner(ReplicaSettings settings, Identity found) {
        String cluster = settings.initialCluster().cluster();
        if (!found.cluster().equals(cluster) || !found.node().equals(settings.node())) {
            throw new StartException(
                    Subject.NODE,
                    "the storage belongs to node " + found.node() + " of cluster " + found.cluster()
                            + ", but the file is that of node " + settings.node() + " of cluster " + cluster
                            + ", so it was not checked. Name the file of its node");
        }
    }

    /** Returns the owner of the storage. */
    public Identity identity() {
        return identity;
    }

    /** Returns the entry after which the log begins. */
    public Mark base() {
        return recovery.base();
    }

    /** Returns the index of the last entry, or that of the base if there is none. */
    public long last() {
        return Math.max(base().index(), recovery.log().last());
    }

    /** Reads everything in the storage, up to the first problem. */
    public Findings check() {
        List<Published> snapshots = List.of();
        try {
            snapshots = storage.snapshots().list();
            checkCells();
            for (long index = base().index() + 1; index <= last(); ) {
                index += read(index, last()).count();
            }
            for (Published published : snapshots) {
                checkSnapshot(published);
            }
            storage.readTypes();
            return new Findings(
                    snapshots, StartSnapshot.of(recovery, storage.snapshots()).problem(recovery, isStored));
        } catch (IOException e) {
            return new Findings(snapshots, Optional.of(FileErrors.explain(e)));
        } catch (MalformedException e) {
            return new Findings(snapshots, Optional.of(unreadable(e)));
        }
    }

    private static String unreadable(MalformedException e) {
        return "this release cannot read a record: " + e.getMessage()
                + ". If a newer release has used the storage, check it with that release";
    }

    /** Decodes the cells of the runtime. Only its protocol knows the format of {@link Cell#PROTOCOL}. */
    private void checkCells() {
        recovery.cell(Cell.EPOCH).ifPresent(IdentityFormat::epoch);
        recovery.cell(Cell.WRITES).ifPresent(bytes -> IdentityFormat.writes(bytes, 1));
        recovery.cell(Cell.PEERS)
                .ifPresent(starts -> IdentityFormat.starts(
                        starts, recovery.cell(Cell.PEER_WRITES).orElse(new byte[0])));
    }

    /** Verifies the checksum first, so that damage is not reported as an unknown format. */
    private void checkSnapshot(Published published) throws IOException {
        new StoredStream(storage.snapshots(), published.snapshot()).verify();
        SnapshotHead.read(
                new StoredStream(storage.snapshots(), published.snapshot()),
                published.snapshot().mark());
    }

    /** Reads the first entries of a range, and compares them with what the recovery has found. */
    private EntryBlock read(long from, long to) throws IOException {
        EntryBlock block = storage.read(from, to, BLOCK_BYTES);
        long end = from + block.count() - 1;
        if (end < from || end > to || !recovery.log().from(from).upTo(end).describes(block)) {
            throw new IOException("from index " + from + ", the storage returns other entries than its recovery found");
        }
        EntryRange entries = EntryRange.of(from, block);
        entries.configured().forEach(entries::configuration);
        return block;
    }

    /**
     * Describes single entries.
     *
     * @return at most {@code count} entries from the index {@code from} on, as far as the log has them
     * @throws IOException if they are damaged
     */
    public List<EntrySummary> entries(long from, int count) throws IOException {
        List<EntrySummary> found = new ArrayList<>();
        long first = Math.max(from, base().index() + 1);
        for (long index = first; index <= last() && index - first < count; index++) {
            EntryBlock entry = storage.read(index, index, BLOCK_BYTES);
            ByteBuffer payload = entry.payload(0);
            CRC32C checksum = new CRC32C();
            checksum.update(payload.duplicate());
            found.add(
                    new EntrySummary(index, entry.kind(0), entry.round(0), entry.proposal(0), payload.remaining(), (int)
                            checksum.getValue()));
        }
        return found;
    }
}
