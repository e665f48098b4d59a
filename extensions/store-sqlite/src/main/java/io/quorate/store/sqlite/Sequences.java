package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Knows the {@code AUTOINCREMENT} tables that have no row id left. SQLite reports an insert into one as a full disk, and
 * may roll the transaction back, so they must be known before.
 */
final class Sequences {
    private final Database database;
    private final List<TableText> tables;
    private final boolean skipsRows;
    private List<String> exhausted = List.of();

    Sequences(Database database, Schema schema) throws SQLException {
        this.database = database;
        tables = schema.tablesThatMention("autoincrement");
        skipsRows = tables.stream().anyMatch(table -> Token.words(table.sql()).contains("ignore"));
        refresh();
    }

    boolean exist() {
        return !tables.isEmpty();
    }

    /** Returns whether a statement with this {@link Schema#reach} needs a {@link #refresh}. */
    boolean mayBeExhaustedBy(Set<String> reach) {
        // A row with the largest id is refused. So a counter gets there only directly, or by a row that is skipped.
        boolean maySkip = skipsRows || reach.contains("ignore") || reach.contains("conflict");
        return reach.contains("sqlite_sequence")
                || (maySkip && tables.stream().anyMatch(table -> reach.contains(Token.fold(table.name()))));
    }

    void refresh() throws SQLException {
        if (exist()) {
            exhausted = database.texts(
                    "select name from sqlite_sequence where typeof(name) = 'text' and cast(seq as integer) = ?",
                    Long.MAX_VALUE);
        }
    }

    /** Returns a table without a further row id that a statement with this {@link Schema#reach} may use. */
    Optional<String> exhaustedIn(Set<String> reach) {
        return exhausted.stream()
                .filter(table -> reach.contains(Token.fold(table)))
                .findFirst();
    }
}
