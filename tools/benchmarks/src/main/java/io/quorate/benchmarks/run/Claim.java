package io.quorate.benchmarks.run;

import io.quorate.cli.UsageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Locks the directory of the logs for one run. Two runs in one directory would delete each other's logs and distort
 * each other's times. The lock ends with the process. The next run deletes the logs that a killed run left.
 *
 * @param directory the locked directory
 * @param file the lock file; it is not deleted on close, because another run may already have opened it
 */
record Claim(Path directory, FileChannel file) implements AutoCloseable {
    /**
     * Locks a directory and creates it if necessary.
     *
     * @param directory the directory for logs
     * @return the lock; empty if another run holds it
     * @throws IOException if the directory cannot be written
     */
    static Optional<Claim> on(Path directory) throws IOException {
        Files.createDirectories(directory);
        FileChannel file =
                FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (isLocked(file)) {
            return Optional.of(new Claim(directory, file));
        }
        file.close();
        return Optional.empty();
    }

    /** Locks a directory like {@link #on}, or refuses the run. */
    static Claim demand(Path directory) throws IOException {
        return on(directory)
                .orElseThrow(() -> new UsageException("another run measures in " + directory
                        + ", and two runs at the same time would distort each other;"
                        + " wait until it ends, or choose another --directory"));
    }

    private static boolean isLocked(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            // This process already holds the lock.
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
