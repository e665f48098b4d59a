package io.quorate.store.rocksdb;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Writes an export to a database, in batches that bypass the write-ahead log, and then flushes them. The keys ascend, so
 * a compaction can move most of the new files without rewriting them.
 *
 * <p>Ingestion of SST files is not safe: if the sync of the manifest fails, RocksDB deletes a file that the manifest names,
 * and cannot open the database again.
 */
final class Import {
    private static final long BATCH_BYTES = 1 << 20;

    private final Database database;
    private final WriteOptions unlogged;
    private final WriteBatch batch;
    private long batchBytes;

    /** Null before the first entry. */
    private byte[] lastKey;

    private Import(Database database, WriteOptions unlogged, WriteBatch batch) {
        this.database = database;
        this.unlogged = unlogged;
        this.batch = batch;
    }

    static void run(InputStream in, Database database) throws IOException, RocksDBException {
        try (WriteOptions unlogged = new WriteOptions();
                WriteBatch batch = new WriteBatch()) {
            Import running = new Import(database, unlogged.setDisableWAL(true), batch);
            ExportFormat.read(new BufferedInputStream(in, 64 << 10), running::add);
            running.write();
            database.flush();
        }
    }

    private void add(byte[] key, byte[] value) throws IOException, RocksDBException {
        if (lastKey != null && Arrays.compareUnsigned(lastKey, key) >= 0) {
            throw new IOException("the snapshot is damaged: its keys are not in ascending order");
        }
        lastKey = key;
        batch.put(key, value);
        batchBytes += (long) Long.BYTES + key.length + value.length;
        if (batchBytes >= BATCH_BYTES) {
            write();
        }
    }

    private void write() throws RocksDBException {
        database.rocks.write(unlogged, batch);
        batch.clear();
        batchBytes = 0;
    }
}
