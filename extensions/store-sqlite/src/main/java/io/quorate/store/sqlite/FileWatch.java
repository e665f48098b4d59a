package io.quorate.store.sqlite;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.core.Codes;

/**
 * Ensures that a commit is in the files that the next start finds. It only reads their attributes, because closing one of
 * them would end the POSIX locks of SQLite.
 *
 * <p>After a checkpoint, the database file has pages of recent commits. With a shortened WAL, SQLite would mix them with
 * older ones. So {@code user_version} counts the commits, and the note in the lock file has the count at the last
 * checkpoint, which {@link FileCheck} demands. The note needs no sync, because an older one only demands less.
 */
final class FileWatch implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SqliteStore.class);

    private final Path file;
    private final DirectoryLock lock;
    private final Runnable closeViews;
    private final Seen seenLock;

    /** Null until {@link #begin}. */
    private Seen seenFile;

    private Seen seenWal = Seen.MISSING;
    private Seen seenIndex = Seen.MISSING;
    private int commits;
    private boolean isSound;

    /** The attributes of a file. As long as it is open, no other file gets its key. */
    private record Seen(Object key, long size, FileTime changed) {
        static final Seen MISSING = new Seen("missing", 0, FileTime.fromMillis(0));

        static Seen of(Path file) throws IOException {
            try {
                BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                // Windows has no keys, and lets nobody replace these files.
                return new Seen(
                        Objects.requireNonNullElse(found.fileKey(), ""), found.size(), found.lastModifiedTime());
            } catch (NoSuchFileException e) {
                return MISSING;
            }
        }

        boolean isSameFile(Seen other) {
            return key.equals(other.key);
        }
    }

    FileWatch(Path file, DirectoryLock lock, Runnable closeViews) throws IOException {
        this.file = file;
        this.lock = lock;
        this.closeViews = closeViews;
        seenLock = Seen.of(lock.file());
    }

    static Path sibling(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    /** Returns the count of commits, which may overflow. Release 0.2.0 leaves it unchanged. */
    static int lastCommit(Database database) throws SQLException {
        return ((Long) database.run("pragma user_version").get(0)[0]).intValue();
    }

    /** Begins to watch the files of a database that has just been opened and checkpointed. */
    void begin(Database database) throws IOException, SQLException {
        seenFile = Seen.of(file);
        followWal(database);
        lock.setNote(commits);
        lock.sync(); // The former note may be that of another database.
        isSound = true;
    }

    /** Looks at the files after an import, which has either kept the WAL, or has left WAL mode and begun a new one. */
    void afterImport(Database database) throws IOException, SQLException {
        lastCommit(database); // Only a read creates the files.
        Seen wal = Seen.of(sibling(file, "-wal"));
        if (!wal.isSameFile(Seen.MISSING) && wal.size == 0) {
            followWal(database);
        }
        settle(database);
    }

    private void followWal(Database database) throws IOException, SQLException {
        commits = lastCommit(database); // Only a read creates the files.
        seenWal = Seen.of(sibling(file, "-wal"));
        seenIndex = Seen.of(sibling(file, "-shm"));
    }

    /** Commits the open transaction, and fails unless a restart would find it. */
    void commit(Database database) throws IOException, SQLException {
        isSound = false;
        Seen wal = Seen.of(sibling(file, "-wal"));
        if (lookAtFile().size < seenFile.size || (wal.isSameFile(seenWal) && wal.size < seenWal.size)) {
            throw new IOException("another program has shortened " + file + " or its WAL. " + Database.ADVICE);
        }
        commits++;
        database.run("pragma user_version = " + commits);
        database.run("commit");
        settle(database);
        isSound = true;
    }

    /** Looks at the files after a transaction of the store. */
    void settle(Database database) throws IOException, SQLException {
        Seen before = seenFile;
        seenFile = lookAtFile();
        Seen wal = Seen.of(sibling(file, "-wal"));
        if (isReplaced(wal)) {
            closeViews.run(); // A reader would prevent the renewal.
            renewWal(database);
        } else {
            seenWal = wal;
            if (!seenFile.equals(before)) {
                lock.setNote(commits);
            }
        }
    }

    /** Returns the size of the WAL, and fails if a new connection would open other files than the store has. */
    long checkForReader() throws IOException {
        lookAtFile();
        Seen wal = Seen.of(sibling(file, "-wal"));
        if (isReplaced(wal)) {
            throw new IOException("another program has deleted or replaced the write-ahead log of " + file);
        }
        return wal.size;
    }

    private boolean isReplaced(Seen wal) throws IOException {
        return !wal.isSameFile(seenWal) || !Seen.of(sibling(file, "-shm")).isSameFile(seenIndex);
    }

    private Seen lookAtFile() throws IOException {
        Seen found = Seen.of(file);
        if (!found.isSameFile(seenFile)) {
            throw new IOException("another program has deleted or replaced " + file + ". " + Database.ADVICE);
        }
        if (!Seen.of(lock.file()).isSameFile(seenLock)) {
            throw new IOException("another program has deleted or replaced " + lock.file()
                    + ", which keeps other replicas out. Restart the node");
        }
        return found;
    }

    /** Copies the deleted WAL, which SQLite still has open, into the database file, and begins a new one. */
    private void renewWal(Database database) throws IOException, SQLException {
        LOG.warn(
                "another program has deleted or replaced the write-ahead log of {}. Stop that program; a new log begins",
                file);
        lock.setNote(commits + 1); // After a crash during this checkpoint, no WAL could complete it.
        lock.sync();
        try {
            database.run("pragma journal_mode = delete");
        } catch (SQLException e) {
            if (e.getErrorCode() == Codes.SQLITE_BUSY) {
                lock.setNote(commits); // Nothing was copied yet, and the close will do that.
            }
            throw new IOException(
                    "another program has deleted or replaced the WAL of " + file + " or its index, and no new one can"
                            + " begin: " + e.getMessage()
                            + ". End all programs that use the database, and restart the node",
                    e);
        }
        lock.setNote(commits);
        lock.sync();
        SqliteStore.useWal(database);
        followWal(database);
        seenFile = lookAtFile();
    }

    /** Removes the note after SQLite has closed, if the database file is complete without a WAL. */
    @Override
    public void close() throws IOException {
        if (isSound && Files.notExists(sibling(file, "-wal"))) {
            lock.setNote(0);
        }
    }
}
