package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.sqlite.core.Codes;

/**
 * Does what must follow a statement of a command, so that this database goes on like one that was opened again or imported.
 * An instance is valid until the schema changes.
 */
final class Upkeep {
    private static final Set<String> BARE_VALUES = Set.of("true", "false", "rowid", "oid");

    private final Database database;
    private final Schema schema;
    private final List<FragileIndex> fragile;
    private final Sequences sequences;
    private final Set<String> tablesWithPatterns;

    /** What each run of a statement needs. Usually nothing. */
    record Steps(boolean needsSavepoint, List<FragileIndex> rebuilt, boolean readsSequences) {
        static final Steps NONE = new Steps(false, List.of(), false);

        boolean followStatement() {
            return !rebuilt.isEmpty() || readsSequences;
        }
    }

    Upkeep(Database database) throws SQLException {
        this.database = database;
        schema = new Schema(database);
        fragile = FragileIndex.all(database, schema);
        sequences = new Sequences(database, schema);
        tablesWithPatterns = LongPatterns.tablesWithPatterns(schema);
    }

    Schema schema() {
        return schema;
    }

    /** Returns the steps for a statement that changes rows. */
    Steps stepsFor(String sql) {
        if (fragile.isEmpty() && !sequences.exist() && tablesWithPatterns.isEmpty()) {
            return Steps.NONE;
        }
        Set<String> reach = schema.reach(sql);
        return new Steps(
                !Collections.disjoint(reach, tablesWithPatterns),
                fragile.stream().filter(index -> index.suffersFrom(reach)).toList(),
                sequences.mayBeExhaustedBy(reach));
    }

    void run(Steps steps) throws SQLException {
        for (FragileIndex index : steps.rebuilt) {
            rebuild(index.name());
        }
        if (steps.readsSequences) {
            sequences.refresh();
        }
    }

    /** Follows a rollback that has left the schema as it is. */
    void afterRollback() throws SQLException {
        sequences.refresh();
    }

    /** Returns the table whose exhausted {@code AUTOINCREMENT} explains why a statement has found the disk full. */
    Optional<String> exhaustedTable(String sql) {
        return sequences.exhaustedIn(schema.reach(sql));
    }

    /** Completes the statement that has led to the schema of this instance. */
    void completeSchemaChange(String sql) throws SQLException {
        List<Token> tokens = Token.split(sql);
        if (!tokens.get(1).is("table")) {
            return;
        }
        if (tokens.get(0).is("create")) {
            ColumnNames.settle(database, sql);
        } else if (tokens.get(0).is("drop")) {
            // The actions of foreign keys may have changed rows.
            run(new Steps(false, fragile, false));
        } else {
            completeAlteration(tokens);
        }
    }

    /** A new name of a column takes over each {@code "text"}, {@code true} or {@code rowid} in older expressions. */
    private void completeAlteration(List<Token> tokens) throws SQLException {
        int action = tokens.get(3).is(".") ? 5 : 3;
        String table = tokens.get(action - 1).word();
        Optional<String> column = newColumnName(tokens.subList(action, tokens.size()));
        for (Schema.Entry entry : schema.entries()) {
            if (column.isPresent()
                    && entry.type().equals("table")
                    && Token.fold(entry.name()).equals(table)) {
                completeColumn(new TableText(entry.name(), entry.sql()), column.get());
            }
        }
    }

    private static Optional<String> newColumnName(List<Token> action) {
        int name = action.get(1).is("column") ? 2 : 1;
        if (action.get(0).is("add")
                && !action.get(1).is("constraint")
                && !action.get(1).is("check")) {
            return Optional.of(action.get(name).word());
        }
        // Before it renames a column, SQLite puts each text in single quotes.
        boolean isRenamed = action.get(0).is("rename") && !action.get(1).is("to");
        return isRenamed ? Optional.of(action.get(name + 2).word()).filter(BARE_VALUES::contains) : Optional.empty();
    }

    private void completeColumn(TableText table, String column) throws SQLException {
        List<TableText.Generated> changed = table.generatedColumns().stream()
                .filter(generated -> mentions(generated.expression(), column))
                .toList();
        if (!changed.isEmpty() && table.hasStoredColumns() && !StoredColumns.areReproducible(database, table)) {
            throw new IllegalArgumentException(
                    "the new column " + column + " would change the expression of the generated column "
                            + changed.get(0).name() + ", but not its stored values: choose another name");
        }
        boolean isInIndex = schema.indexesOf(table.name()).stream().anyMatch(index -> mentions(index.sql(), column));
        if (isInIndex || !changed.isEmpty()) {
            for (String index : database.texts("select name from pragma_index_list(?) order by name", table.name())) {
                rebuild(index);
            }
        }
    }

    private static boolean mentions(String sql, String column) {
        return Token.split(sql).stream()
                .anyMatch(token -> token.word().equals(column)
                        && (token.text().startsWith("\"") || BARE_VALUES.contains(token.text())));
    }

    /** The statement cannot be undone any more, so a command must not catch the violation. */
    private void rebuild(String index) throws SQLException {
        try {
            LongPatterns.run(database, "reindex main." + Database.quote(index));
        } catch (SQLException e) {
            if (e.getErrorCode() != Codes.SQLITE_CONSTRAINT) {
                throw e;
            }
            throw new IllegalArgumentException(
                    "the stored rows give the unique index " + index + " the same key twice, which"
                            + " the statement could not see: let its expression call json(...) on each column that holds JSON",
                    e);
        }
    }
}
