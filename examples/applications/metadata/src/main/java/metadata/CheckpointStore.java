package metadata;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.rocksdb.Checkpoint;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The application's own RocksDB, whose snapshots are checkpoints.
 *
 * <p>{@link #load} unpacks a checkpoint and copies its keys. It does not replace the directory, because the store must keep
 * its own position, whereas a checkpoint contains the sender's.
 *
 * <p>A young cluster sends only its log to a new node. To exercise {@code load} in a test cluster, set
 * {@code snapshots.margin-entries = 0} and run {@code admin snapshot} on every node. Then add a node and run
 * {@code admin check}.
 */
final class CheckpointStore implements Store<Table> {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointStore.class);

    // The position has the empty key. All other keys are UTF-8, so they lie between FIRST and END.
    private static final byte[] POSITION = {};
    private static final byte[] FIRST = {0};
    private static final byte[] END = {(byte) 0xff};

    private final WriteBatchWithIndex transaction = new WriteBatchWithIndex(true);
    private final Options options;
    private final RocksDB db;
    private final Table table;
    private final Path scratch;

    private CheckpointStore(Path directory) throws IOException {
        options = new Options().setCreateIfMissing(true);
        try {
            db = RocksDB.open(options, directory.toString());
        } catch (RocksDBException e) {
            transaction.close();
            options.close();
            throw new IOException("cannot open the database in " + directory + ": " + e.getMessage(), e);
        }
        table = new Table(db, transaction);
        scratch = directory.resolve("checkpoints");
    }

    static CheckpointStore open(Path directory) throws IOException {
        RocksDB.loadLibrary();
        Directories.createDurably(directory);
        var store = new CheckpointStore(directory.toRealPath()); // RocksDB locks the directory by its name.
        try {
            if (store.position().isEmpty() && store.table.first("").isPresent()) {
                throw new IOException(directory + " has data that no replica has committed:"
                        + " start with an empty directory, and import the data");
            }
            Directories.delete(store.scratch); // A crash may have left checkpoints behind.
            Files.createDirectory(store.scratch);
            return store;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    @Override
    public Table state() {
        return table;
    }

    @Override
    public void check() throws IOException {
        table.check();
    }

    @Override
    public Optional<byte[]> position() throws IOException {
        try {
            return Optional.ofNullable(db.get(POSITION));
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void commit(byte[] position) throws IOException {
        try (var synced = new WriteOptions().setSync(true)) {
            transaction.put(POSITION, position);
            db.write(synced, transaction);
            transaction.clear();
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    @Override
    public boolean rollback() {
        transaction.clear();
        return true;
    }

    @Override
    public Frozen freeze() throws IOException {
        Path directory = scratch.resolve(UUID.randomUUID().toString());
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(directory.toString());
            return new CheckpointFiles(directory); // Its save writes the files, and its close deletes them.
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void clear() throws IOException {
        try {
            transaction.clear();
            db.deleteRange(FIRST, END);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void load(InputStream in) throws IOException {
        try (var files = new CheckpointFiles(Files.createTempDirectory(scratch, "load"))) {
            files.load(in);
            try (RocksDB source =
                            RocksDB.openReadOnly(options, files.directory().toString());
                    RocksIterator keys = source.newIterator()) {
                for (keys.seek(FIRST); keys.isValid(); keys.next()) {
                    db.put(keys.key(), keys.value());
                }
                keys.status();
            }
            LOG.info("loaded a checkpoint");
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    @Override
    public Frozen inspect() {
        RocksIterator keys = db.newIterator(); // An iterator does not see later commits.
        return new Frozen() {
            @Override
            public void save(OutputStream out) throws IOException {
                var data = new DataOutputStream(out);
                for (keys.seek(FIRST); keys.isValid(); keys.next()) {
                    for (byte[] bytes : List.of(keys.key(), keys.value())) {
                        data.writeInt(bytes.length);
                        data.write(bytes);
                    }
                }
                try {
                    keys.status();
                } catch (RocksDBException e) {
                    throw new IOException(e);
                }
            }

            @Override
            public void close() {
                keys.close();
            }
        };
    }

    @Override
    public void close() {
        transaction.close();
        db.close();
        options.close();
    }
}
