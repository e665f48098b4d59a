package io.quorate.store.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.WriteBatchWithIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An open database and its layout: the content, and the position in a column family of its own. */
final class Database implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RocksStore.class);

    /** What an operator can do about lost or damaged files. */
    static final String ADVICE =
            "Stop the node if it runs, and bring back all files of that directory, or move the directory"
                    + " away. The next start then rebuilds the database from the log and the snapshots, or tells you to replace the node";

    private static final byte[] FAMILY = "quorate".getBytes(US_ASCII);
    private static final byte[] POSITION = "position".getBytes(US_ASCII);

    /** The version of the layout. It precedes the position. */
    private static final byte VERSION = 1;

    final Path directory;
    final Tuning tuning;
    final RocksDB rocks;

    /** The content, and then the position. */
    private final List<ColumnFamilyHandle> families = new ArrayList<>();

    /** Null until the database is claimed. */
    private LiveLog log;

    private Database(Path directory, Tuning tuning) throws RocksDBException {
        this.directory = directory;
        this.tuning = tuning;
        List<ColumnFamilyDescriptor> present = new ArrayList<>();
        present.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, tuning.content));
        try (Options options = new Options()) {
            if (RocksDB.listColumnFamilies(options, directory.toString()).stream()
                    .anyMatch(name -> Arrays.equals(name, FAMILY))) {
                present.add(new ColumnFamilyDescriptor(FAMILY, tuning.position));
            }
        }
        rocks = RocksDB.open(tuning.database, directory.toString(), present, families);
    }

    static Database open(Path directory) throws IOException, RocksDBException {
        create(directory.toAbsolutePath());
        // Within a process, RocksDB recognizes a locked directory only by its name.
        Path real = directory.toRealPath();
        NativeLibrary.load();
        LogCheck.run(real);
        Tuning tuning = new Tuning();
        Database database;
        try {
            database = new Database(real, tuning);
        } catch (RocksDBException | RuntimeException e) {
            tuning.close();
            throw e;
        }
        try {
            database.claim();
            return database;
        } catch (IOException | RocksDBException | RuntimeException e) {
            try (database) {
                throw e;
            }
        }
    }

    /** Creates a directory durably. RocksDB syncs only what is within it. */
    private static void create(Path directory) throws IOException {
        if (!Files.isDirectory(directory) && directory.getParent() != null) {
            create(directory.getParent());
            Files.createDirectories(directory);
            if (!System.getProperty("os.name").startsWith("Windows")) {
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
                try (FileChannel parent = FileChannel.open(directory.getParent())) {
                    parent.force(true);
                }
            }
        }
    }

    /** Adds the column family only after the check, because another program could not open its database with it. */
    private void claim() throws IOException, RocksDBException {
        boolean hasFamily = families.size() > 1;
        if ((!hasFamily || position().isEmpty()) && lastKey().isPresent()) {
            throw new IOException("the RocksDB in " + directory + " has content that no replica has committed. Name an"
                    + " empty directory, and add the content through commands. If a replica has used this one, it has lost"
                    + " files. " + ADVICE);
        }
        if (!hasFamily) {
            families.add(rocks.createColumnFamily(new ColumnFamilyDescriptor(FAMILY, tuning.position)));
        }
        log = new LiveLog(directory);
    }

    ColumnFamilyHandle content() {
        return families.get(0);
    }

    /** Returns the column family of the position and its pieces. */
    ColumnFamilyHandle own() {
        return families.get(1);
    }

    Optional<byte[]> position() throws IOException, RocksDBException {
        byte[] stored = rocks.get(own(), POSITION);
        if (stored != null && (stored.length == 0 || stored[0] != VERSION)) {
            throw new IOException("the RocksDB in " + directory + " does not have the layout " + VERSION
                    + ". If a newer release has used it, start that release");
        }
        return Optional.ofNullable(stored).map(bytes -> Arrays.copyOfRange(bytes, 1, bytes.length));
    }

    void commit(WriteBatchWithIndex changes, byte[] position) throws IOException, RocksDBException {
        byte[] stored = new byte[1 + position.length];
        stored[0] = VERSION;
        System.arraycopy(position, 0, stored, 1, position.length);
        changes.put(own(), POSITION, stored);
        boolean isShortened = log.isShortened();
        rocks.write(tuning.synced, changes);
        // RocksDB moves a queue's files to its last level unchanged, and drops their tombstones only when a
        // snapshot is released.
        rocks.releaseSnapshot(rocks.getSnapshot());
        if (log.isLost() || isShortened) {
            LOG.warn("another program has deleted or shortened a *.log file of RocksDB. Stop it; a new log begins");
            // The write buffers still have all that the log had.
            flush();
            log.followNewLog();
        }
    }

    /** Writes both column families to tables, atomically. */
    void flush() throws RocksDBException {
        try (FlushOptions options = new FlushOptions()) {
            rocks.flush(options.setWaitForFlush(true).setAllowWriteStall(true), families);
        }
    }

    /**
     * Removes the content.
     *
     * @param isViewed false if no snapshot needs the files. They are then deleted at once, which frees the space for an
     *     import
     */
    void clear(boolean isViewed) throws RocksDBException {
        if (!isViewed) {
            // The position that marks the content as incomplete must not depend on the log when the files are gone.
            flush();
            Optional<byte[]> last = lastKey();
            if (last.isPresent()) {
                rocks.deleteFilesInRanges(content(), List.of(new byte[0], last.get()), true);
            }
        }
        // The deletion of a file can uncover a higher key.
        rocks.deleteRange(content(), tuning.synced, new byte[0], after(lastKey().orElse(new byte[0])));
        if (!isViewed) {
            rocks.compactRange(content());
        }
    }

    private Optional<byte[]> lastKey() throws RocksDBException {
        try (RocksIterator entries = rocks.newIterator(content())) {
            entries.seekToLast();
            entries.status();
            return entries.isValid() ? Optional.of(entries.key()) : Optional.empty();
        }
    }

    /** Returns a sentence to append to the message of an error of RocksDB; empty for other errors. */
    static String adviceFor(Exception cause) {
        if (cause instanceof RocksDBException e && e.getStatus() != null) {
            boolean isDamaged = e.getStatus().getCode() == Status.Code.Corruption
                    || String.valueOf(e.getMessage()).contains("No such file");
            return isDamaged
                    ? ". A file is damaged or missing. " + ADVICE
                    : ". Check the space and the permissions of that directory, and start the node again";
        }
        return "";
    }

    /** Returns the lowest possible key above a key. */
    static byte[] after(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    @Override
    public void close() throws RocksDBException {
        try (tuning) {
            families.forEach(ColumnFamilyHandle::close);
            rocks.closeE();
        }
    }
}
