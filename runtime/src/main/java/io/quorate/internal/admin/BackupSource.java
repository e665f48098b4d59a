package io.quorate.internal.admin;

import io.quorate.api.Change.Progress;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.internal.apply.Rewind;
import io.quorate.internal.apply.StateHome;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.lanes.Lanes;
import io.quorate.internal.log.LogWriter;
import io.quorate.internal.snapshot.SnapshotCatalog;
import io.quorate.internal.state.ApplyFailure;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives administrators the snapshot and the types of a backup in parts. Any thread may call it. */
public record BackupSource(
        Replica<?> api,
        Supplier<Optional<ApplyFailure>> failure,
        Rewind rewind,
        CurrentEpoch epoch,
        SnapshotCatalog catalog,
        StateHome home,
        LogWriter writer,
        Lanes lanes) {
    CompletionStage<?> serve(AdminRequest.OfBackup request, Consumer<Progress> listener) {
        if (request instanceof AdminRequest.Backup backup) {
            CompletionStage<Long> taken = backup.local() ? localSnapshot() : currentSnapshot();
            Consumer<String> told = note -> listener.accept(
                    new Progress(Progress.Step.CATCHING_UP, api.status().node() + " " + note));
            lanes.loop().execute(() -> home.watchExport(taken.toCompletableFuture(), told));
            return taken.thenApplyAsync(index -> pinned(), lanes.loop());
        } else if (request instanceof AdminRequest.EndOfBackup end) {
            return CompletableFuture.runAsync(() -> catalog.unpin(end.mark()), lanes.loop());
        } else if (request instanceof AdminRequest.Types asked) {
            return CompletableFuture.supplyAsync(writer::readTypes, lanes.loop())
                    .thenCompose(read -> read)
                    .thenApplyAsync(types -> part(types, asked), lanes.snapshots());
        }
        AdminRequest.Part part = (AdminRequest.Part) request;
        return CompletableFuture.supplyAsync(() -> read(catalog.store(), part), lanes.snapshots());
    }

    /** Takes a snapshot of the last good state, even if this replica is degraded. */
    private CompletionStage<Long> localSnapshot() {
        return CompletableFuture.supplyAsync(failure, lanes.loop())
                .thenComposeAsync(this::snapshotBefore, lanes.loop());
    }

    private CompletionStage<Long> snapshotBefore(Optional<ApplyFailure> failed) {
        if (failed.isEmpty() || epoch.running().isEmpty()) {
            return api.snapshot();
        }
        CompletableFuture<Long> result = new CompletableFuture<>();
        rewind.snapshotBefore(failed.get(), result);
        return result;
    }

    /** Takes a snapshot after a linearizable read. So it contains all writes that were acknowledged before. */
    private CompletionStage<Long> currentSnapshot() {
        return api.read(state -> true).thenCompose(outcome -> {
            if (outcome instanceof Outcome.Decided) {
                return api.snapshot();
            }
            throw TemporaryRefusal.failure(
                    api.status().health().state(),
                    outcome,
                    api.status().node() + " cannot confirm that it has all acknowledged writes: "
                            + TemporaryRefusal.reason(outcome)
                            + ". Ask another node, or copy the last good state of this one with --local");
        });
    }

    /** Keeps the newest snapshot until the administrator has copied it. */
    private Snapshot pinned() {
        Snapshot newest = catalog.newest()
                .orElseThrow(() -> new IllegalStateException("the cluster is empty, so there is nothing to back up"));
        catalog.pin(newest.mark());
        return newest;
    }

    /** Returns a part of the types. If they change between two parts, the client finds a wrong checksum. */
    static byte[] part(Optional<byte[]> types, AdminRequest.Types asked) {
        byte[] block = types.map(TypesBlock::encode).orElse(new byte[0]);
        int from = Math.min(asked.offset(), block.length);
        return Arrays.copyOfRange(block, from, Math.min(block.length, from + AdminRequest.Part.MAX_BYTES));
    }

    private static byte[] read(SnapshotStore store, AdminRequest.Part part) {
        ByteBuffer bytes = ByteBuffer.allocate(AdminRequest.Part.MAX_BYTES);
        try {
            int count = 0;
            while (count >= 0 && bytes.hasRemaining()) {
                count = store.read(part.mark(), part.offset() + bytes.position(), bytes);
            }
            return Arrays.copyOf(bytes.array(), bytes.position());
        } catch (IOException e) {
            throw new UncheckedIOException("the snapshot cannot be read: " + e.getMessage(), e);
        }
    }
}
