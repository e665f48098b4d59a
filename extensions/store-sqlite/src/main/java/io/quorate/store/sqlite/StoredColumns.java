package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.sqlite.core.Codes;

/** Compares the values of stored generated columns with those that an import would compute. */
final class StoredColumns {
    private StoredColumns() {}

    /** Returns whether the values of a healthy table can differ from the computed ones; see {@link FragileIndex}. */
    static boolean dependOnHistory(TableText table) {
        return table.hasStoredColumns()
                && (table.mayHaveTakenOverWords()
                        || table.generatedColumns().stream()
                                .anyMatch(column -> FragileIndex.seesMarks(column.expression())));
    }

    /** Imports one row after the other into a table in memory, and returns whether all get the values that they have. */
    static boolean areReproducible(Database database, TableText table) throws SQLException {
        String name = Database.quote(table.name());
        List<String> given =
                database.texts("select name from pragma_table_xinfo(?) where not hidden order by cid", table.name());
        String stored = Inserter.quoteAll(
                database.texts("select name from pragma_table_xinfo(?) where hidden = 3 order by cid", table.name()));
        try (Functions functions = new Functions();
                Database copy = Database.inMemory();
                Prepared rows = database.prepare(
                        "select " + Inserter.quoteAll(given) + "," + stored + " from " + name + " not indexed")) {
            functions.install(copy);
            copy.run("pragma ignore_check_constraints = on");
            copy.run(table.withoutNotNull());
            copy.run("begin");
            try (Inserter inserter = new Inserter(copy, table.name(), given);
                    Prepared computed = copy.prepare("select " + stored + " from " + name);
                    Prepared delete = copy.prepare("delete from " + name)) {
                for (rows.start(); rows.hasRow(); rows.next()) {
                    Object[] row = rows.rawRow();
                    if (!inserts(inserter, Arrays.copyOf(row, given.size()))) {
                        return false;
                    }
                    computed.start();
                    if (!areEqual(computed.rawRow(), Arrays.copyOfRange(row, given.size(), row.length))) {
                        return false;
                    }
                    computed.reset();
                    delete.start();
                }
                return true;
            }
        }
    }

    private static boolean inserts(Inserter inserter, Object[] row) throws SQLException {
        try {
            inserter.insert(row);
            return true;
        } catch (SQLException e) {
            if (e.getErrorCode() != Codes.SQLITE_ERROR && e.getErrorCode() != Codes.SQLITE_CONSTRAINT) {
                throw e;
            }
            return false;
        }
    }

    private static boolean areEqual(Object[] computed, Object[] stored) {
        return IntStream.range(0, stored.length).allMatch(i -> isEqual(computed[i], stored[i]));
    }

    private static boolean isEqual(Object computed, Object stored) {
        if (computed instanceof Prepared.RawText one && stored instanceof Prepared.RawText other) {
            return Arrays.equals(one.bytes, other.bytes);
        }
        return Objects.deepEquals(computed, stored);
    }
}
