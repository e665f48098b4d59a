package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Knows the {@code AUTOINCREMENT} tables that have no row id left. SQLite reports an insert into one as a full disk, and
 * may roll the transaction back, so they must be known before.
 */
final class Sequences {
    private static final String COUNTER = "select rowid, cast(seq as integer) from sqlite_sequence where name = ?";

    private final Database database;

    /** Where the counter of a table was last seen, because {@code sqlite_sequence} has no index. */
    private final Map<String, Long> rows = new HashMap<>();

    private List<String> exhausted = List.of();
    private boolean wasReadInTransaction;

    Sequences(Database database) throws SQLException {
        this.database = database;
        // A command can write a counter before its table exists.
        if (!database.run("pragma table_info(sqlite_sequence)").isEmpty()) {
            readAll();
        }
        begin();
    }

    void begin() {
        wasReadInTransaction = false;
    }

    void afterRollback() throws SQLException {
        if (wasReadInTransaction) {
            readAll();
        }
    }

    void afterSchemaChange() throws SQLException {
        if (!exhausted.isEmpty()) {
            readAll();
        }
    }

    /** Follows a statement that may have moved the counter of a table. */
    void read(String table) throws SQLException {
        List<Object[]> counter = database.run(COUNTER + " and rowid = ?", table, rows.get(table));
        if (counter.isEmpty()) {
            // SQLite appends a new counter.
            counter = database.run(COUNTER + " order by rowid desc limit 1", table);
        }
        for (Object[] row : counter) {
            rows.put(table, (Long) row[0]);
            if (Long.valueOf(Long.MAX_VALUE).equals(row[1])) {
                readAll();
            }
        }
    }

    void readAll() throws SQLException {
        wasReadInTransaction = true;
        rows.clear();
        for (Object[] row : database.run("select name, rowid from sqlite_sequence where typeof(name) = 'text'")) {
            rows.putIfAbsent((String) row[0], (Long) row[1]);
        }
        exhausted = database.texts(
                "select name from sqlite_sequence where typeof(name) = 'text' and cast(seq as integer) = ?",
                Long.MAX_VALUE);
    }

    /** Returns one of some tables, which are {@link Token#word}s, that has no further row id. */
    Optional<String> exhaustedIn(Set<String> tables) {
        return exhausted.stream()
                .filter(table -> tables.contains(Token.fold(table)))
                .findFirst();
    }
}
