package io.quorate.store.sqlite;

import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import org.sqlite.ProgressHandler;

/**
 * Stops the statements of a view once its output has failed. Some read for long without writing, so this class tries the
 * stream for them, with an empty write and a flush.
 */
final class Scan extends ProgressHandler {
    private static final int STEPS_BETWEEN_TRIES = 20_000;

    private final OutputStream out;
    private IOException failure;

    /** Work that reads the database. */
    interface Work<T> {
        T run() throws SQLException, IOException;
    }

    private Scan(OutputStream out) {
        this.out = out;
    }

    static <T> T whileWritable(Database database, OutputStream out, Work<T> work) throws SQLException, IOException {
        Scan scan = new Scan(out);
        setHandler(database.connection(), STEPS_BETWEEN_TRIES, scan);
        try {
            return work.run();
        } catch (SQLException | IOException e) {
            if (scan.failure != null) {
                throw scan.failure;
            }
            throw e;
        } finally {
            clearHandler(database.connection());
        }
    }

    @Override
    protected int progress() {
        try {
            out.write(new byte[0], 0, 0);
            out.flush();
        } catch (IOException e) {
            failure = e;
        } catch (RuntimeException e) {
            failure = new IOException(e);
        }
        return failure == null ? 0 : 1;
    }
}
