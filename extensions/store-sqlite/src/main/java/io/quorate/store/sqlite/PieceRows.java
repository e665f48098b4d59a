package io.quorate.store.sqlite;

import io.quorate.api.Store;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the pieces in the table of the position, under negative keys. So the schema does not show whether a replica has
 * pieces, and commands and exports already leave them out.
 */
final class PieceRows implements Store.Pieces {
    private final Database database;
    private final Transaction transaction;

    PieceRows(Database database, Transaction transaction) {
        this.database = database;
        this.transaction = transaction;
    }

    @Override
    public Optional<byte[]> get(long number) throws IOException {
        List<Object[]> rows = run("select position from " + Database.POSITION + " where format = ?", key(number));
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        if (rows.get(0)[0] instanceof byte[] piece) {
            return Optional.of(piece);
        }
        throw new IOException("the piece " + number + " of the position is damaged. " + Database.ADVICE);
    }

    @Override
    public void put(long number, byte[] piece) throws IOException {
        run("replace into " + Database.POSITION + " values(?, ?)", key(number), piece);
    }

    @Override
    public void removeBefore(long number) throws IOException {
        run("delete from " + Database.POSITION + " where format < ?", number == Long.MAX_VALUE ? 0 : key(number));
    }

    private static long key(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("the number of a piece must be 0 or more, but is " + number);
        }
        return Long.MIN_VALUE + number;
    }

    private List<Object[]> run(String sql, Object... values) throws IOException {
        synchronized (transaction) {
            // After a rollback, SQLite would commit the statement at once.
            transaction.check();
            try {
                return database.run(sql, values);
            } catch (SQLException e) {
                throw Database.failure(e);
            }
        }
    }
}
