package io.quorate.store.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatchWithIndex;

/** Keeps the pieces in the column family of the position. A key is {@code piece} and the number, big-endian. */
final class PieceKeys {
    private static final byte[] PREFIX = "piece".getBytes(US_ASCII);

    private final Database database;

    /** No piece has a lower number. A search from 0 would visit the tombstones of all removed pieces. */
    private long lowest;

    private long lowestCommitted;

    PieceKeys(Database database) {
        this.database = database;
    }

    Optional<byte[]> get(WriteBatchWithIndex transaction, long number) throws RocksDBException {
        return Optional.ofNullable(
                transaction.getFromBatchAndDB(database.rocks, database.own(), database.tuning.reads, key(number)));
    }

    void put(WriteBatchWithIndex transaction, long number, byte[] piece) throws RocksDBException {
        transaction.put(database.own(), key(number), piece);
        lowest = Math.min(lowest, number);
    }

    /** Deletes key by key, because an indexed batch cannot delete a range. */
    void removeBefore(WriteBatchWithIndex transaction, long number) throws RocksDBException {
        byte[] end = number == Long.MAX_VALUE ? Database.after(key(number)) : key(number);
        List<byte[]> keys = new ArrayList<>();
        try (RocksIterator committed = database.rocks.newIterator(database.own());
                RocksIterator entries = transaction.newIteratorWithBase(database.own(), committed)) {
            entries.seek(key(lowest));
            for (; entries.isValid() && Arrays.compareUnsigned(entries.key(), end) < 0; entries.next()) {
                keys.add(entries.key());
            }
            entries.status();
        }
        for (byte[] key : keys) {
            transaction.delete(database.own(), key);
        }
        lowest = Math.max(lowest, number);
    }

    void noteCommit() {
        lowestCommitted = lowest;
    }

    /** Forgets the removals of a transaction that is dropped. */
    void rollBack() {
        lowest = lowestCommitted;
    }

    private static byte[] key(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("the number of a piece must be 0 or more, but is " + number);
        }
        return ByteBuffer.allocate(PREFIX.length + Long.BYTES)
                .put(PREFIX)
                .putLong(number)
                .array();
    }
}
