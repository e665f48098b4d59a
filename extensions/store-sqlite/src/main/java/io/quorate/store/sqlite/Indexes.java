package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.stream.Collectors;
import org.sqlite.core.Codes;

/**
 * Builds indexes again, also a unique one whose rows have the same key twice. SQLite admits such rows if their keys change
 * after its check: see {@link FragileIndex}, and the new columns in {@link Maintenance}.
 */
final class Indexes {
    /** The application cannot use this name. */
    private static final String STAND_IN = "pragma_stand_in";

    private static final String EXCHANGE_PAGES =
            "update sqlite_schema set rootpage = ?3 - rootpage" + " where type = 'index' and name in (?1, ?2)";

    private Indexes() {}

    /** Returns the keys in parentheses, and the condition. */
    static String keys(Database database, Schema.Entry index) throws SQLException {
        for (Token token : Token.split(index.sql())) {
            if (token.is("(")) {
                return index.sql().substring(token.begin());
            }
        }
        return database.run("select name, coll, desc from pragma_index_xinfo(?) where key", index.name()).stream()
                .map(key -> Database.quote((String) key[0]) + " collate " + Database.quote((String) key[1])
                        + (key[2].equals(1L) ? " desc" : ""))
                .collect(Collectors.joining(",", "(", ")"));
    }

    /** Returns false, and leaves the index as it is, if a unique index would get the same key twice. */
    static boolean rebuild(Database database, String index) throws SQLException {
        try {
            LongPatterns.run(database, "reindex main." + Database.quote(index));
            return true;
        } catch (SQLException e) {
            if (e.getErrorCode() != Codes.SQLITE_CONSTRAINT) {
                throw e;
            }
            return false;
        }
    }

    static void rebuildWithDuplicates(Database database, Schema.Entry index) throws SQLException {
        fill(database, index, keys(database, index));
    }

    /** Removes all keys from the index of a constraint. It must be built again before the transaction ends. */
    static void empty(Database database, Schema.Entry index) throws SQLException {
        fill(database, index, keys(database, index) + " where 0");
    }

    /** Runs a {@code CREATE UNIQUE INDEX} of an export, whatever the rows are. */
    static void createWithDuplicates(Database database, String sql) throws SQLException {
        LongPatterns.run(database, sql.replaceFirst("UNIQUE", ""));
        edit(database, "update sqlite_schema set sql = ? where rowid = (select max(rowid) from sqlite_schema)", sql);
    }

    /** Lends the pages of an index to one that is not unique. The index keeps its root page and its place in the schema. */
    private static void fill(Database database, Schema.Entry index, String keys) throws SQLException {
        LongPatterns.run(database, "create index " + STAND_IN + " on " + Database.quote(index.table()) + keys);
        long pages = index.page()
                + (Long) database.run("select rootpage from sqlite_schema where name = ?", STAND_IN)
                        .get(0)[0];
        edit(database, EXCHANGE_PAGES, index.name(), STAND_IN, pages);
        rebuild(database, STAND_IN);
        edit(database, EXCHANGE_PAGES, index.name(), STAND_IN, pages);
        database.run("drop index " + STAND_IN);
    }

    private static void edit(Database database, String update, Object... values) throws SQLException {
        database.run("pragma writable_schema = on");
        database.run(update, values);
        database.run(Schema.RELOAD);
    }
}
