package io.quorate.store.rocksdb;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/** Turns an export into SST files and adds them to a database. This bypasses the write-ahead log and the write buffers. */
final class Import implements AutoCloseable {
    private static final long FILE_BYTES = 64 << 20;

    private final Database database;
    private final Path file;
    private final EnvOptions environment = new EnvOptions();
    private final IngestExternalFileOptions moving = new IngestExternalFileOptions().setMoveFiles(true);
    private final Options options;
    private final SstFileWriter writer;

    /** The bytes of the entries in the open file; 0 if none is open. */
    private long written;

    private Import(Database database) {
        this.database = database;
        file = database.directory.resolve("import.tmp");
        options = new Options(database.tuning.database, database.tuning.content);
        writer = new SstFileWriter(environment, options);
    }

    static void run(InputStream in, Database database) throws IOException, RocksDBException {
        try (Import running = new Import(database)) {
            ExportFormat.read(new BufferedInputStream(in, 64 << 10), running::add);
            running.ingest();
        }
    }

    private void add(byte[] key, byte[] value) throws IOException, RocksDBException {
        if (written == 0) {
            // After a kill, this name can be a second link to a file of the database. Never write through it.
            Files.deleteIfExists(file);
            writer.open(file.toString());
        }
        writer.put(key, value);
        written += (long) Long.BYTES + key.length + value.length;
        if (written >= FILE_BYTES) {
            ingest();
        }
    }

    private void ingest() throws RocksDBException {
        if (written > 0) {
            writer.finish();
            database.rocks.ingestExternalFile(database.content(), List.of(file.toString()), moving);
            written = 0;
        }
    }

    @Override
    public void close() throws IOException {
        writer.close();
        options.close();
        moving.close();
        environment.close();
        Files.deleteIfExists(file);
    }
}
