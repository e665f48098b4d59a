package io.quorate.spi.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Changes the names in a directory, on POSIX systems and on Windows. Any thread may call these methods, and all but
 * {@link #isPosix} block for the disk. Windows differs in two ways:
 *
 * <ul>
 *   <li>Java cannot sync a directory there. A renamed file is synced instead, so that NTFS writes its journal.
 *   <li>A program that has a file open, such as a virus scanner, can prevent its renaming and its removal. These are
 *       retried for about two seconds.
 * </ul>
 */
public final class PortableFiles {
    private static final int RETRIES = 100;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private interface Change {
        void make() throws IOException;
    }

    private PortableFiles() {}

    /**
     * Tells which rules the file system of a path follows.
     *
     * @param path any path; it need not exist
     * @return true if files have POSIX permissions; false on Windows
     */
    public static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /**
     * Renames a file atomically, in place of any file with the new name. Call {@link #syncDirectory} afterwards.
     *
     * @param from a closed file that this process may write
     * @param to the new name, in the same directory
     * @throws IOException if the disk fails, or if one of the files stays in use on Windows
     */
    public static void replace(Path from, Path to) throws IOException {
        retryWhileInUse(
                from, () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
        if (!isPosix(to)) {
            retryWhileInUse(to, () -> force(to, StandardOpenOption.WRITE));
        }
    }

    /**
     * Removes a file if it exists.
     *
     * @param file a closed file
     * @throws IOException if the disk fails, or if the file stays in use on Windows
     */
    public static void delete(Path file) throws IOException {
        retryWhileInUse(file, () -> Files.deleteIfExists(file));
    }

    /**
     * Makes the names in a directory durable. Does nothing on Windows, where a loss of power may undo the last removals.
     *
     * @param directory an existing directory
     * @throws IOException if the disk fails
     */
    public static void syncDirectory(Path directory) throws IOException {
        if (isPosix(directory)) {
            force(directory, StandardOpenOption.READ);
        }
    }

    private static void force(Path path, StandardOpenOption access) throws IOException {
        try (FileChannel channel = FileChannel.open(path, access)) {
            channel.force(true);
        }
    }

    private static void retryWhileInUse(Path file, Change change) throws IOException {
        for (int left = isPosix(file) ? 0 : RETRIES; left > 0; left--) {
            try {
                change.make();
                return;
            } catch (FileSystemException e) {
                // A sharing violation has no class of its own, and its text is translated.
                if (!(e instanceof AccessDeniedException) && e.getClass() != FileSystemException.class) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        change.make();
    }
}
