package io.quorate.store.sqlite;

import io.quorate.api.Store;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Consumer;

/** The last commit for a report: a read transaction on a connection of its own, whose statements may take any time. */
final class ReportView implements Store.View<Sql> {
    private static final Duration NO_LIMIT = Duration.ofNanos(Long.MAX_VALUE);

    private final Database database;
    private final Consumer<ReportView> onClose;

    /** Both are null until the thread of the report needs them. */
    private Functions functions;

    private Transaction transaction;
    private boolean isClosed;

    /** Takes over a connection from {@link Database#atLastCommit}. */
    ReportView(Database database, Consumer<ReportView> onClose) {
        this.database = database;
        this.onClose = onClose;
    }

    @Override
    public synchronized Sql state() {
        if (isClosed) {
            throw new IllegalStateException("this view of the SQLite database is closed");
        }
        try {
            if (functions == null) {
                functions = new Functions();
                functions.install(database, () -> false);
                transaction = new Transaction(database, NO_LIMIT);
            }
            return new Sql(transaction, true);
        } catch (SQLException e) {
            throw new UncheckedIOException(Database.failure(e));
        }
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try (Functions installed = functions;
                database) {
            if (installed != null && transaction != null) {
                transaction.interrupt();
                // A count of all rows is a single step, which the handler of the transaction cannot end.
                database.connection().getDatabase().interrupt();
                transaction.close();
            }
        } catch (SQLException e) {
            throw new UncheckedIOException(Database.failure(e));
        } finally {
            onClose.accept(this);
        }
    }
}
