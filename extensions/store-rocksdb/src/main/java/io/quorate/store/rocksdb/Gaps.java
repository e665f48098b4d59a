package io.quorate.store.rocksdb;

import static io.quorate.store.rocksdb.Ranges.END;

import io.quorate.store.rocksdb.Ranges.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteBatchWithIndex;

/**
 * Lets scans jump over runs of deleted keys, such as the finished jobs of a queue. RocksDB itself steps over each tombstone
 * until a compaction drops it.
 *
 * <p>Invariant: no gap contains a committed key. Gaps say nothing about the open transaction, so a rollback does not affect
 * them. Forgetting a gap is always safe.
 */
final class Gaps {
    /** A move that skips more of RocksDB's entries than this has met a run that is worth a gap. */
    private static final int LONG_RUN = 32;

    /** A scan gives up later than a probe, so that the probe finds the run that has stopped the scan. */
    private static final int SCAN_LIMIT = 2 * LONG_RUN;

    private static final int NO_LIMIT = 0;

    private final Database database;
    private final Ranges gaps = new Ranges();

    Gaps(Database database) {
        this.database = database;
    }

    /**
     * Opens the content from a key up to the start of the next gap, with a transaction on top.
     *
     * @param isLimited true if the iterator shall stop at a long run, for {@link #learn}
     */
    Stretch open(WriteBatchWithIndex transaction, byte[] from, boolean isLimited) {
        return open(from, isLimited ? SCAN_LIMIT : NO_LIMIT).under(transaction);
    }

    private Stretch open(byte[] from, int limit) {
        Range gap = gaps.around(from);
        if (gap != null && gap.end == END) {
            return new Stretch(from, from, END, limit);
        }
        byte[] end = gaps.startAbove(from);
        return new Stretch(gap == null ? from : gap.end, end, end, limit);
    }

    /** Notes the run that has stopped a scan on its way from a key. Returns false if that adds no gap. */
    boolean learn(WriteBatchWithIndex transaction, byte[] from) throws RocksDBException {
        byte[] start = from.clone();
        try (Stretch probe = open(start, LONG_RUN)) {
            // The scan may have passed committed keys that the transaction has deleted.
            for (probe.entries.seek(start); !probe.isStopped(); probe.entries.seek(start)) {
                byte[] key = probe.key();
                if (key == END || transaction.getFromBatchAndDB(database.rocks, database.tuning.reads, key) != null) {
                    return false;
                }
                start = Database.after(key);
            }
        }
        try (Stretch run = open(start, NO_LIMIT)) {
            run.entries.seek(start);
            byte[] key = run.key();
            byte[] end = key == END ? run.end : key;
            return Ranges.isBefore(run.lowest, end) && gaps.add(start, end);
        }
    }

    /** Takes the keys that a transaction has just committed out of the gaps. */
    void noteCommit(WriteBatchWithIndex transaction) throws RocksDBException {
        if (gaps.isEmpty()) {
            return;
        }
        byte[] first = {};
        try (Stretch puts = new Stretch(first, first, END, NO_LIMIT).under(transaction);
                Stretch probe = new Stretch(first, END, END, LONG_RUN)) {
            puts.entries.seek(first);
            for (byte[] key = puts.key(); key != END; key = puts.key()) {
                Range gap = gaps.around(key);
                if (gap != null) {
                    // Without this probe, each key that is appended to a queue would leave a useless gap.
                    probe.entries.seek(gap.start);
                    gaps.split(gap, key, probe.isStopped());
                }
                byte[] next = gap != null ? Database.after(key) : gaps.startAbove(key);
                if (next == END) {
                    return;
                }
                puts.entries.seek(next);
            }
        }
    }

    /** Forgets all gaps, before the content is replaced. */
    void clear() {
        gaps.clear();
    }

    /** An iterator that reads only the committed keys between two bounds. A seek to a lower key begins at the lower bound. */
    final class Stretch implements AutoCloseable {
        /** The iterator shows all keys below this one. */
        final byte[] end;

        RocksIterator entries;

        private final byte[] lowest;
        private final Slice lower;
        private final Slice upper;
        private final ReadOptions options = new ReadOptions();

        private Stretch(byte[] lowest, byte[] bound, byte[] end, int limit) {
            this.end = end;
            this.lowest = lowest;
            lower = new Slice(lowest);
            upper = bound == END ? null : new Slice(bound);
            options.setMaxSkippableInternalKeys(limit).setIterateLowerBound(lower);
            if (upper != null) {
                options.setIterateUpperBound(upper);
            }
            entries = database.rocks.newIterator(database.content(), options);
        }

        /** Adds a transaction's changes, to which the bounds do not apply. The new iterator owns the old one. */
        private Stretch under(WriteBatchWithIndex transaction) {
            entries = transaction.newIteratorWithBase(database.content(), entries);
            return this;
        }

        /** Returns the current key, or {@link Ranges#END} if there is none. Throws if the last move has failed or stopped. */
        byte[] key() throws RocksDBException {
            if (entries.isValid()) {
                return entries.key();
            }
            entries.status();
            return END;
        }

        /** Returns true if the last move has stopped at a long run. Throws if it has failed. */
        boolean isStopped() throws RocksDBException {
            try {
                entries.status();
                return false;
            } catch (RocksDBException e) {
                if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
                    throw e;
                }
                return true;
            }
        }

        @Override
        public void close() {
            try (lower;
                    upper;
                    options) {
                entries.close();
            }
        }
    }
}
