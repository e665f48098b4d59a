package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.sqlite.SQLiteLimits;
import org.sqlite.core.Codes;

/**
 * Keeps {@code LIKE} and {@code GLOB} from ending the process. They recurse for each wildcard, and the longest patterns that
 * SQLite allows overflow the stack of a Java thread. A connection therefore refuses long patterns, and a statement that
 * needs one runs again on a thread with a large stack.
 */
final class LongPatterns {
    private static final int USUAL_BYTES = 1_000;
    private static final int LIBRARY_BYTES = 50_000;
    private static final long STACK_BYTES = 32 << 20;

    /** One statement, which SQLite undoes if a function fails. */
    interface Statement<T> {
        T run() throws SQLException;
    }

    private LongPatterns() {}

    /** Call it once for each connection that evaluates expressions of the application. */
    static void refuseIn(Database database) throws SQLException {
        allow(database, USUAL_BYTES);
    }

    /** Returns whether the indexes of a table may need a pattern in the middle of a change. */
    static boolean occurIn(Schema schema, Schema.Entry table) {
        Stream<String> indexes = schema.indexesOf(table).stream().map(Schema.Entry::sql);
        List<TableText.Generated> columns =
                table.mentions("like", "glob") ? table.text().generatedColumns() : List.of();
        return Stream.concat(indexes, columns.stream().map(TableText.Generated::expression))
                .map(Token::words)
                .anyMatch(words -> words.contains("like") || words.contains("glob"));
    }

    /** Runs a change of such a table. SQLite takes a change of one row for safe, and keeps no journal to undo it. */
    static <T> T runWithSavepoint(Database database, Statement<T> statement) throws SQLException {
        database.run("savepoint pattern");
        try {
            T result = run(database, statement, () -> database.run("rollback to pattern"));
            database.run("release pattern");
            return result;
        } catch (SQLException e) {
            // After all other errors, the transaction is never committed.
            if (e.getErrorCode() == Codes.SQLITE_CONSTRAINT) {
                database.run("release pattern");
            }
            throw e;
        }
    }

    static <T> T run(Database database, Statement<T> statement) throws SQLException {
        return run(database, statement, () -> null);
    }

    /** Runs a statement that needs more than SQLite to undo its first attempt. */
    static <T> T run(Database database, Statement<T> statement, Statement<?> undo) throws SQLException {
        try {
            return statement.run();
        } catch (SQLException e) {
            if (e.getErrorCode() != Codes.SQLITE_ERROR
                    || !String.valueOf(e.getMessage()).contains("pattern too complex")) {
                throw e;
            }
        }
        undo.run();
        allow(database, LIBRARY_BYTES);
        try {
            return onLargeStack(statement);
        } finally {
            allow(database, USUAL_BYTES);
        }
    }

    /** Runs a statement without parameters and rows. */
    static void run(Database database, String sql) throws SQLException {
        run(database, () -> database.run(sql));
    }

    private static void allow(Database database, int bytes) throws SQLException {
        database.connection().setLimit(SQLiteLimits.SQLITE_LIMIT_LIKE_PATTERN_LENGTH, bytes);
    }

    private static <T> T onLargeStack(Statement<T> statement) throws SQLException {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable task = () -> {
            try {
                result.complete(statement.run());
            } catch (SQLException | RuntimeException | Error e) {
                result.completeExceptionally(new CompletionException(e));
            }
        };
        new Thread(null, task, "quorate-sqlite-pattern", STACK_BYTES).start();
        try {
            // An interrupt must not end the wait, because the other thread still uses the connection.
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof SQLException cause) {
                throw cause;
            }
            if (e.getCause() instanceof Error cause) {
                throw cause;
            }
            throw (RuntimeException) e.getCause();
        }
    }
}
