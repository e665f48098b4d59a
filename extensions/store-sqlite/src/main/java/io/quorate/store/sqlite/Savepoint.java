package io.quorate.store.sqlite;

import java.sql.SQLException;

/** Makes one statement at a time atomic. SQLite itself keeps the earlier rows of a statement after some errors. */
final class Savepoint {
    private final Database database;
    private final Prepared begin;
    private final Prepared release;

    /** The statements are closed with the database. */
    Savepoint(Database database) throws SQLException {
        this.database = database;
        begin = database.prepare("savepoint statement");
        release = database.prepare("release statement");
    }

    /** Runs a statement. After an exception, call {@link #undo} or roll the transaction back. */
    <T> T run(LongPatterns.Statement<T> statement) throws SQLException {
        begin.start();
        T result = LongPatterns.run(database, statement, this::dropChanges);
        release.start();
        return result;
    }

    void undo() throws SQLException {
        dropChanges();
        release.start();
    }

    private Object dropChanges() throws SQLException {
        return database.run("rollback to statement");
    }
}
