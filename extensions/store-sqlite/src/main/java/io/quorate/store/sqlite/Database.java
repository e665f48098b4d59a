package io.quorate.store.sqlite;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteOpenMode;

/** A connection for the store's own SQL. Transactions begin and end only by statements. */
final class Database implements AutoCloseable {
    /** The table of the position. */
    static final String POSITION = "quorate_position";

    /** Selects the application's rows of {@code sqlite_schema}. */
    static final String OF_APPLICATION = "name not like 'sqlite\\_%' escape '\\' and name <> '" + POSITION + "'";

    /** What an operator can do about lost or damaged files. */
    static final String ADVICE =
            "Stop the node if it runs, and bring back all files of its state directory, or move that"
                    + " directory away. The next start then rebuilds the database from the log and the snapshots, or tells you to"
                    + " replace the node";

    private final SQLiteConnection connection;

    private Database(String name, boolean isReadOnly) throws SQLException {
        NativeLibrary.load();
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(isReadOnly);
        // The application can switch the shared cache on for the whole process. A view would then lock tables.
        config.setOpenMode(SQLiteOpenMode.PRIVATECACHE);
        config.setBusyTimeout(10_000);
        connection = (SQLiteConnection) config.createConnection("jdbc:sqlite:" + name);
        // Otherwise the driver tries to begin and commit a transaction after each statement.
        connection.getConnectionConfig().setAutoCommit(false);
    }

    static Database writing(Path file) throws SQLException {
        return new Database(file.toUri().toASCIIString(), false);
    }

    static Database reading(Path file) throws SQLException {
        return new Database(file.toUri().toASCIIString(), true);
    }

    /** Opens a connection with a read transaction, which keeps the content of the last commit. */
    static Database atLastCommit(Path file) throws SQLException {
        Database database = reading(file);
        try {
            database.run("begin");
            // Only the first read fixes the content.
            database.run("select 1 from sqlite_schema limit 1");
            return database;
        } catch (SQLException e) {
            database.close();
            throw e;
        }
    }

    static Database inMemory() throws SQLException {
        return new Database(":memory:", false);
    }

    SQLiteConnection connection() {
        return connection;
    }

    Prepared prepare(String sql) throws SQLException {
        return new Prepared(this, sql, false);
    }

    /** Runs a statement, and returns all its rows. */
    List<Object[]> run(String sql, Object... values) throws SQLException {
        try (Prepared statement = prepare(sql)) {
            List<Object[]> rows = new ArrayList<>();
            for (statement.start(values); statement.hasRow(); statement.next()) {
                rows.add(statement.row());
            }
            return rows;
        }
    }

    /** Runs a statement, and returns its first column. */
    List<String> texts(String sql, Object... values) throws SQLException {
        return run(sql, values).stream().map(row -> (String) row[0]).toList();
    }

    /** Returns the number of rows that this connection has changed. A rollback does not lower it. */
    long totalChanges() throws SQLException {
        return connection.getDatabase().total_changes();
    }

    static String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    static IOException failure(Throwable cause) {
        return new IOException("SQLite has failed: " + describe(cause), cause);
    }

    /** Returns the message of an error, with advice if it reports damage. */
    static String describe(Throwable cause) {
        boolean isDamage = cause instanceof SQLException e
                && (e.getErrorCode() == SQLiteErrorCode.SQLITE_CORRUPT.code
                        || e.getErrorCode() == SQLiteErrorCode.SQLITE_NOTADB.code);
        return cause.getMessage() + (isDamage ? ". " + ADVICE : "");
    }

    /** Closes all statements, and rolls an open transaction back. */
    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
