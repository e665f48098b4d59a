package io.quorate.store.sqlite;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;
import org.sqlite.core.SafeStmtPtr;

/**
 * A prepared statement and its present row. It uses the layer of the driver below JDBC, which has the storage type of each
 * value, and does not fetch the names of the columns for each execution.
 */
final class Prepared implements AutoCloseable {
    private final String sql;
    private final PreparedStatement statement;
    private final CoreStatement core;
    private final SafeStmtPtr pointer;
    private final int parameters;
    private final boolean changesRows;
    private boolean hasRow;

    /** Null until a row has more columns than its type. */
    private AddedColumns addedColumns;

    /** Text as SQLite stores it, which need not be valid UTF-8. */
    static final class RawText {
        final byte[] bytes;

        RawText(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    Prepared(Database database, String sql, boolean changesRows) throws SQLException {
        this.sql = sql;
        this.statement = database.connection().prepareStatement(sql);
        this.core = (CoreStatement) statement;
        this.pointer = core.pointer;
        this.parameters = statement.getParameterMetaData().getParameterCount();
        this.changesRows = changesRows;
    }

    /** Binds values, and runs up to the first row. A statement with rows, or after an error, needs {@link #reset}. */
    void start(Object... values) throws SQLException {
        if (values.length != parameters) {
            throw new IllegalArgumentException(
                    "the statement has " + parameters + " parameters, but got " + values.length + " values");
        }
        hasRow = core.getDatabase().execute(core, values);
    }

    int parameters() {
        return parameters;
    }

    boolean hasRow() {
        return hasRow;
    }

    void next() throws SQLException {
        int code = pointer.safeRunInt(DB::step);
        hasRow = code == Codes.SQLITE_ROW;
        if (!hasRow && code != Codes.SQLITE_DONE) {
            core.getDatabase().throwex(code);
        }
    }

    int columns() throws SQLException {
        return pointer.safeRunInt(DB::column_count);
    }

    AddedColumns addedColumns() throws SQLException {
        if (addedColumns == null) {
            List<AddedColumns.Column> columns = new ArrayList<>();
            for (int i = 0; i < columns(); i++) {
                int column = i;
                columns.add(pointer.safeRun((db, handle) ->
                        new AddedColumns.Column(db.column_table_name(handle, column), db.column_name(handle, column))));
            }
            addedColumns = new AddedColumns(sql, columns);
        }
        return addedColumns;
    }

    /** Returns each column as null, {@code Long}, {@code Double}, {@code String} or {@code byte[]}. */
    Object[] row() throws SQLException {
        return row(false);
    }

    /** Returns the same as {@link #row()}, but text as {@link RawText}. */
    Object[] rawRow() throws SQLException {
        return row(true);
    }

    private Object[] row(boolean isRaw) throws SQLException {
        return pointer.safeRun((db, handle) -> {
            Object[] row = new Object[db.column_count(handle)];
            for (int i = 0; i < row.length; i++) {
                row[i] = switch (db.column_type(handle, i)) {
                    case Codes.SQLITE_INTEGER -> db.column_long(handle, i);
                    case Codes.SQLITE_FLOAT -> db.column_double(handle, i);
                    case Codes.SQLITE_TEXT ->
                        isRaw ? new RawText(db.column_blob(handle, i)) : db.column_text(handle, i);
                    case Codes.SQLITE_BLOB -> db.column_blob(handle, i);
                    default -> null;
                };
            }
            return row;
        });
    }

    /** Returns the number of changed rows. For other statements, SQLite would repeat the number of an earlier one. */
    long changes() throws SQLException {
        return changesRows ? core.getDatabase().changes() : 0;
    }

    /** Returns false if the driver has closed the statement, which it does after most errors. */
    boolean isOpen() {
        return !pointer.isClosed();
    }

    /** Ends an execution, and releases its values. */
    void reset() throws SQLException {
        if (isOpen()) {
            pointer.safeRunInt(DB::reset);
            pointer.safeRunInt(DB::clear_bindings);
        }
    }

    @Override
    public void close() throws SQLException {
        reset();
        statement.close();
    }
}
