package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The application's tables, indexes, views and triggers. {@code sqlite_schema} has no index, so this copy finds them by
 * name, and follows a change by row ids. Each name in a parameter or a result is a {@link Token#word}.
 */
final class Schema {
    /** Makes a connection forget what it has derived from the schema, as if it were new. */
    static final String RELOAD = "PRAGMA writable_schema = RESET";

    private static final String ROWS = "select rowid, type, name, tbl_name, coalesce(sql, ''), rootpage"
            + " from sqlite_schema where (type = 'index' or " + Database.OF_APPLICATION + ") and rowid ";

    private final Database database;
    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private final Map<String, Map<Long, Entry>> byName = new HashMap<>();
    private final Map<String, Map<Long, Entry>> byParent = new HashMap<>();
    private final Map<Entry, Set<String>> words = new HashMap<>();

    /** The rows that the open transaction has changed. */
    private final Set<Long> uncommitted = new HashSet<>();

    /** A row of {@code sqlite_schema}. The index of a constraint has an empty text. */
    record Entry(long row, String type, String name, String table, String sql, long page) {
        boolean is(String kind) {
            return type.equals(kind);
        }

        boolean mentions(String... parts) {
            return Stream.of(parts).anyMatch(Token.fold(sql)::contains);
        }

        TableText text() {
            return new TableText(name, sql);
        }
    }

    Schema(Database database) throws SQLException {
        this.database = database;
        read(">", 0).forEach(this::add);
    }

    Collection<Entry> entries() {
        return entries.values();
    }

    /** Returns the objects with a name, and the indexes and triggers of a table or view with that name. */
    Collection<Entry> named(String name) {
        return byName.getOrDefault(name, Map.of()).values();
    }

    /** Returns several tables if their names differ only in the case of a letter beyond ASCII. */
    List<Entry> tables(String name) {
        return named(name).stream().filter(entry -> entry.is("table")).toList();
    }

    List<Entry> indexesOf(Entry table) {
        return named(Token.fold(table.name)).stream()
                .filter(entry -> entry.is("index") && entry.table.equals(table.name))
                .toList();
    }

    /** Returns the tables that have a foreign key to a table. */
    Collection<Entry> childrenOf(String table) {
        return byParent.getOrDefault(table, Map.of()).values();
    }

    Set<String> words(Entry entry) {
        return words.computeIfAbsent(entry, key -> Token.words(key.sql));
    }

    /** Returns the last row of {@code sqlite_schema}. SQLite appends new objects. */
    long lastRow() throws SQLException {
        return (Long) database.run("select coalesce(max(rowid), 0) from sqlite_schema")
                .get(0)[0];
    }

    /** Follows a statement that has appended rows or changed the given ones, and returns the affected tables. */
    Set<String> follow(long lastRow, Collection<Entry> changed) throws SQLException {
        List<Long> rows = new ArrayList<>(changed.stream().map(Entry::row).toList());
        read(">", lastRow).forEach(entry -> rows.add(entry.row));
        uncommitted.addAll(rows);
        return readAgain(rows);
    }

    /** Returns the affected tables. */
    Set<String> afterRollback() throws SQLException {
        return readAgain(uncommitted);
    }

    void begin() {
        uncommitted.clear();
    }

    private Set<String> readAgain(Collection<Long> rows) throws SQLException {
        Set<String> tables = new HashSet<>();
        for (long row : rows) {
            Entry old = entries.remove(row);
            if (old != null) {
                words.remove(old);
                names(old).forEach(name -> remove(byName, name, row));
                parents(old).forEach(parent -> remove(byParent, parent, row));
                tables.add(Token.fold(old.table));
            }
            for (Entry entry : read("=", row)) {
                add(entry);
                tables.add(Token.fold(entry.table));
            }
        }
        return tables;
    }

    private List<Entry> read(String comparison, long row) throws SQLException {
        return database.run(ROWS + comparison + " ?", row).stream()
                .map(r ->
                        new Entry((Long) r[0], (String) r[1], (String) r[2], (String) r[3], (String) r[4], (Long) r[5]))
                .toList();
    }

    private void add(Entry entry) {
        entries.put(entry.row, entry);
        names(entry).forEach(name -> put(byName, name, entry));
        parents(entry).forEach(parent -> put(byParent, parent, entry));
    }

    private static void put(Map<String, Map<Long, Entry>> index, String key, Entry entry) {
        index.computeIfAbsent(key, absent -> new TreeMap<>()).put(entry.row, entry);
    }

    private static void remove(Map<String, Map<Long, Entry>> index, String key, long row) {
        index.computeIfPresent(key, (present, rows) -> {
            rows.remove(row);
            return rows.isEmpty() ? null : rows;
        });
    }

    private static Stream<String> names(Entry entry) {
        return Stream.of(entry.name, entry.table).map(Token::fold);
    }

    private static Stream<String> parents(Entry entry) {
        List<Token> tokens = entry.is("table") && entry.mentions("references") ? Token.split(entry.sql) : List.of();
        return IntStream.range(1, tokens.size())
                .filter(i -> tokens.get(i - 1).is("references"))
                .mapToObj(i -> tokens.get(i).word());
    }
}
