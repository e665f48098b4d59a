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

/**
 * A view of the last commit: a read transaction on a connection of its own. It writes the tables with their rows in key
 * order, and then the indexes, views and triggers, so that an import sorts each index once and fires no trigger.
 *
 * <p>Objects are ordered by name, except where the order of their creation has an effect. It decides between the indexes
 * of a table, and it is the order in which triggers and the actions of foreign keys run.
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

    private Export(Database database) {
        this.database = database;
    }

    static Export open(Path file) throws SQLException {
        Database database = Database.reading(file);
        try {
            database.run("begin");
            // Only the first read fixes the content.
            database.run("select 1 from sqlite_schema limit 1");
            return new Export(database);
        } catch (SQLException e) {
            database.close();
            throw e;
        }
    }

    @Override
    public void save(OutputStream target) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(target, ExportFormat.BUFFER_BYTES));
        ExportFormat.writeHeader(out);
        try {
            for (Object[] table : database.run(TABLES)) {
                writeStatement(out, (String) table[1]);
                writeRows(out, (String) table[0]);
            }
            // The import of the rows above has filled this table with other values.
            writeStatement(out, "DELETE FROM sqlite_sequence");
            writeRows(out, "sqlite_sequence");
            for (String sql : database.texts(OTHERS)) {
                writeStatement(out, sql);
            }
        } catch (SQLException e) {
            throw Database.failure(e);
        }
        out.write(ExportFormat.END);
        out.flush();
    }

    private static void writeStatement(DataOutputStream out, String sql) throws IOException {
        out.write(ExportFormat.STATEMENT);
        ExportFormat.writeText(out, sql);
    }

    private void writeRows(DataOutputStream out, String table) throws SQLException, IOException {
        String order = database.run(KEY, table).stream()
                .map(key -> Database.quote((String) key[0]) + " collate " + Database.quote((String) key[1])
                        + (key[2].equals(1L) ? " desc" : ""))
                .collect(Collectors.joining(","));
        List<String> columns = new ArrayList<>();
        if (order.isEmpty()) {
            order = "_rowid_";
            columns.add(order);
        }
        // Generated columns are hidden.
        columns.addAll(database.texts("select name from pragma_table_xinfo(?) where not hidden order by cid", table));

        out.write(ExportFormat.TABLE);
        ExportFormat.writeText(out, table);
        out.writeInt(columns.size());
        for (String column : columns) {
            ExportFormat.writeText(out, column);
        }
        String names = columns.stream().map(Database::quote).collect(Collectors.joining(","));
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
