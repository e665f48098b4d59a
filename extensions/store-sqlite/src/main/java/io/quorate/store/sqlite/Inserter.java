package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** Inserts the values of {@link Prepared#rawRow} into a table. No conflict clause of the table skips or changes a row. */
final class Inserter implements AutoCloseable {
    /** Text arrives as a blob in the first parameter, which keeps its bytes. Other values use the second. */
    private static final String VALUE = "coalesce(cast(? as text), ?)";

    private final Database database;
    private final String sql;
    private Prepared statement;

    Inserter(Database database, String table, List<String> columns) throws SQLException {
        this.database = database;
        sql = "insert or abort into " + Database.quote(table) + "(" + quoteAll(columns) + ") values("
                + String.join(",", Collections.nCopies(columns.size(), VALUE)) + ")";
        statement = database.prepare(sql);
    }

    static String quoteAll(List<String> columns) {
        return columns.stream().map(Database::quote).collect(Collectors.joining(","));
    }

    void insert(Object[] row) throws SQLException {
        Object[] parameters = new Object[2 * row.length];
        for (int i = 0; i < row.length; i++) {
            if (row[i] instanceof Prepared.RawText text) {
                parameters[2 * i] = text.bytes;
            } else {
                parameters[2 * i + 1] = row[i];
            }
        }
        LongPatterns.run(database, () -> start(parameters));
    }

    private Void start(Object[] parameters) throws SQLException {
        if (!statement.isOpen()) {
            statement = database.prepare(sql);
        }
        try {
            statement.start(parameters);
            return null;
        } catch (SQLException e) {
            statement.close();
            throw e;
        }
    }

    @Override
    public void close() throws SQLException {
        statement.close();
    }
}
