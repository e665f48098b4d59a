package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Examines the rows that refer to other rows. */
final class ForeignKeys {
    private static final String TABLES =
            "(select name from sqlite_schema where type = 'table' and " + Database.OF_APPLICATION + ")";

    /** Selects the parent, and the condition for the rows of a child that have a parent. */
    private static final String KEYS_WITH_ACTIONS = """
            select "table", group_concat(format('"%w" is not null', "from"), ' and ') from pragma_foreign_key_list(?)
            where on_delete in ('CASCADE', 'SET NULL', 'SET DEFAULT') group by id""";

    private ForeignKeys() {}

    /** Describes a row whose parent is missing. All replicas choose the same one. */
    static Optional<String> violation(Database database) throws SQLException {
        for (String table : database.texts("select name from " + TABLES + " order by name")) {
            List<Object[]> found = rows(database, "select * from pragma_foreign_key_check(?) limit 1", table);
            if (!found.isEmpty()) {
                Object[] first = found.get(0);
                String parent = (String) first[2];
                String row = first[1] == null ? orphan(database, table, parent, first[3]) : "the row " + first[1];
                return Optional.of("the migration violates a foreign key: " + row + " of the table " + table
                        + " refers to a row that the table " + parent + " lacks. Foreign keys have no actions within a"
                        + " migration: keep the parent rows, or delete or change their children, too");
            }
        }
        return Optional.empty();
    }

    /** Names a row by the values of its foreign key, because SQLite names only rows with a row id. */
    private static String orphan(Database database, String table, String parent, Object key) throws SQLException {
        List<String> shown = new ArrayList<>();
        List<String> present = new ArrayList<>();
        List<String> equal = new ArrayList<>();
        for (Object[] column : database.run(
                "select \"from\", coalesce(\"to\", (select name from pragma_table_info(?1) where pk = seq + 1), '')"
                        + " from pragma_foreign_key_list(?2) where id = ?3 order by seq",
                parent,
                table,
                key)) {
            String own = "child." + Database.quote((String) column[0]);
            shown.add("quote(" + own + ")");
            present.add(own + " is not null");
            equal.add("parent." + Database.quote((String) column[1]) + " = +" + own);
        }
        if (!database.run("select 1 from pragma_table_info(?)", parent).isEmpty()) {
            present.add("not exists (select 1 from " + Database.quote(parent) + " as parent where "
                    + String.join(" and ", equal) + ")");
        }
        List<Object[]> keys = rows(
                database,
                "select min(" + String.join(" || ', ' || ", shown) + ") from " + Database.quote(table)
                        + " as child where " + String.join(" and ", present));
        return "the row with the foreign key (" + keys.get(0)[0] + ")";
    }

    /** Describes the rows of other tables that a statement deletes or changes, if it is a {@code DROP TABLE}. */
    static Optional<String> lossByDrop(Database database, Schema schema, String sql) throws SQLException {
        List<Token> tokens = Token.split(sql);
        if (tokens.size() < 3 || !tokens.get(0).is("drop") || !tokens.get(1).is("table")) {
            return Optional.empty();
        }
        tokens.removeIf(token -> token.is(";"));
        String dropped = tokens.get(tokens.size() - 1).word();
        for (String child : schema.childrenOf(dropped).stream()
                .map(Schema.Entry::name)
                .sorted()
                .toList()) {
            if (!Token.fold(child).equals(dropped) && hasActions(database, child, dropped)) {
                return Optional.of("dropping the table " + dropped + " deletes or changes rows of the table " + child
                        + ", through a foreign key. To keep them, rebuild the table in a migration. Otherwise delete"
                        + " its rows first");
            }
        }
        return Optional.empty();
    }

    private static boolean hasActions(Database database, String child, String parent) throws SQLException {
        for (Object[] key : database.run(KEYS_WITH_ACTIONS, child)) {
            // While foreign keys are enforced, each complete key has its parent.
            if (Token.fold((String) key[0]).equals(parent)
                    && !rows(database, "select 1 from " + Database.quote(child) + " where " + key[1] + " limit 1")
                            .isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** A key may be a generated column, whose expression SQLite evaluates. */
    private static List<Object[]> rows(Database database, String sql, Object... values) throws SQLException {
        return LongPatterns.run(database, () -> database.run(sql, values));
    }
}
