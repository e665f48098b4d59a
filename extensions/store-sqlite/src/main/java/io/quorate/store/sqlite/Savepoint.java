package io.quorate.store.sqlite;

import java.sql.SQLException;

/** Makes one statement at a time atomic. SQLite itself keeps the earlier rows of a statement after some errors. */
final class Savepoint {
    private final Database database;
    private final Prepared begin;
    private final Prepared release;

    /** The statements are closed with the database. They have neither values nor rows, so one step runs them anew. */
    Savepoint(Database database) throws SQLException {
        this.database = database;
        begin = database.prepare("savepoint statement");
        release = database.prepare("release statement");
    }

    /** Runs a statement. After an exception, call {@link #undo} or roll the transaction back. */
    <T> T run(LongPatterns.Statement<T> statement) throws SQLException {
        begin.next();
        T result = LongPatterns.run(database, statement, this::dropChanges);
        release.next();
        return result;
    }

    void undo() throws SQLException {
        dropChanges();
        release.next();
    }

    private Object dropChanges() throws SQLException {
        return database.run("rollback to statement");
    }
}
