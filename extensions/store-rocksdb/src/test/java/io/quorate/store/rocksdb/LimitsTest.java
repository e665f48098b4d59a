package io.quorate.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.internal.platform.Linux;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** The limits of the manual hold during an import and an export. */
@Tag("slow")
class LimitsTest {
    private static final long MIB = 1 << 20;

    @TempDir
    Path directory;

    private Database database;
    private long maxBuffers;
    private long maxCache;
    private long maxFiles;
    private long exported;
    private long largestWrite;

    @BeforeEach
    void open() throws IOException, RocksDBException {
        Linux.assume("/proc");
        database = Database.open(directory);
    }

    @AfterEach
    void close() throws RocksDBException {
        if (database != null) {
            database.close();
        }
    }

    @Test
    void aStateOfTwiceTheCachePassesThroughTheBuffers() throws IOException, RocksDBException {
        Import.run(new SequenceInputStream(new Chunks(256)), database);
        export();
        assertThat(exported).isGreaterThan(256 * MIB);
        assertThat(maxBuffers).isBetween(8 * MIB, 64 * MIB);
        assertThat(maxCache).as("the cache, which is for commands").isLessThan(16 * MIB);
        assertThat(largestWrite).as("the heap of an export").isLessThan(MIB);
    }

    @Test
    void anExportOfManyTablesKeepsAtMost512FilesOpen() throws IOException, RocksDBException {
        try (WriteOptions unlogged = new WriteOptions();
                FlushOptions waiting = new FlushOptions()) {
            for (int key = 0; key < 900; key++) {
                database.rocks.put(unlogged.setDisableWAL(true), key(key), new byte[20_000]);
                database.rocks.flush(waiting, database.content());
            }
        }
        assertThat(LiveLog.list(directory, "sst")).hasSizeGreaterThan(800);
        export();
        assertThat(maxFiles).isBetween(256L, 512L);
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private void export() throws IOException {
        try (Export view = new Export(database, closed -> {})) {
            view.save(new OutputStream() {
                @Override
                public void write(int one) {
                    exported++;
                }

                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    exported += length;
                    largestWrite = Math.max(largestWrite, length);
                    count();
                }
            });
        }
    }

    private void count() throws IOException {
        Path real = directory.toRealPath();
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            maxFiles = Math.max(
                    maxFiles, open.filter(link -> pointsInto(link, real)).count());
            maxBuffers = Math.max(maxBuffers, database.rocks.getAggregatedLongProperty("rocksdb.size-all-mem-tables"));
            maxCache = Math.max(maxCache, database.rocks.getLongProperty("rocksdb.block-cache-usage"));
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    private static boolean pointsInto(Path link, Path directory) {
        try {
            return Files.readSymbolicLink(link).startsWith(directory);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    /** An export in chunks of 1 MiB. Counts before each of them. */
    private final class Chunks implements Enumeration<InputStream> {
        private static final int ENTRIES = 256;

        private final int chunks;
        private int done;

        Chunks(int chunks) {
            this.chunks = chunks;
        }

        @Override
        public boolean hasMoreElements() {
            return done < chunks;
        }

        @Override
        public InputStream nextElement() {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try {
                count();
                if (done == 0) {
                    ExportFormat.writeHeader(out);
                }
                for (int entry = 0; entry < ENTRIES; entry++) {
                    ExportFormat.writeEntry(out, key(done * ENTRIES + entry), new byte[4096]);
                }
                if (++done == chunks) {
                    ExportFormat.writeEnd(out);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return new ByteArrayInputStream(out.toByteArray());
        }
    }
}
