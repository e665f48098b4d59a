package io.quorate.store.sqlite;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.core.Codes;

/**
 * Loads an export into an empty database, outside of the transaction of the commands.
 *
 * <p>It uses one transaction with a rollback journal. That journal omits new and free pages, so it stays small, and each
 * page is written once instead of twice. SQLite cannot leave WAL mode while another connection is open. Then the import
 * commits from time to time, so that checkpoints can empty the WAL.
 */
final class Import {
    private static final long BYTES_PER_COMMIT = 8 << 20;

    private final Database database;
    private final DataInputStream in;
    private boolean usesWal;
    private long uncommittedBytes;

    Import(Database database, InputStream in) {
        this.database = database;
        this.in = new DataInputStream(new BufferedInputStream(in, ExportFormat.BUFFER_BYTES));
    }

    void run() throws SQLException, IOException {
        try {
            ExportFormat.readHeader(in);
            usesWal = !leaveWal();
            database.run("pragma ignore_check_constraints = on");
            database.run("begin exclusive");
            readContent();
            rebuildFragileIndexes();
        } catch (EOFException e) {
            throw new IOException("the snapshot of the database ends too early", e);
        }
        database.run("commit");
        database.run("pragma ignore_check_constraints = off");
        SqliteStore.useWal(database);
    }

    private boolean leaveWal() throws SQLException {
        try {
            return database.texts("pragma journal_mode = delete").contains("delete");
        } catch (SQLException e) {
            if (e.getErrorCode() != Codes.SQLITE_BUSY) {
                throw e;
            }
            return false;
        }
    }

    private void readContent() throws SQLException, IOException {
        int tag = in.readUnsignedByte();
        while (tag != ExportFormat.END) {
            if (tag == ExportFormat.STATEMENT) {
                LongPatterns.run(database, ExportFormat.readText(in));
                commitIfInWal();
                tag = in.readUnsignedByte();
            } else if (tag == ExportFormat.TABLE) {
                tag = readTable();
            } else {
                throw ExportFormat.damaged("a section of type " + tag);
            }
        }
        if (in.read() >= 0) {
            throw ExportFormat.damaged("bytes after its end");
        }
    }

    /** The inserts have filled the indexes of {@code UNIQUE} constraints, possibly from marked values. */
    private void rebuildFragileIndexes() throws SQLException {
        for (FragileIndex index : FragileIndex.all(database, new Schema(database))) {
            if (index.marksItself() && index.name().startsWith("sqlite_autoindex_")) {
                LongPatterns.run(database, "reindex main." + Database.quote(index.name()));
            }
        }
    }

    /** Inserts the rows of a table, and returns the tag that follows them. */
    private int readTable() throws SQLException, IOException {
        String table = ExportFormat.readText(in);
        int count = in.readInt();
        if (count <= 0) {
            throw ExportFormat.damaged("a table with " + count + " columns");
        }
        List<String> columns = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            columns.add(ExportFormat.readText(in));
        }
        TableText suspended = null;
        try (Inserter inserter = new Inserter(database, table, columns)) {
            int tag;
            while ((tag = in.readUnsignedByte()) == ExportFormat.ROW) {
                Object[] row = readRow(count);
                if (!insertUnlessNull(inserter, row)) {
                    // ADD COLUMN accepts NOT NULL with a default that computes NULL, so a table can have such rows.
                    suspended = TableText.read(database, table);
                    suspended.redefine(database, suspended.withoutNotNull());
                    inserter.insert(row);
                }
                if (uncommittedBytes > BYTES_PER_COMMIT) {
                    commitIfInWal();
                }
            }
            if (suspended != null) {
                suspended.redefine(database, suspended.sql());
            }
            return tag;
        }
    }

    /** Returns false if the row violates {@code NOT NULL}. */
    private static boolean insertUnlessNull(Inserter inserter, Object[] row) throws SQLException {
        try {
            inserter.insert(row);
            return true;
        } catch (SQLiteException e) {
            if (e.getResultCode() != SQLiteErrorCode.SQLITE_CONSTRAINT_NOTNULL) {
                throw e;
            }
            return false;
        }
    }

    private Object[] readRow(int columns) throws IOException {
        Object[] row = new Object[columns];
        for (int i = 0; i < columns; i++) {
            row[i] = ExportFormat.readValue(in);
            Object content = row[i] instanceof Prepared.RawText text ? text.bytes : row[i];
            uncommittedBytes += content instanceof byte[] bytes ? bytes.length : Long.BYTES;
        }
        return row;
    }

    private void commitIfInWal() throws SQLException {
        uncommittedBytes = 0;
        if (usesWal) {
            database.run("commit");
            database.run("begin immediate");
        }
    }
}
