package io.quorate.store.rocksdb;

import io.quorate.api.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;

/**
 * The last commit for a report: a snapshot of RocksDB. This object's lock guards the native objects. No visitor runs under it,
 * so any thread can close the view at once.
 */
final class ReportView implements Store.View<KeyValues>, KeyValues {
    private final Database database;
    private final Consumer<ReportView> onClose;
    private final Snapshot snapshot;
    private final ReadOptions reads;
    private final List<RocksIterator> scans = new ArrayList<>();

    /** Is set before the lock is taken, which a busy scan could otherwise keep from the closing thread. */
    private volatile boolean isClosed;

    /** Uses the native objects. */
    private interface Call<T> {
        T run() throws RocksDBException;
    }

    ReportView(Database database, Consumer<ReportView> onClose) {
        this.database = database;
        this.onClose = onClose;
        snapshot = database.rocks.getSnapshot();
        // A report must not evict the blocks that commands need.
        reads = new ReadOptions().setSnapshot(snapshot).setFillCache(false);
    }

    @Override
    public KeyValues state() {
        return this;
    }

    @Override
    public Optional<byte[]> get(byte[] key) {
        Objects.requireNonNull(key, "the key must not be null");
        return Optional.ofNullable(guarded(() -> database.rocks.get(database.content(), reads, key)));
    }

    @Override
    public void put(byte[] key, byte[] value) {
        delete(key);
    }

    @Override
    public void delete(byte[] key) {
        throw new IllegalStateException("a report must not change the state; propose a command");
    }

    @Override
    public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
        Objects.requireNonNull(from, "the first key must not be null; an empty array scans all keys");
        Objects.requireNonNull(visitor, "the visitor must not be null");
        RocksIterator entries = guarded(() -> {
            RocksIterator opened = database.rocks.newIterator(database.content(), reads);
            scans.add(opened);
            opened.seek(from);
            return opened;
        });
        try {
            Optional<Map.Entry<byte[], byte[]>> entry = guarded(() -> take(entries));
            while (entry.isPresent()
                    && visitor.test(entry.get().getKey(), entry.get().getValue())) {
                entry = guarded(() -> take(entries));
            }
        } finally {
            synchronized (this) {
                scans.remove(entries);
                entries.close();
            }
        }
    }

    private static Optional<Map.Entry<byte[], byte[]>> take(RocksIterator entries) throws RocksDBException {
        if (!entries.isValid()) {
            entries.status();
            return Optional.empty();
        }
        Map.Entry<byte[], byte[]> entry = Map.entry(entries.key(), entries.value());
        entries.next();
        return Optional.of(entry);
    }

    private synchronized <T> T guarded(Call<T> call) {
        if (isClosed) {
            throw new IllegalStateException("this view of the RocksDB in " + database.directory + " is closed");
        }
        try {
            return call.run();
        } catch (RocksDBException e) {
            throw new UncheckedIOException(new IOException(
                    "the RocksDB in " + database.directory + " cannot be read: " + e.getMessage()
                            + Database.adviceFor(e),
                    e));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        synchronized (this) {
            if (reads.isOwningHandle()) {
                scans.forEach(RocksIterator::close);
                reads.close();
                database.rocks.releaseSnapshot(snapshot);
                onClose.accept(this);
            }
        }
    }
}
