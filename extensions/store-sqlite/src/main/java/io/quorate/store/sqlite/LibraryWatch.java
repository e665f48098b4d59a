package io.quorate.store.sqlite;

import io.quorate.api.Store;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.sqlite.core.Codes;

/**
 * Describes the SQLite of this process, and compares it with the one that has written to a database last. Each commit
 * leaves the number of its version in {@code application_id}. The format of the file has a place for that number, too, but
 * SQL cannot read it, and a copy of the file may have an older one than its WAL.
 */
final class LibraryWatch implements Closeable {
    private static final int VERSION_IN_HEADER = 96;

    private int version;
    private boolean isNoted;

    /** Null unless the header was read. It stays open until SQLite has closed, because closing it ends the locks of SQLite. */
    private RandomAccessFile header;

    /** Examines a database that has just been opened and checkpointed. */
    Store.Library begin(Database database, Path file, boolean hasCommit) throws SQLException, IOException {
        String name = database.texts("select sqlite_version()").get(0);
        version = number(name);
        int last = ((Long) database.run("pragma application_id").get(0)[0]).intValue();
        isNoted = last == version;
        if (last == 0 && hasCommit) {
            // Release 0.2.0 notes nothing.
            header = new RandomAccessFile(file.toFile(), "r");
            header.seek(VERSION_IN_HEADER);
            last = header.readInt();
        }
        return new Store.Library("SQLite " + name, hasCommit && last != version, defect(name));
    }

    /** Returns 3049001 for 3.49.1, as SQLite does. */
    static int number(String name) {
        String[] parts = name.split("\\.", -1);
        return Integer.parseInt(parts[0]) * 1_000_000 + Integer.parseInt(parts[1]) * 1_000 + Integer.parseInt(parts[2]);
    }

    /** Adds the note to the open transaction, which is about to be committed. */
    void beforeCommit(Database database) throws SQLException {
        if (!isNoted) {
            database.run("pragma application_id = " + version);
            isNoted = true;
        }
    }

    private static Optional<String> defect(String name) throws SQLException {
        return damagesIndexes()
                ? Optional.of(
                        "SQLite " + name + " damages an index if a command catches the exception of a REPLACE with"
                                + " a wrong type in a STRICT table, unless commands fail alone: use sqlite-jdbc"
                                + " 3.54.1.0 or newer on all nodes")
                : Optional.empty();
    }

    /** Tries the defect out, because a list of versions would miss those that were never tested. */
    private static boolean damagesIndexes() throws SQLException {
        try (Database trial = Database.inMemory()) {
            trial.run("begin");
            trial.run("create table t(id integer primary key, name text unique, age integer) strict");
            trial.run("insert into t values (1, 'a', 1)");
            try {
                trial.run("replace into t values (1, 'a', 'text')");
            } catch (SQLException e) {
                if (e.getErrorCode() != Codes.SQLITE_CONSTRAINT) {
                    throw e;
                }
            }
            return !trial.texts("pragma integrity_check").equals(List.of("ok"));
        }
    }

    @Override
    public void close() throws IOException {
        if (header != null) {
            header.close();
        }
    }
}
