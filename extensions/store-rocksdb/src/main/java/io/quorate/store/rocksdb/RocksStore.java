package io.quorate.store.rocksdb;

import static io.quorate.store.rocksdb.Ranges.END;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import io.quorate.store.rocksdb.Gaps.Stretch;
import io.quorate.store.rocksdb.Ranges.Range;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatchWithIndex;

/**
 * Keeps a replica's state in RocksDB: {@code StateMachine.stored(RocksStore::open)}.
 *
 * <p>Outside the heap, a store uses up to 128 MiB for its cache of data, indexes and Bloom filters, and 64 MiB for write buffers.
 * The changes since the last commit are in native memory, too. It keeps up to 512 files open.
 */
public final class RocksStore implements Store<KeyValues> {
    private static final String INTERRUPTED =
            "the replica has interrupted this command or migration, or the caller of this report has given up";

    private static final int MANY_DELETIONS = 32;

    /** Guards the native objects, because a call on a closed one would crash the JVM. */
    private final Object lock = new Object();

    private final Database database;
    private final PieceKeys pieceKeys;
    private final Gaps gaps;
    private final Pieces pieces = new GuardedPieces();
    private final KeyValues state = new State(true);
    private final KeyValues readOnlyState = new State(false);
    private final Set<Export> exports = ConcurrentHashMap.newKeySet();
    private final Set<ReportView> views = ConcurrentHashMap.newKeySet();

    /** Ranges without a key in the open transaction. With them, a scan's start skips the transaction's own deletions. */
    private final Ranges emptied = new Ranges();

    private WriteBatchWithIndex transaction = new WriteBatchWithIndex(true);
    private long deletions;
    private long changes;
    private int runningScans;
    private boolean closed;
    private volatile Optional<Exception> failure = Optional.empty();

    /** Set by any thread, without the lock. Holds until the next rollback. */
    private volatile boolean isInterrupted;

    /** True if the interrupt has stopped a command, which may have caught the exception. */
    private boolean hasStoppedCommand;

    /** Uses the native objects. */
    private interface Call<T> {
        T run() throws IOException, RocksDBException;
    }

    /** Uses the native objects, without a result. */
    private interface Step {
        void run() throws IOException, RocksDBException;
    }

    private RocksStore(Database database) {
        this.database = database;
        pieceKeys = new PieceKeys(database);
        gaps = new Gaps(database);
    }

    /**
     * Opens the database in a directory, or creates an empty one.
     *
     * @param directory the directory; it may be missing
     * @return the store, with the contents of its last commit
     * @throws IOException if the database is in use or damaged, or if it has content that no replica has committed
     */
    public static Store<KeyValues> open(Path directory) throws IOException {
        try {
            return new RocksStore(Database.open(directory));
        } catch (RocksDBException e) {
            boolean isLocked = String.valueOf(e.getMessage()).contains("LOCK: ");
            throw new IOException(
                    "RocksDB reports for " + directory + ": " + e.getMessage()
                            + (isLocked
                                    ? ". If another replica uses this directory, stop it or name another one"
                                    : Database.adviceFor(e)),
                    e);
        }
    }

    @Override
    public KeyValues state() {
        return state;
    }

    @Override
    public KeyValues readOnlyState() {
        return readOnlyState;
    }

    @Override
    public void check() throws IOException {
        checkDatabase();
        if (hasStoppedCommand) {
            throw new IllegalStateException(INTERRUPTED);
        }
    }

    private void checkDatabase() throws IOException {
        if (failure.isPresent()) {
            throw failed(failure.get());
        }
    }

    @Override
    public Optional<byte[]> position() throws IOException {
        return guarded(database::position);
    }

    @Override
    public void commit(byte[] position) throws IOException {
        Objects.requireNonNull(position, "position");
        endTransaction(() -> {
            database.commit(transaction, position);
            pieceKeys.noteCommit();
            gaps.noteCommit(transaction);
        });
    }

    @Override
    public boolean rollback() throws IOException {
        endTransaction(pieceKeys::rollBack);
        isInterrupted = false;
        hasStoppedCommand = false;
        return true;
    }

    @Override
    public void interrupt() {
        isInterrupted = true;
    }

    @Override
    public Optional<Pieces> pieces() {
        return Optional.of(pieces);
    }

    @Override
    public Frozen freeze() throws IOException {
        return guarded(() -> {
            Export export = new Export(database, exports::remove);
            exports.add(export);
            return export;
        });
    }

    @Override
    public Optional<View<KeyValues>> view() throws IOException {
        return guarded(() -> {
            ReportView view = new ReportView(database, views::remove);
            views.add(view);
            return Optional.of(view);
        });
    }

    @Override
    public void clear() throws IOException {
        endTransaction(() -> {
            pieceKeys.rollBack();
            database.clear(!exports.isEmpty() || !views.isEmpty());
        });
    }

    @Override
    public void load(InputStream in) throws IOException {
        endTransaction(() -> {
            pieceKeys.rollBack();
            gaps.clear();
            Import.run(in, database);
        });
    }

    @Override
    public void close() throws IOException {
        synchronized (lock) {
            requireNoScan();
            if (!closed) {
                closed = true;
                exports.forEach(Export::close);
                views.forEach(ReportView::close);
                transaction.close();
                flushIfPossible();
                try {
                    database.close();
                } catch (RocksDBException e) {
                    throw failed(e);
                }
            }
        }
    }

    /** Lets a stopped node do without its {@code *.log} files, which cleaners and copies often take for mere text. */
    private void flushIfPossible() {
        try {
            if (failure.isEmpty()) {
                database.flush();
            }
        } catch (RocksDBException e) {
            failure = Optional.of(e); // Nothing is lost, because the log has all commits.
        }
    }

    private void endTransaction(Step step) throws IOException {
        guarded(() -> {
            requireNoScan();
            step.run();
            emptied.clear();
            deletions = 0;
            // A cleared batch would keep the memory of the largest transaction.
            transaction.close();
            transaction = new WriteBatchWithIndex(true);
            return null;
        });
    }

    private void requireNoScan() {
        if (runningScans > 0) {
            throw new IllegalStateException("the visitor of a scan must not commit, clear, load or close the store");
        }
    }

    private <T> T guarded(Call<T> call) throws IOException {
        synchronized (lock) {
            if (closed) {
                throw new IllegalStateException("the RocksDB in " + database.directory
                        + " is closed. Use the state only" + " within a command, a query or a read");
            }
            checkDatabase();
            try {
                return call.run();
            } catch (RocksDBException e) {
                failure = Optional.of(e);
                throw failed(e);
            } catch (IOException e) {
                failure = Optional.of(e);
                throw e;
            }
        }
    }

    private IOException failed(Exception cause) {
        return new IOException(
                "the RocksDB in " + database.directory + " has failed: " + cause.getMessage()
                        + Database.adviceFor(cause),
                cause);
    }

    /** The committed pieces, with the open transaction on top. */
    private final class GuardedPieces implements Pieces {
        @Override
        public Optional<byte[]> get(long number) throws IOException {
            return guarded(() -> pieceKeys.get(transaction, number));
        }

        @Override
        public void put(long number, byte[] piece) throws IOException {
            Objects.requireNonNull(piece, "piece");
            guarded(() -> {
                pieceKeys.put(transaction, number, piece);
                return null;
            });
        }

        @Override
        public void removeBefore(long number) throws IOException {
            guarded(() -> {
                pieceKeys.removeBefore(transaction, number);
                return null;
            });
        }
    }

    /** The committed content, with the open transaction on top. */
    private final class State implements KeyValues {
        private final boolean isWritable;

        State(boolean isWritable) {
            this.isWritable = isWritable;
        }

        @Override
        public Optional<byte[]> get(byte[] key) {
            Objects.requireNonNull(key, "the key must not be null");
            return Optional.ofNullable(
                    unchecked(() -> transaction.getFromBatchAndDB(database.rocks, database.tuning.reads, key)));
        }

        @Override
        public void put(byte[] key, byte[] value) {
            Objects.requireNonNull(key, "the key must not be null");
            Objects.requireNonNull(value, "the value must not be null; call delete to remove a key");
            change(() -> {
                Range range = emptied.around(key);
                if (range != null) {
                    emptied.split(range, key, true);
                }
                transaction.put(key, value);
            });
        }

        @Override
        public void delete(byte[] key) {
            Objects.requireNonNull(key, "the key must not be null");
            change(() -> {
                deletions++;
                transaction.delete(key);
            });
        }

        private void change(Step step) {
            if (!isWritable) {
                throw new IllegalStateException("a query or a read must not change the state; propose a command");
            }
            unchecked(() -> {
                changes++;
                step.run();
                return null;
            });
        }

        @Override
        public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
            Objects.requireNonNull(from, "the first key must not be null; an empty array scans all keys");
            Objects.requireNonNull(visitor, "the visitor must not be null");
            unchecked(() -> {
                runningScans++;
                try {
                    new Scan(from, visitor).run();
                    return null;
                } finally {
                    runningScans--;
                }
            });
        }

        /** Visits the keys stretch by stretch, so that no iterator enters a known gap. */
        private final class Scan {
            private final BiPredicate<byte[], byte[]> visitor;

            /** Where the scan has begun; null once it has found a key. */
            private byte[] start;

            /** The lowest key that the scan may still visit. */
            private byte[] next;

            Scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
                this.visitor = visitor;
                start = from.clone();
                Range passed = emptied.around(start);
                next = passed == null ? start : passed.end;
            }

            void run() throws RocksDBException {
                boolean isLimited = true;
                while (next != END) {
                    stopIfInterrupted();
                    try (Stretch stretch = gaps.open(transaction, next, isLimited)) {
                        if (!visit(stretch)) {
                            return;
                        }
                        boolean isStopped = stretch.isStopped();
                        isLimited = !isStopped || gaps.learn(transaction, next);
                        next = isStopped ? next : stretch.end;
                    }
                }
                noteFirst(END);
            }

            /** Returns false if the visitor has ended the scan. */
            private boolean visit(Stretch stretch) {
                RocksIterator entries = stretch.entries;
                entries.seek(next);
                while (entries.isValid()) {
                    stopIfInterrupted();
                    byte[] key = entries.key();
                    if (!Ranges.isBefore(key, stretch.end)) {
                        break;
                    }
                    noteFirst(key);
                    next = Database.after(key); // The visitor may overwrite its array.
                    long before = changes;
                    if (!visitor.test(key, entries.value())) {
                        return false;
                    }
                    if (changes == before) {
                        entries.next();
                    } else {
                        entries.seek(next); // A change of the batch invalidates the iterator's position.
                    }
                }
                return true;
            }

            private void noteFirst(byte[] key) {
                if (start != null && deletions >= MANY_DELETIONS) {
                    emptied.add(start, key == END ? END : key.clone());
                }
                start = null;
            }
        }

        private void stopIfInterrupted() {
            if (isInterrupted) {
                hasStoppedCommand |= isWritable;
                throw new IllegalStateException(INTERRUPTED);
            }
        }

        private <T> T unchecked(Call<T> call) {
            stopIfInterrupted();
            try {
                return guarded(call);
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        }
    }
}
