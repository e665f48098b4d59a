package io.quorate.spi.disk;

import io.quorate.spi.logging.ForeignText;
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
 * Changes the names in a directory and the access to it, on POSIX systems and on Windows. Any thread may call these methods, and all but
 * {@link #isPosix} block for the disk. Windows differs in two ways:
 *
 * <ul>
 *   <li>Java cannot sync a directory there. A renamed file is synced instead, so that NTFS writes its journal.
 *   <li>A program that has a file open, such as a virus scanner, can prevent its renaming and its removal. These are
 *       retried for about two seconds.
 * </ul>
 */
public final class PortableFiles {
    private static final String MODE = "unix:mode";
    private static final int OTHERS = 0b111;
    private static final int STICKY = 1 << 9;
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

    /**
     * Takes all access to a directory away from users other than its owner and its group. The group keeps its access, so an
     * operator can share the directory on purpose. Does nothing on Windows, where a directory inherits its access control list.
     *
     * @param directory the directory; nothing happens if it does not exist
     * @throws IOException if it stays open, because it belongs to another user, or is meant for all users as {@code /tmp} is
     */
    public static void closeToOthers(Path directory) throws IOException {
        if (!directory.getFileSystem().supportedFileAttributeViews().contains("unix")
                || !Files.isDirectory(directory)) {
            return;
        }
        // Unlike the POSIX view, the mode has the set-group-ID bit, with which new files inherit the directory's group.
        int mode = (Integer) Files.getAttribute(directory, MODE);
        if ((mode & OTHERS) == 0) {
            return;
        }
        String open = directory + " is open to other users, who could read the data";
        String subdirectory = "name a new directory within it, and move any files of this node there";
        if ((mode & STICKY) != 0) {
            throw new IOException(open + "; " + subdirectory);
        }
        try {
            Files.setAttribute(directory, MODE, mode & ~OTHERS);
        } catch (FileSystemException e) {
            throw new IOException(
                    open + ", and this user cannot change that; " + subdirectory
                            + ", or let its owner run: chmod o-rwx " + ForeignText.shellWord(directory.toString()),
                    e);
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
