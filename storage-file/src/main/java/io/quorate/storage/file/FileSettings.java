package io.quorate.storage.file;

import java.nio.file.Path;

/**
 * The settings of a file storage.
 *
 * @param directory the directory of the log; created if it does not exist
 * @param segmentBytes the size of a segment file once the log has grown, within {@link #MIN_SEGMENT} and
 *     {@link #MAX_SEGMENT}
 * @param spareBytes the maximum size of unused segments that are kept for reuse; at most {@link #MAX_SPARES}
 * @param directWrites true to bypass the cache of the operating system, if the file system allows it
 */
public record FileSettings(Path directory, long segmentBytes, long spareBytes, boolean directWrites) {
    /** The smallest segment: 64 KiB. */
    public static final long MIN_SEGMENT = 64 << 10;
    /** The largest segment: 1 GiB. */
    public static final long MAX_SEGMENT = 1 << 30;
    /** The default segment size: 64 MiB. */
    public static final long SEGMENT = 64 << 20;
    /** The default size of the kept unused segments: 256 MiB. */
    public static final long SPARES = 256 << 20;
    /** The largest size of the kept unused segments: 1 TiB. */
    public static final long MAX_SPARES = 1L << 40;

    /**
     * Checks the sizes.
     *
     * @throws IllegalArgumentException if a size is not allowed
     */
    public FileSettings {
        directory = directory.toAbsolutePath().normalize();
        if (segmentBytes < MIN_SEGMENT || segmentBytes > MAX_SEGMENT) {
            throw new IllegalArgumentException(
                    "segments of " + segmentBytes + " bytes: allowed are " + MIN_SEGMENT + " to " + MAX_SEGMENT);
        }
        if (spareBytes < 0 || spareBytes > MAX_SPARES) {
            throw new IllegalArgumentException("spares of " + spareBytes + " bytes: allowed are 0 to " + MAX_SPARES);
        }
    }

    /**
     * Creates settings with the default sizes.
     *
     * @param directory the directory of the log
     */
    public FileSettings(Path directory) {
        this(directory, SEGMENT, SPARES, true);
    }
}
