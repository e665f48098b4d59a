package metadata;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatchWithIndex;

/** The state that commands and queries use: the database, as the open transaction has changed it. No key is empty. */
final class Table {
    private final RocksDB db;
    private final WriteBatchWithIndex transaction;
    private RocksDBException failure;

    Table(RocksDB db, WriteBatchWithIndex transaction) {
        this.db = db;
        this.transaction = transaction;
    }

    Optional<ByteBuffer> get(String key) {
        try (var options = new ReadOptions()) {
            byte[] value = transaction.getFromBatchAndDB(db, options, key.getBytes(UTF_8));
            return Optional.ofNullable(value).map(ByteBuffer::wrap);
        } catch (RocksDBException e) {
            throw remember(e);
        }
    }

    void put(String key, byte[] value) {
        try {
            transaction.put(key.getBytes(UTF_8), value);
        } catch (RocksDBException e) {
            throw remember(e);
        }
    }

    void delete(String key) {
        try {
            transaction.delete(key.getBytes(UTF_8));
        } catch (RocksDBException e) {
            throw remember(e);
        }
    }

    /** Returns the value of the lowest key with a prefix. */
    Optional<ByteBuffer> first(String prefix) {
        try (RocksIterator keys = transaction.newIteratorWithBase(db.newIterator())) {
            keys.seek(prefix.getBytes(UTF_8));
            keys.status();
            boolean found = keys.isValid() && new String(keys.key(), UTF_8).startsWith(prefix);
            return found ? Optional.of(ByteBuffer.wrap(keys.value())) : Optional.empty();
        } catch (RocksDBException e) {
            throw remember(e);
        }
    }

    /** Reports a failure of the database, even if a command has caught the exception. */
    void check() throws IOException {
        if (failure != null) {
            throw new IOException(failure);
        }
    }

    private IllegalStateException remember(RocksDBException e) {
        failure = e;
        return new IllegalStateException(e);
    }
}
