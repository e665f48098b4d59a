package io.quorate.store.sqlite;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks for damage in what an export leaves out: the pages, the indexes, and the stored generated columns. */
final class Inspection {
    /** A healthy table can have these findings, because SQLite checks neither an added default nor a computed value. */
    private static final String HARMLESS = """
            select 'NULL value in ' || s.name || '.' || c.name from sqlite_schema s, pragma_table_xinfo(s.name) c
            where s.type = 'table' and c."notnull" and (c.dflt_value not null or c.hidden = 2)""";

    /**
     * The keys of such an index can change after SQLite has checked them; see {@link Indexes}. And SQLite takes two nulls for
     * equal in a {@code NOT NULL} column.
     */
    private static final String HARMLESS_DUPLICATES = """
            select 'non-unique entry in index ' || i.name from sqlite_schema s, pragma_index_list(s.name) i
            where s.type = 'table' and (i.partial or exists(select 1 from pragma_index_info(i.name) k
            where k.cid = -2 or k.cid in (select cid from pragma_table_xinfo(s.name)
            where hidden or ("notnull" and dflt_value like '%null%'))))""";

    private static final String WITH_STORED_COLUMNS =
            "select name, sql from sqlite_schema where type = 'table' and sql like '%stored%'";

    private Inspection() {}

    /** Reads the whole database, and throws for the first damage. */
    static void run(Database database) throws SQLException, IOException {
        // The keys of indexes were computed with the store's own date functions.
        try (Functions functions = new Functions()) {
            functions.install(database);
            Optional<String> finding = LongPatterns.run(database, () -> checkIntegrity(database));
            if (finding.isPresent()) {
                throw damaged(finding.get(), null);
            }
        }
        for (Object[] row : database.run(WITH_STORED_COLUMNS)) {
            TableText table = new TableText((String) row[0], (String) row[1]);
            // Otherwise the export has the values that differ.
            if (table.hasStoredColumns()
                    && !StoredColumns.dependOnHistory(table)
                    && !StoredColumns.areReproducible(database, table)) {
                throw damaged(
                        "a stored generated column of the table " + table.name() + " does not match its row", null);
            }
        }
    }

    private static Optional<String> checkIntegrity(Database database) throws SQLException {
        Set<String> harmless = new HashSet<>(database.texts(HARMLESS));
        harmless.addAll(database.texts(HARMLESS_DUPLICATES));
        harmless.add("ok");
        // A CHECK holds for the values that a statement has written, which can differ from the stored ones.
        database.run("pragma ignore_check_constraints = on");
        try (Prepared findings = database.prepare("pragma integrity_check(" + Integer.MAX_VALUE + ")")) {
            for (findings.start(); findings.hasRow(); findings.next()) {
                String finding = String.valueOf(findings.row()[0]);
                if (!harmless.contains(finding)) {
                    return Optional.of(finding.lines().limit(3).collect(Collectors.joining(" ")));
                }
            }
            return Optional.empty();
        }
    }

    static IOException damaged(String finding, Throwable cause) {
        return new IOException("the SQLite database is damaged: " + finding, cause);
    }
}
