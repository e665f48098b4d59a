package io.quorate.store.sqlite;

import io.quorate.api.SnapshotFormat;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.sqlite.core.Codes;

/**
 * A view of the last commit: a read transaction on a connection of its own. It writes the tables with their rows in key
 * order, and then the indexes, views and triggers, so that an import sorts each index once and fires no trigger.
 *
 * <p>Objects are ordered by name, except where the order of their creation has an effect. It decides between the indexes
 * of a table, and it is the order in which triggers and the actions of foreign keys run.
 *
 * <p>An import computes the generated columns. If that would give a table other values than it stores, the export creates it
 * with ordinary columns, has their values, and then restores its definition.
 */
final class Export implements SnapshotFormat.Frozen {
    private static final String TABLES = "select name, sql from sqlite_schema s where type = 'table' and "
            + Database.OF_APPLICATION
            + " order by iif(exists(select 1 from pragma_foreign_key_list(s.name)), s.rowid, 0), name";

    private static final String OTHERS = "select sql from sqlite_schema where type <> 'table' and "
            + Database.OF_APPLICATION + " order by type = 'trigger', type, lower(tbl_name), rowid";

    /** Returns nothing for a table with row ids, whose indexes end with the column -1. */
    private static final String KEY = """
            select c.name, c.coll, c.desc from pragma_index_list(?1) i, pragma_index_xinfo(i.name) c
            where i.origin = 'pk' and c.key and not exists(select 1 from pragma_index_xinfo(i.name) where cid = -1)
            order by c.seqno""";

    private final Database database;
    private final boolean inspects;

    private Export(Database database, boolean inspects) {
        this.database = database;
        this.inspects = inspects;
    }

    static Export open(Path file) throws SQLException {
        return new Export(Database.atLastCommit(file), false);
    }

    /** Returns a view that writes the same bytes, and then runs an {@link Inspection}. */
    static Export inspecting(Path file) throws SQLException {
        return new Export(Database.atLastCommit(file), true);
    }

    @Override
    public void save(OutputStream target) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(target, ExportFormat.BUFFER_BYTES));
        ExportFormat.writeHeader(out);
        try {
            for (Object[] table : database.run(TABLES)) {
                writeTable(out, target, new TableText((String) table[0], (String) table[1]));
            }
            // The import of the rows above has filled this table with other values.
            writeStatement(out, "DELETE FROM sqlite_sequence");
            writeRows(out, "sqlite_sequence", false);
            for (String sql : database.texts(OTHERS)) {
                writeStatement(out, sql);
            }
            if (inspects) {
                out.flush();
                Scan.whileWritable(database, target, () -> {
                    Inspection.run(database);
                    return null;
                });
            }
        } catch (SQLException e) {
            throw e.getErrorCode() == Codes.SQLITE_CORRUPT
                    ? Inspection.damaged(e.getMessage(), e)
                    : Database.failure(e);
        }
        out.write(ExportFormat.END);
        out.flush();
    }

    private void writeTable(DataOutputStream out, OutputStream target, TableText table)
            throws SQLException, IOException {
        boolean needsStoredValues = StoredColumns.dependOnHistory(table)
                && !Scan.whileWritable(database, target, () -> StoredColumns.areReproducible(database, table));
        writeStatement(out, needsStoredValues ? table.withoutStoredExpressions() : table.sql());
        writeRows(out, table.name(), needsStoredValues);
        if (needsStoredValues) {
            for (String sql : table.redefinition(table.sql())) {
                writeStatement(out, sql);
            }
        }
    }

    private static void writeStatement(DataOutputStream out, String sql) throws IOException {
        out.write(ExportFormat.STATEMENT);
        ExportFormat.writeText(out, sql);
    }

    private void writeRows(DataOutputStream out, String table, boolean withStoredValues)
            throws SQLException, IOException {
        String order = database.run(KEY, table).stream()
                .map(key -> Database.quote((String) key[0]) + " collate " + Database.quote((String) key[1])
                        + (key[2].equals(1L) ? " desc" : ""))
                .collect(Collectors.joining(","));
        List<String> columns = new ArrayList<>();
        if (order.isEmpty()) {
            order = "_rowid_";
            columns.add(order);
        }
        // Generated columns are hidden: virtual ones with 2, and stored ones with 3.
        columns.addAll(database.texts(
                "select name from pragma_table_xinfo(?) where hidden in (0, ?) order by cid",
                table,
                withStoredValues ? 3 : 0));

        out.write(ExportFormat.TABLE);
        ExportFormat.writeText(out, table);
        out.writeInt(columns.size());
        for (String column : columns) {
            ExportFormat.writeText(out, column);
        }
        String names = Inserter.quoteAll(columns);
        try (Prepared rows =
                database.prepare("select " + names + " from " + Database.quote(table) + " order by " + order)) {
            for (rows.start(); rows.hasRow(); rows.next()) {
                out.write(ExportFormat.ROW);
                for (Object value : rows.rawRow()) {
                    ExportFormat.writeValue(out, value);
                }
            }
        }
    }

    @Override
    public void close() {
        try {
            database.close();
        } catch (SQLException e) {
            throw new UncheckedIOException(Database.failure(e));
        }
    }
}
