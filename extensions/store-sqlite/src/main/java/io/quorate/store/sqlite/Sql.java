package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs SQL on a replica's state. Use it only within the command, read or query that received it. Other use is not detected while
 * the replica runs, and throws an {@link IllegalStateException} after it is closed.
 *
 * <p>Each call runs one statement, with one value for each {@code ?}. A value is null, the wrapper of a primitive type, a
 * {@code String}, {@code byte[]}, {@code ByteBuffer}, {@code BitSet}, {@code BigDecimal}, {@code BigInteger}, {@code UUID}, an
 * enum, a {@code java.time} date or time, or an {@code Optional} of these. The manual lists each type's representation. A row's
 * type is one of these types for a single column, or a record whose components are the columns in order.
 *
 * <p>SQLite cannot store NaN or half of a surrogate pair. Both are a mistake in a command or a read, and
 * {@code StateMachineCheck.extremes} finds the commands that let them through. In a migration, they become {@code NULL} and
 * {@code ?}.
 *
 * <p>All methods block, and throw:
 *
 * <ul>
 *   <li>{@link ConstraintException} if the statement violates a constraint. A command also gets it for the other errors
 *       that values cause. The statement then has no effect;
 *   <li>{@link IllegalArgumentException} for a mistake in the statement, its values or the type. This includes SQL that
 *       is not deterministic, that ends the transaction, or that writes or takes more than 5 s within a read. A
 *       {@link io.quorate.api.Report} has no time limit;
 *   <li>{@link java.io.UncheckedIOException} if the database fails.
 * </ul>
 *
 * <p>A command may catch only the first. A mistake fails the command even if it is caught, and the command then has no effect.
 * A database failure degrades the replica, unless it occurs in a report's view. A mistake in a read fails only that read.
 *
 * <h2>Functions</h2>
 *
 * <p>Statements may use SQLite's core, date, mathematical, JSON, aggregate and window functions, except for those that the manual
 * lists as refused. A function that a later version of the library adds is refused. These extensions from {@code sqlite-jdbc} are
 * allowed:
 *
 * <ul>
 *   <li>{@code atn2}, {@code cot}, {@code coth}, {@code square}, {@code stdev}, {@code variance}, {@code leftstr},
 *       {@code rightstr}, {@code reverse}, {@code strfilter}, {@code charindex}, {@code proper}, {@code difference}, {@code fts5},
 *       {@code fts5_insttoken}, {@code rtreedepth} and {@code rtreenode}.
 *   <li>{@code replicate}, {@code padl}, {@code padr} and {@code padc}. The result may take at most a quarter of the heap. Beyond
 *       that, a read fails, and a command stops this replica until it has more heap.
 *   <li>{@code fts5_locale} and {@code rtreecheck}, but only in reads and reports.
 * </ul>
 *
 * <p>In a command, {@code replicate}, {@code padl}, {@code padr}, {@code padc}, {@code rightstr}, {@code strfilter} and
 * {@code proper} throw a {@link ConstraintException} instead of returning malformed UTF-8.
 *
 * <h2>Rebuilt indexes</h2>
 *
 * <p>In a few cases, SQLite writes keys into an index that do not match the rows. Quorate then rebuilds the index after the
 * statement, which reads the whole table. The usual case is an index that passes a column to {@code json_array},
 * {@code json_object}, {@code json_quote}, {@code json_set} or a similar function, directly or through a generated column. Such an
 * index is rebuilt after each statement that may write the result of a JSON function into the column. To avoid that, pass the JSON
 * as a value, or wrap the column in the index, as in {@code json_array(json(doc))}. Indexes over {@code json_extract}, {@code ->}
 * and {@code ->>} are not affected.
 *
 * <p>A rebuilt unique index can turn out to contain a duplicate key, for instance from {@code '[1]'} and {@code json('[1]')}. The
 * command then fails, as it does if the index's expression raises an error for a stored row.
 */
public final class Sql {
    private final Transaction transaction;
    private final boolean isReadOnly;

    Sql(Transaction transaction, boolean isReadOnly) {
        this.transaction = transaction;
        this.isReadOnly = isReadOnly;
    }

    /** Returns an object for the same transaction, with the rules for reads. */
    Sql forReads() {
        return new Sql(transaction, true);
    }

    /** Runs a statement whose columns are not known in advance. */
    <T> T run(String sql, Transaction.Reader<T> reader) {
        return transaction.run(isReadOnly, sql, new Object[0], reader);
    }

    /**
     * Runs a statement that changes rows or the schema.
     *
     * @param sql one statement
     * @param values its parameters
     * @return the number of rows inserted, updated or deleted, excluding changes by triggers and foreign keys
     */
    public long update(String sql, Object... values) {
        return transaction.run(isReadOnly, sql, values, statement -> {
            while (statement.hasRow()) {
                statement.next();
            }
            return statement.changes();
        });
    }

    /**
     * Runs a statement that returns exactly one row.
     *
     * @param type the row type
     * @param sql one statement
     * @param values its parameters
     * @param <T> the row type
     * @return the row; null if its single column is {@code NULL}
     */
    public <T> T one(Class<T> type, String sql, Object... values) {
        return transaction.run(isReadOnly, sql, values, statement -> {
            List<T> rows = atMostOne(type, statement);
            if (rows.isEmpty()) {
                throw new IllegalArgumentException("the statement has returned no row: use optional(...)");
            }
            return rows.get(0);
        });
    }

    /**
     * Runs a statement that returns at most one row.
     *
     * @param type the row type
     * @param sql one statement
     * @param values its parameters
     * @param <T> the row type
     * @return empty if there is no row, or if its single column is {@code NULL}
     */
    public <T> Optional<T> optional(Class<T> type, String sql, Object... values) {
        return transaction.run(isReadOnly, sql, values, statement -> {
            List<T> rows = atMostOne(type, statement);
            return rows.isEmpty() ? Optional.empty() : Optional.ofNullable(rows.get(0));
        });
    }

    /**
     * Runs a statement that returns any number of rows.
     *
     * @param type the row type
     * @param sql one statement
     * @param values its parameters
     * @param <T> the row type
     * @return a new list of all rows, with null for a single column that is {@code NULL}
     */
    public <T> List<T> list(Class<T> type, String sql, Object... values) {
        return transaction.run(isReadOnly, sql, values, statement -> rows(type, statement, Integer.MAX_VALUE));
    }

    private static <T> List<T> atMostOne(Class<T> type, Prepared statement) throws SQLException {
        List<T> rows = rows(type, statement, 1);
        if (statement.hasRow()) {
            throw new IllegalArgumentException("the statement has returned several rows: use list(...)");
        }
        return rows;
    }

    private static <T> List<T> rows(Class<T> type, Prepared statement, int limit) throws SQLException {
        RowType<T> rowType = new RowType<>(type, statement);
        List<T> rows = new ArrayList<>();
        while (statement.hasRow() && rows.size() < limit) {
            rows.add(rowType.convert(statement.row()));
            statement.next();
        }
        return rows;
    }
}
