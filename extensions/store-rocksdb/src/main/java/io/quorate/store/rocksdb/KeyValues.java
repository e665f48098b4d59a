package io.quorate.store.rocksdb;

import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The state in a {@link RocksStore}: a sorted map of byte arrays. Keys and values may be empty, but not null. All arrays
 * are copied. Use it only within a command, a query or a read; only a command may change it.
 *
 * <p>If the database fails, each method throws an {@link java.io.UncheckedIOException}, and the replica applies no more commands,
 * even if the exception is caught. A failure in a report's view affects only that report. After the replica is closed, the
 * methods throw an {@link IllegalStateException}.
 */
public interface KeyValues {
    /**
     * Returns a key's value.
     *
     * @param key the key
     * @return empty if the key has no value
     */
    Optional<byte[]> get(byte[] key);

    /**
     * Sets a key's value.
     *
     * @param key the key
     * @param value the value
     * @throws IllegalStateException within a query or a read
     */
    void put(byte[] key, byte[] value);

    /**
     * Removes a key, if it is present.
     *
     * @param key the key
     * @throws IllegalStateException within a query or a read
     */
    void delete(byte[] key);

    /**
     * Visits keys in ascending order, comparing bytes as unsigned numbers. The visitor may use all methods of this object.
     * After a change, the scan continues with the lowest key that is then above the visited one.
     *
     * @param from the lowest key to visit; an empty array for all keys
     * @param visitor receives each key and its value, and returns false to stop the scan
     */
    void scan(byte[] from, BiPredicate<byte[], byte[]> visitor);
}
