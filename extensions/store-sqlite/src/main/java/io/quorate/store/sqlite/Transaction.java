package io.quorate.store.sqlite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteCommitListener;
import org.sqlite.SQLiteUpdateListener;
import org.sqlite.core.Codes;

/**
 * The open transaction, in which the SQL of the application runs. It remembers the first failure and runs nothing after
 * it: SQLite may have rolled back, and would then commit each further statement at once.
 *
 * <p>A replica uses it from one thread at a time. The lock is for an {@link Sql} that has leaked to another thread, which
 * must not disturb a statement, a commit or an import.
 */
final class Transaction {
    private static final int CACHED_STATEMENTS = 256;
    private static final int STEPS_BETWEEN_CLOCK_READS = 10_000;
    private static final int QUOTED_CHARACTERS = 300;

    private static final String LARGEST_ROW_ID = "the row id " + Long.MAX_VALUE + " is refused, because SQLite would"
            + " choose the next ones at random: declare the table WITHOUT ROWID";

    /** The errors that a statement causes on every replica. All others are failures of this database. */
    private static final Set<Integer> MISTAKES =
            Set.of(Codes.SQLITE_ERROR, Codes.SQLITE_TOOBIG, Codes.SQLITE_MISMATCH, Codes.SQLITE_LOCKED);

    private static final Set<Class<?>> BOUND_DIRECTLY =
            Set.of(Long.class, Integer.class, Double.class, String.class, byte[].class);

    private final Database database;
    private final Duration readLimit;
    private final Map<String, Cached> cache = new LinkedHashMap<>();
    private final SQLiteUpdateListener rowIds = (type, schema, table, rowId) -> noteRow(rowId);

    private boolean isOpen;
    private boolean isClosed;
    private boolean isReading;
    private long readBegin;
    private boolean hasLargestRowId;

    /** An {@link UncheckedIOException} of the database, or the mistake of a command. Null until then. */
    private RuntimeException failure;

    private record Cached(SqlText text, Prepared statement) {}

    /** Consumes a statement that has run up to its first row. */
    interface Reader<T> {
        T read(Prepared statement) throws SQLException;
    }

    /** Work of the store itself. */
    interface Work {
        void run() throws SQLException, IOException;
    }

    Transaction(Database database, Duration readLimit) throws SQLException {
        this.database = database;
        this.readLimit = readLimit;
        database.connection().addCommitListener(new SQLiteCommitListener() {
            @Override
            public void onCommit() {
                isOpen = false;
            }

            @Override
            public void onRollback() {
                isOpen = false;
            }
        });
        ProgressHandler.setHandler(database.connection(), STEPS_BETWEEN_CLOCK_READS, new ProgressHandler() {
            @Override
            protected int progress() {
                return isReading && System.nanoTime() - readBegin > readLimit.toNanos() ? 1 : 0;
            }
        });
        database.connection().addUpdateListener(rowIds);
        begin();
    }

    private void begin() throws SQLException {
        database.run("begin immediate");
        isOpen = true;
    }

    /** Runs work that ends the transaction, and begins the next one. */
    synchronized void end(Work work) throws IOException {
        check();
        try {
            work.run();
            begin();
        } catch (SQLException e) {
            throw broken(Database.failure(e)).getCause();
        } catch (IOException e) {
            throw broken(e).getCause();
        }
    }

    /** Rolls back, and runs work that has its own transactions, without the checks for commands and foreign keys. */
    void replace(Work work) throws IOException {
        end(() -> {
            database.run("rollback");
            database.connection().removeUpdateListener(rowIds);
            database.run("pragma foreign_keys = off");
            work.run();
            database.run("pragma foreign_keys = on");
            database.connection().addUpdateListener(rowIds);
        });
    }

    /** Throws the first failure, if there was one. */
    synchronized void check() throws IOException {
        if (failure == null && !isOpen) {
            failure = new UncheckedIOException(new IOException("the transaction of SQLite has ended"));
        }
        if (failure instanceof UncheckedIOException e) {
            throw new IOException(e.getCause().getMessage(), e);
        }
        if (failure != null) {
            throw new IllegalStateException(
                    "a command may catch only ConstraintException, but a statement has failed: " + failure.getMessage(),
                    failure);
        }
    }

    /** Waits for a running statement, and refuses all later ones. */
    synchronized void close() {
        isClosed = true;
    }

    /** Runs a statement of the application. */
    synchronized <T> T run(boolean isRead, String sql, Object[] values, Reader<T> reader) {
        if (isClosed) {
            throw new IllegalStateException(
                    "the SQLite database is closed. Use Sql only within a command, a query or a read");
        }
        try {
            check();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            return execute(isRead, sql, values, reader);
        } catch (SQLException e) {
            throw translate(isRead, sql, e);
        } catch (RuntimeException e) {
            throw mistake(isRead, sql, e.getMessage(), e);
        } catch (Error e) {
            if (!isRead) {
                failure = new UncheckedIOException(new IOException("a statement was stopped by " + e, e));
            }
            throw e;
        }
    }

    private <T> T execute(boolean isRead, String sql, Object[] values, Reader<T> reader) throws SQLException {
        Cached cached = take(sql);
        try {
            cached.text.checkUse(isRead);
            isReading = isRead;
            readBegin = isRead ? System.nanoTime() : 0;
            cached.statement.start(bindable(values));
            T result = reader.read(cached.statement);
            if (hasLargestRowId) {
                throw new IllegalArgumentException(LARGEST_ROW_ID);
            }
            return result;
        } finally {
            isReading = false;
            putBack(sql, cached);
        }
    }

    private void noteRow(long rowId) {
        hasLargestRowId |= rowId == Long.MAX_VALUE;
    }

    private Cached take(String sql) throws SQLException {
        Cached cached = cache.remove(sql);
        if (cached != null) {
            return cached;
        }
        // The check comes first, because some pragmas take effect when they are prepared.
        SqlText text = SqlText.of(sql);
        return new Cached(text, new Prepared(database.connection().prepareStatement(sql), text.changesRows()));
    }

    private void putBack(String sql, Cached cached) throws SQLException {
        cached.statement.reset();
        if (!cached.statement.isOpen() || cache.putIfAbsent(sql, cached) != null) {
            cached.statement.close();
        } else if (cache.size() > CACHED_STATEMENTS) {
            cache.remove(cache.keySet().iterator().next()).statement.close();
        }
    }

    private static Object[] bindable(Object[] values) {
        // Java passes a lone null as the array.
        Object[] bound = new Object[values == null ? 1 : values.length];
        for (int i = 0; values != null && i < values.length; i++) {
            Object value = values[i] instanceof Boolean flag ? (Object) (flag ? 1 : 0) : values[i];
            if (value != null && !BOUND_DIRECTLY.contains(value.getClass())) {
                throw new IllegalArgumentException(
                        "value " + (i + 1) + " is a " + value.getClass().getTypeName()
                                + ": pass a Long, Integer, Double, Boolean, String, byte[] or null");
            }
            bound[i] = value;
        }
        return bound;
    }

    private RuntimeException translate(boolean isRead, String sql, SQLException e) {
        int code = e.getErrorCode();
        if (isOpen && code == Codes.SQLITE_CONSTRAINT) {
            return hasLargestRowId ? mistake(isRead, sql, LARGEST_ROW_ID, e) : new ConstraintException(reason(e), e);
        }
        if (isOpen && code == Codes.SQLITE_INTERRUPT) {
            String reason = "a statement of a read may take " + readLimit.toMillis()
                    + " ms, because commands wait for it:" + " add an index, or read fewer rows";
            return mistake(isRead, sql, reason, e);
        }
        if (isOpen && MISTAKES.contains(code)) {
            return mistake(isRead, sql, withAdvice(reason(e)), e);
        }
        return broken(Database.failure(e));
    }

    /** Returns the message of SQLite, which the driver puts in parentheses after a general one. */
    private static String reason(SQLException e) {
        String message = String.valueOf(e.getMessage());
        int begin = message.indexOf(" (");
        return begin >= 0 && message.endsWith(")") ? message.substring(begin + 2, message.length() - 1) : message;
    }

    private static String withAdvice(String reason) {
        return reason.startsWith("no such table")
                ? reason + ". Check its name. In a new database, first propose the command that creates the table"
                : reason;
    }

    private RuntimeException mistake(boolean isRead, String sql, String reason, Exception cause) {
        String quoted =
                sql != null && sql.length() > QUOTED_CHARACTERS ? sql.substring(0, QUOTED_CHARACTERS) + "..." : sql;
        var mistake = new IllegalArgumentException(reason + " (in: " + quoted + ")", cause);
        if (!isRead && failure == null) {
            failure = mistake;
        }
        return mistake;
    }

    private UncheckedIOException broken(IOException cause) {
        var broken = new UncheckedIOException(cause);
        failure = broken;
        return broken;
    }
}
