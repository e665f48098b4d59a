package io.quorate.spi.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Two tables of an embedded database: entries by their numbers, and cells by their names. {@link TableStorage} keeps a log in
 * them. One thread at a time calls the methods.
 *
 * <p>Do not catch exceptions of the database. {@link TableStorage} reports them, and the replica then halts. A method that
 * hides one loses data.
 */
public interface Tables extends AutoCloseable {
    /** Opens the database. */
    @FunctionalInterface
    interface Opening {
        /**
         * Opens the database for this process alone.
         *
         * @param directory an existing directory
         * @return the tables
         * @throws Exception if another process uses the database, or if it is damaged
         */
        Tables open(Path directory) throws Exception;
    }

    /**
     * Reads a cell.
     *
     * @param name its name
     * @return its content, or null if it does not exist
     * @throws Exception if the database fails
     */
    byte[] cell(String name) throws Exception;

    /**
     * Replaces the content of a cell.
     *
     * @param name its name
     * @param content the new content
     * @throws Exception if the database fails
     */
    void putCell(String name, byte[] content) throws Exception;

    /**
     * Reads an entry.
     *
     * @param number its number
     * @return its content, or null if it does not exist
     * @throws Exception if the database fails
     */
    byte[] entry(long number) throws Exception;

    /**
     * Adds an entry.
     *
     * @param number a number without an entry
     * @param content its content
     * @throws Exception if the database fails
     */
    void putEntry(long number, byte[] content) throws Exception;

    /**
     * Removes entries.
     *
     * @param from the first number
     * @param to the last number, which is also removed
     * @throws Exception if the database fails
     */
    void removeEntries(long from, long to) throws Exception;

    /**
     * Makes all changes since the last call durable, in their order. After a crash, all of them are there or none. Reads need
     * not see a change before this call, so a database may collect the changes in a batch and write it here. The
     * database must never commit by itself, even if the changes are large.
     *
     * @throws Exception if durability is not certain
     */
    void commit() throws Exception;

    /** Closes the database, and discards all changes since the last {@link #commit}. */
    @Override
    void close() throws IOException;
}
