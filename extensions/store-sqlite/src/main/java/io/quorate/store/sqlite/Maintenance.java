package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.core.Codes;

/**
 * Does what must follow a statement of a command, so that this database goes on like one that was opened again or imported.
 * It looks only at the tables that the statement writes.
 *
 * <p>It refuses a statement only in a migration, or if the command fails alone. Other commands may stand in a log, as acknowledged.
 */
final class Maintenance {
    private static final Logger LOG = LoggerFactory.getLogger(SqliteStore.class);

    private final Database database;
    private final Schema schema;
    private final Sequences sequences;

    /** By the {@link Token#word} of a table that a statement has written since its last change. */
    private final Map<String, List<Table>> tables = new HashMap<>();

    private final Set<Table> settledInTransaction = new HashSet<>();

    /** What is derived from the definition of a table and its indexes. */
    private final class Table {
        final Schema.Entry entry;
        final List<FragileIndex> fragile;
        final boolean hasPatterns;

        /** The names of the indexes that are known to be {@link FragileIndex#isSettled settled}. */
        final Set<String> settled = new HashSet<>();

        Table(Schema.Entry entry) throws SQLException {
            this.entry = entry;
            fragile = FragileIndex.of(database, schema, entry);
            hasPatterns = LongPatterns.occurIn(schema, entry);
        }
    }

    /** One piece of work after a statement. */
    interface Step {
        void run(boolean isFailingAlone) throws SQLException;
    }

    /** What each run of a statement needs until the schema changes. Usually nothing. */
    record Steps(boolean needsSavepoint, List<Step> following) {
        static final Steps NONE = new Steps(false, List.of());

        boolean followStatement() {
            return !following.isEmpty();
        }
    }

    /** A {@code CREATE}, {@code ALTER} or {@code DROP}, with what can be known only before it runs. */
    record Change(String sql, List<Token> tokens, long lastRow, Steps steps) {
        boolean isAlteration() {
            return tokens.get(0).is("alter");
        }
    }

    Maintenance(Database database) throws SQLException {
        this.database = database;
        schema = new Schema(database);
        sequences = new Sequences(database);
    }

    Schema schema() {
        return schema;
    }

    void begin() {
        schema.begin();
        sequences.begin();
        settledInTransaction.clear();
    }

    void afterRollback() throws SQLException {
        schema.afterRollback().forEach(tables::remove);
        sequences.afterRollback();
        settledInTransaction.forEach(table -> table.settled.clear());
    }

    /** Returns the steps for a statement that changes rows. */
    Steps stepsFor(String sql) throws SQLException {
        Reach reach = new Reach(schema, sql);
        List<Table> written = new ArrayList<>();
        for (String name : reach.writtenTables()) {
            written.addAll(tables(name));
        }
        List<Step> steps = new ArrayList<>();
        if (written.stream().anyMatch(table -> !table.fragile.isEmpty())) {
            // This comes first, because it refuses a wrong statement.
            Bytecode.Pages pages = new Bytecode(sql).pages(database);
            Marks marks = new Marks(schema, reach);
            written.forEach(table -> addRebuilds(table, reach, pages, marks, steps));
        }
        if (reach.writtenTables().contains("sqlite_sequence")) {
            steps.add(isFailingAlone -> sequences.readAll());
        }
        written.stream()
                .filter(table -> mayExhaust(table.entry, reach))
                .forEach(table -> steps.add(isFailingAlone -> sequences.read(table.entry.name())));
        return new Steps(written.stream().anyMatch(table -> table.hasPatterns), steps);
    }

    private List<Table> tables(String name) throws SQLException {
        List<Table> found = tables.get(name);
        if (found == null) {
            found = new ArrayList<>();
            for (Schema.Entry entry : schema.tables(name)) {
                found.add(new Table(entry));
                tables.put(name, found);
            }
        }
        return found;
    }

    private void addRebuilds(Table table, Reach reach, Bytecode.Pages pages, Marks marks, List<Step> steps) {
        if (pages.copiedTo().contains(table.entry.page())) {
            steps.add(isFailingAlone -> table.settled.clear());
        }
        Set<Long> filled = pages.filled();
        boolean mayUpdate = filled.contains(table.entry.page())
                && (reach.words().contains("set") || schema.words(table.entry).contains("set"));
        for (FragileIndex index : table.fragile) {
            long page = index.entry().page();
            if (filled.contains(page) && (index.marksItself() || marks.mayReach(index))) {
                steps.add(isFailingAlone -> {
                    table.settled.remove(index.name());
                    rebuild(index.entry(), isFailingAlone);
                });
            } else if (index.suffersUnlessSettled(mayUpdate, pages)) {
                steps.add(isFailingAlone -> settle(table, index, isFailingAlone));
            }
        }
    }

    private void settle(Table table, FragileIndex index, boolean isFailingAlone) throws SQLException {
        if (!table.settled.contains(index.name())
                && rebuild(index.entry(), isFailingAlone)
                && index.isSettled(database)) {
            table.settled.add(index.name());
            settledInTransaction.add(table);
        }
    }

    /** A row with the largest id is refused. So a counter gets there only directly, or by a row that is skipped. */
    private boolean mayExhaust(Schema.Entry table, Reach reach) {
        Set<String> words = reach.words();
        return table.mentions("autoincrement")
                && (words.contains("ignore") || words.contains("conflict") || table.mentions("ignore"));
    }

    void run(Steps steps, boolean isFailingAlone) throws SQLException {
        for (Step step : steps.following) {
            step.run(isFailingAlone);
        }
    }

    /** Returns the table whose exhausted {@code AUTOINCREMENT} explains why a statement has found the disk full. */
    Optional<String> exhaustedTable(String sql) {
        return sequences.exhaustedIn(new Reach(schema, sql).writtenTables());
    }

    /** Call it before a statement that may change the schema. */
    Change before(String sql) throws SQLException {
        List<Token> tokens = Token.split(sql);
        // The actions of foreign keys may change rows.
        return new Change(
                sql, tokens, schema.lastRow(), Token.has(tokens, 0, "drop", "table") ? stepsFor(sql) : Steps.NONE);
    }

    /** Completes a statement that has changed the schema. */
    void complete(Change change, boolean isFailingAlone) throws SQLException {
        List<Token> tokens = change.tokens;
        if (change.isAlteration()) {
            completeAlteration(change, isFailingAlone);
        } else if (tokens.get(0).is("drop")) {
            follow(change, schema.named(tokens.get(Reach.target(tokens, 0)).word()));
            run(change.steps, isFailingAlone);
        } else {
            if (tokens.get(1).is("table")) {
                ColumnNames.settle(database, change.sql);
            }
            for (String name : follow(change, List.of())) {
                // A view may have taken its columns from the table-valued function that this name hides from now on.
                if (!database.run("select 1 from pragma_module_list where name = ?", name)
                        .isEmpty()) {
                    database.run(Schema.RELOAD);
                }
            }
        }
    }

    private Set<String> follow(Change change, Collection<Schema.Entry> changed) throws SQLException {
        Set<String> names = schema.follow(change.lastRow, changed);
        names.forEach(tables::remove);
        sequences.afterSchemaChange();
        return names;
    }

    /** A new name of a column takes over each {@code "text"}, {@code true} or {@code rowid} in older expressions. */
    private void completeAlteration(Change change, boolean isFailingAlone) throws SQLException {
        List<Token> tokens = change.tokens;
        int action = tokens.get(3).is(".") ? 5 : 3;
        String name = tokens.get(action - 1).word();
        List<Schema.Entry> changed = new ArrayList<>(schema.named(name));
        if (tokens.get(action).is("rename")) {
            schema.entries().stream()
                    .filter(entry -> schema.words(entry).contains(name))
                    .forEach(changed::add);
        }
        follow(change, changed);
        Optional<String> column = newColumnName(tokens.subList(action, tokens.size()));
        if (column.isPresent()) {
            for (Schema.Entry table : schema.tables(name)) {
                completeColumn(table, column.get(), isFailingAlone);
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
        return isRenamed
                ? Optional.of(action.get(name + 2).word()).filter(TableText.BARE_VALUES::contains)
                : Optional.empty();
    }

    private void completeColumn(Schema.Entry entry, String column, boolean isFailingAlone) throws SQLException {
        TableText table = entry.text();
        List<TableText.Generated> changed = table.generatedColumns().stream()
                .filter(generated -> TableText.mayMeanValue(generated.expression(), column))
                .toList();
        if (isFailingAlone
                && !changed.isEmpty()
                && table.hasStoredColumns()
                && !StoredColumns.areReproducible(database, table)) {
            throw new IllegalArgumentException(
                    "the new column " + column + " would change the expression of the generated column "
                            + changed.get(0).name() + ", but not its stored values: choose another name");
        }
        List<Schema.Entry> indexes = schema.indexesOf(entry);
        if (!changed.isEmpty() || indexes.stream().anyMatch(index -> TableText.mayMeanValue(index.sql(), column))) {
            for (Schema.Entry index : indexes) {
                rebuild(index, isFailingAlone);
            }
        }
    }

    /** Returns whether the index is sound. The statement cannot be undone any more, so a command must not catch an error. */
    private boolean rebuild(Schema.Entry index, boolean isFailingAlone) throws SQLException {
        try {
            if (!schema.named(Token.fold(index.name())).contains(index) || Indexes.rebuild(database, index.name())) {
                return true;
            }
        } catch (SQLException e) {
            if (isFailingAlone || e.getErrorCode() != Codes.SQLITE_ERROR) {
                throw e;
            }
            LOG.warn(
                    "the stored rows give the index {} no key, so no node can import this database: correct or delete"
                            + " these rows, or drop the index ({})",
                    index.name(),
                    e.getMessage());
            return false;
        }
        String reason = "the stored rows give the unique index " + index.name() + " the same key twice, which"
                + " the statement could not see: let its expression call json(...) on each column that holds JSON";
        if (isFailingAlone) {
            throw new IllegalArgumentException(reason);
        }
        LOG.warn(reason);
        Indexes.rebuildWithDuplicates(database, index);
        return false;
    }
}
