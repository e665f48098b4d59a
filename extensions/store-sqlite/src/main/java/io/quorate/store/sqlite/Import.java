package io.quorate.store.sqlite;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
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

    private static final String INDEXES_OF_CONSTRAINTS = "select name from pragma_index_list(?) where origin = 'u'";

    private final Database database;
    private final DataInputStream in;

    /** The indexes to build again at the end. */
    private final Set<Schema.Entry> incomplete = new LinkedHashSet<>();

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
                runStatement(ExportFormat.readText(in));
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

    private void runStatement(String sql) throws SQLException {
        try {
            LongPatterns.run(database, sql);
        } catch (SQLException e) {
            if (e.getErrorCode() != Codes.SQLITE_CONSTRAINT || !sql.startsWith("CREATE UNIQUE INDEX")) {
                throw e;
            }
            Indexes.createWithDuplicates(database, sql);
        }
    }

    /** The inserts have filled the indexes of {@code UNIQUE} constraints, possibly from marked values. */
    private void rebuildFragileIndexes() throws SQLException {
        for (FragileIndex index : FragileIndex.all(database, new Schema(database))) {
            if (index.marksItself() && index.name().startsWith("sqlite_autoindex_")) {
                incomplete.add(index.entry());
            }
        }
        for (Schema.Entry index : incomplete) {
            if (!Indexes.rebuild(database, index.name())) {
                Indexes.rebuildWithDuplicates(database, index);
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
                if (!insertUnlessNull(inserter, table, row)) {
                    // ADD COLUMN accepts NOT NULL with a default that computes NULL, so a table can have such rows.
                    suspended = TableText.read(database, table);
                    suspended.redefine(database, suspended.withoutNotNull());
                    insert(inserter, table, row);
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
    private boolean insertUnlessNull(Inserter inserter, String table, Object[] row) throws SQLException {
        try {
            insert(inserter, table, row);
            return true;
        } catch (SQLiteException e) {
            if (e.getResultCode() != SQLiteErrorCode.SQLITE_CONSTRAINT_NOTNULL) {
                throw e;
            }
            return false;
        }
    }

    /** A {@code UNIQUE} constraint on a generated column can have the same key twice; see {@link Indexes}. */
    private void insert(Inserter inserter, String table, Object[] row) throws SQLException {
        try {
            inserter.insert(row);
        } catch (SQLiteException e) {
            if (e.getResultCode() != SQLiteErrorCode.SQLITE_CONSTRAINT_UNIQUE) {
                throw e;
            }
            List<String> unique = database.texts(INDEXES_OF_CONSTRAINTS, table);
            for (Schema.Entry index : new Schema(database).entries()) {
                if (index.is("index") && unique.contains(index.name())) {
                    Indexes.empty(database, index);
                    incomplete.add(index);
                }
            }
            inserter.insert(row);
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
