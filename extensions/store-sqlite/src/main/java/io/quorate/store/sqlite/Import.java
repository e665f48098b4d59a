package io.quorate.store.sqlite;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.Collections;
import java.util.StringJoiner;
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

    /** Text arrives as a blob in the first parameter, which keeps its bytes. Other values use the second. */
    private static final String VALUE = "coalesce(cast(? as text), ?)";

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
                database.run(ExportFormat.readText(in));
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

    /** Inserts the rows of a table, and returns the tag that follows them. */
    private int readTable() throws SQLException, IOException {
        String table = Database.quote(ExportFormat.readText(in));
        int columns = in.readInt();
        if (columns <= 0) {
            throw ExportFormat.damaged("a table with " + columns + " columns");
        }
        StringJoiner names = new StringJoiner(",");
        for (int i = 0; i < columns; i++) {
            names.add(Database.quote(ExportFormat.readText(in)));
        }
        String values = String.join(",", Collections.nCopies(columns, VALUE));
        try (Prepared insert = database.prepare("insert into " + table + "(" + names + ") values(" + values + ")")) {
            int tag;
            while ((tag = in.readUnsignedByte()) == ExportFormat.ROW) {
                insert.start(readRow(columns));
                if (uncommittedBytes > BYTES_PER_COMMIT) {
                    commitIfInWal();
                }
            }
            return tag;
        }
    }

    private Object[] readRow(int columns) throws IOException {
        Object[] parameters = new Object[2 * columns];
        for (int i = 0; i < columns; i++) {
            Object value = ExportFormat.readValue(in);
            if (value instanceof Prepared.RawText text) {
                parameters[2 * i] = text.bytes;
                uncommittedBytes += text.bytes.length;
            } else {
                parameters[2 * i + 1] = value;
                uncommittedBytes += value instanceof byte[] blob ? blob.length : Long.BYTES;
            }
        }
        return parameters;
    }

    private void commitIfInWal() throws SQLException {
        uncommittedBytes = 0;
        if (usesWal) {
            database.run("commit");
            database.run("begin immediate");
        }
    }
}
