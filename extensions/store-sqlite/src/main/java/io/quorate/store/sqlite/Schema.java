package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** The application's tables, indexes, views and triggers at one moment. */
final class Schema {
    /** Makes a connection forget what it has derived from the schema, as if it were new. */
    static final String RELOAD = "PRAGMA writable_schema = RESET";

    private final List<Entry> entries;
    private final Set<String> tables = new HashSet<>();
    private final IdentityHashMap<Entry, Set<String>> words = new IdentityHashMap<>();

    /** A row of {@code sqlite_schema}. */
    record Entry(String type, String name, String table, String sql) {}

    Schema(Database database) throws SQLException {
        entries =
                database
                        .run("select type, name, tbl_name, sql from sqlite_schema where " + Database.OF_APPLICATION)
                        .stream()
                        .map(row -> new Entry((String) row[0], (String) row[1], (String) row[2], (String) row[3]))
                        .toList();
        entries.forEach(entry -> tables.add(Token.fold(entry.table)));
    }

    List<Entry> entries() {
        return entries;
    }

    /** Returns the indexes that have a statement of their own. */
    List<Entry> indexesOf(String table) {
        return entries.stream()
                .filter(entry -> entry.type.equals("index") && entry.table.equals(table))
                .toList();
    }

    /** Returns the tables whose text, or that of an index, contains one of some strings in lower case. */
    List<TableText> tablesThatMention(String... parts) {
        Set<String> names = new HashSet<>();
        for (Entry entry : entries) {
            String text = Token.fold(entry.sql);
            if (Set.of("table", "index").contains(entry.type)
                    && List.of(parts).stream().anyMatch(text::contains)) {
                names.add(Token.fold(entry.table));
            }
        }
        return entries.stream()
                .filter(entry -> entry.type.equals("table") && names.contains(Token.fold(entry.name)))
                .map(entry -> new TableText(entry.name, entry.sql))
                .toList();
    }

    /**
     * Returns the words of a statement, and of all triggers, views and tables with actions of foreign keys that it may run.
     * Thus it has the name of each table that the statement can change, and may have more.
     */
    Set<String> reach(String sql) {
        Set<String> reached = new HashSet<>(Token.words(sql));
        List<Entry> remaining = new ArrayList<>(entries);
        boolean hasGrown = true;
        while (hasGrown) {
            List<Entry> running =
                    remaining.stream().filter(entry -> runsWith(entry, reached)).toList();
            running.forEach(entry -> reached.addAll(words(entry)));
            hasGrown = remaining.removeAll(running);
        }
        return reached;
    }

    private boolean runsWith(Entry entry, Set<String> reached) {
        if (!entry.type.equals("table")) {
            return !entry.type.equals("index") && reached.contains(Token.fold(entry.table));
        }
        Set<String> own = words(entry);
        return (own.contains("cascade") || own.contains("set"))
                && own.stream().anyMatch(parent -> reached.contains(parent) && tables.contains(parent));
    }

    private Set<String> words(Entry entry) {
        return words.computeIfAbsent(entry, key -> Token.words(key.sql));
    }
}
