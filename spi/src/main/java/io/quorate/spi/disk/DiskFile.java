package io.quorate.spi.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** An open file of a {@link Disk}. Only one thread at a time may use it. */
public interface DiskFile extends AutoCloseable {
    /** The unit in which {@link #appendDurably} may write. */
    int PAGE = 4 << 10;

    /**
     * Writes all bytes. They survive a crash after {@link #force}.
     *
     * @param bytes from position to limit
     * @param at the offset in the file
     * @throws IOException if not all bytes could be written
     */
    void write(ByteBuffer bytes, long at) throws IOException;

    /**
     * Writes all bytes after the used part of a file, and makes them durable. This may be faster than {@link #write} and
     * {@link #force}. Other writes need not become durable. The bytes up to the next multiple of {@link #PAGE} may
     * become zeros.
     *
     * @param bytes from position to limit
     * @param at the offset in the file
     * @throws IOException if durability is not certain, or if the file is no longer in its directory
     */
    default void appendDurably(ByteBuffer bytes, long at) throws IOException {
        write(bytes, at);
        force();
    }

    /**
     * Appends several parts like {@link #appendDurably}, if this file can do that without the cache of the operating system.
     *
     * @param parts each from position to limit; their positions do not change
     * @param at the offset in the file
     * @return false if the caller must write all parts in another way; some of their bytes may be written already
     * @throws IOException if durability is not certain, or if the file is no longer in its directory
     */
    default boolean appendDirectly(List<ByteBuffer> parts, long at) throws IOException {
        return false;
    }

    /**
     * Tells if {@link #appendDurably} bypasses the cache of the operating system. It is then slow after a {@link #write} to the
     * same page.
     *
     * @return true once this file is open for direct writes; single appends may still use the cache
     */
    default boolean appendsDirectly() {
        return false;
    }

    /**
     * Reads some bytes.
     *
     * @param into the target, from position to limit
     * @param at the offset in the file
     * @return the number of bytes read, at least 1; -1 at the end of the file
     * @throws IOException if the bytes cannot be read
     */
    int read(ByteBuffer into, long at) throws IOException;

    /**
     * Makes the written bytes and the size of the file durable. Never called again after a failure.
     *
     * @throws IOException if durability is not certain, or if the file is no longer in its directory
     */
    void force() throws IOException;

    /**
     * Returns the size of the file.
     *
     * @return bytes
     * @throws IOException if the size is unknown
     */
    long size() throws IOException;

    /**
     * Closes the file. Idempotent.
     *
     * @throws IOException if that fails
     */
    @Override
    void close() throws IOException;
}
