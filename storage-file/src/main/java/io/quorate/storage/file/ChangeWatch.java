package io.quorate.storage.file;

import java.nio.file.attribute.FileTime;
import java.util.function.LongSupplier;

/**
 * Tells when the name of an open file must be checked again, from the time of the directory's last change. Timestamps
 * are rounded, so two changes can have the same one. For a while after a change, every check is therefore repeated.
 *
 * <p>Reading the file's own attributes would slow the next sync, and a cheaper check misses some replaced files.
 */
final class ChangeWatch {
    /** Some file systems round to whole seconds. */
    private static final long COARSE_NANOS = 2_000_000_000;

    /** The others use a clock of the kernel, which advances at least every 10 ms. */
    private static final long FINE_NANOS = 50_000_000;

    private final LongSupplier nanos;
    private FileTime change;
    private long rounding;
    private long noticed;
    private boolean certain;

    /** Creates the object with a clock in nanoseconds. */
    ChangeWatch(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Returns true if a name may have changed since the last check. The caller then checks it.
     *
     * @param newest the present time of the directory's last change, as the file system reports it
     */
    boolean isDue(FileTime newest) {
        if (!newest.equals(change)) {
            change = newest;
            rounding = newest.toMillis() % 1_000 == 0 ? COARSE_NANOS : FINE_NANOS;
            noticed = nanos.getAsLong();
            certain = false;
        }
        boolean due = !certain;
        certain = certain || nanos.getAsLong() - noticed > rounding;
        return due;
    }
}
