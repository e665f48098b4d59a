package io.quorate.store.rocksdb;

import io.quorate.api.SnapshotFormat.Frozen;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;

/**
 * Exports a snapshot of RocksDB. It reads in chunks, each with its own iterator and under this object's lock. So a slow
 * receiver keeps no obsolete files alive, and any thread can close the view safely.
 */
final class Export implements Frozen {
    private static final int CHUNK_BYTES = 256 << 10;

    private final Database database;
    private final Consumer<Export> onClose;
    private final Snapshot snapshot;
    private final ReadOptions reads;
    private boolean closed;

    Export(Database database, Consumer<Export> onClose) {
        this.database = database;
        this.onClose = onClose;
        snapshot = database.rocks.getSnapshot();
        reads = new ReadOptions().setSnapshot(snapshot).setFillCache(false);
    }

    @Override
    public void save(OutputStream out) throws IOException {
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        ExportFormat.writeHeader(chunk);
        Optional<byte[]> next = Optional.of(new byte[0]);
        while (next.isPresent()) {
            next = read(next.get(), chunk);
            chunk.writeTo(out);
            chunk.reset();
        }
        ExportFormat.writeEnd(out);
    }

    /** Returns the first key of the next chunk. */
    private synchronized Optional<byte[]> read(byte[] from, ByteArrayOutputStream chunk) throws IOException {
        if (closed) {
            throw new IOException("this view of the RocksDB in " + database.directory + " is closed");
        }
        try (RocksIterator entries = database.rocks.newIterator(database.content(), reads)) {
            for (entries.seek(from); entries.isValid(); entries.next()) {
                if (chunk.size() >= CHUNK_BYTES) {
                    return Optional.of(entries.key());
                }
                ExportFormat.writeEntry(chunk, entries.key(), entries.value());
            }
            entries.status();
            return Optional.empty();
        } catch (RocksDBException e) {
            throw new IOException(
                    "the RocksDB in " + database.directory + " cannot be read: " + e.getMessage()
                            + Database.adviceFor(e),
                    e);
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            reads.close();
            database.rocks.releaseSnapshot(snapshot);
            onClose.accept(this);
        }
    }
}
