package io.quorate.store.sqlite;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.sqlite.core.Codes;

/**
 * Replaces a function that belongs to virtual tables, but also answers without them. Logs may contain its calls, so it is
 * refused only if {@link Transaction#mayRefuse} allows that.
 */
final class ExtensionFunction extends ByteFunction {
    static final Set<String> NAMES = Set.of("fts5_locale", "rtreecheck");

    /** The original begins with 16 bytes that each connection chooses at random. */
    private static final String LOCALE_HEADER = "fts5_locale_head";

    /** An R-tree has an id, and two columns for each dimension. */
    private static final int FEWEST_RTREE_COLUMNS = 3;

    private final String name;
    private final Database database;
    private final BooleanSupplier mayRefuse;

    ExtensionFunction(String name, Database database, BooleanSupplier mayRefuse) {
        this.name = name;
        this.database = database;
        this.mayRefuse = mayRefuse;
    }

    @Override
    protected void xFunc() throws SQLException {
        if (mayRefuse.getAsBoolean() || !(name.equals("rtreecheck") ? checkTree() : addLocale())) {
            error(Functions.refusal(name));
        }
    }

    private boolean addLocale() throws SQLException {
        if (!bytes(0).isEmpty()) {
            result((LOCALE_HEADER + allBytes(0) + '\0' + allBytes(1)).getBytes(StandardCharsets.ISO_8859_1));
        } else if (isNull(1)) {
            result();
        } else {
            return answerText(allBytes(1), true);
        }
        return true;
    }

    /** Answers for a table whose columns show that it is no R-tree. */
    private boolean checkTree() throws SQLException {
        if (args() < 1 || args() > 2 || isNull(0) || isNull(args() - 1)) {
            return false;
        }
        String schema = args() == 1 ? "main" : value_text(0);
        String table = value_text(args() - 1);
        int columns = columns(schema, table);
        int rowIdColumns = columns(schema, table + "_rowid");
        if (columns == 0 || columns - (rowIdColumns == 0 ? 0 : rowIdColumns - 2) >= FEWEST_RTREE_COLUMNS) {
            return false;
        }
        result("Schema corrupt or not an rtree");
        return true;
    }

    /** Returns 0 if the table does not exist. */
    private int columns(String schema, String table) throws SQLException {
        try (Prepared all = database.prepare("select * from " + Database.quote(schema) + "." + Database.quote(table))) {
            return all.columns();
        } catch (SQLException e) {
            if (e.getErrorCode() != Codes.SQLITE_ERROR) {
                throw e;
            }
            return 0;
        }
    }
}
