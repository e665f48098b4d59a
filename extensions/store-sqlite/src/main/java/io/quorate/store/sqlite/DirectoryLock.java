package io.quorate.store.sqlite;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps other stores out of a directory. It locks a file of its own, so that programs can still read the database. That
 * file may hold a note for the next owner: a number and its complement.
 */
final class DirectoryLock implements Closeable {
    /** The files that this process has locked. On POSIX systems, closing a second channel would release the lock. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;

    /** Null until the file is open. Unlike a channel, it stays open if a thread is interrupted. */
    private RandomAccessFile content;

    private DirectoryLock(Path file) {
        this.file = file;
    }

    /** Creates the directory if necessary, and locks it. */
    static DirectoryLock acquire(Path directory) throws IOException {
        createDurably(directory.toAbsolutePath());
        DirectoryLock lock = new DirectoryLock(directory.toRealPath().resolve("state.lock"));
        if (!HELD.add(lock.file)) {
            throw inUse(directory, "this process");
        }
        try {
            // Unlike RandomAccessFile, this call names the reason for a failure by the type of its exception.
            FileChannel.open(lock.file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .close();
            lock.content = new RandomAccessFile(lock.file.toFile(), "rw");
            if (lock.content.getChannel().tryLock() == null) {
                throw inUse(directory, "another process");
            }
            return lock;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    Path file() {
        return file;
    }

    /** Returns 0 if there is no note, or if it is damaged. */
    int note() throws IOException {
        if (content.length() < Long.BYTES) {
            return 0;
        }
        content.seek(0);
        int number = content.readInt();
        return content.readInt() == ~number ? number : 0;
    }

    /** Replaces the note. It survives a kill, but a power failure only after {@link #sync}. */
    void setNote(int number) throws IOException {
        content.seek(0);
        content.write(
                ByteBuffer.allocate(Long.BYTES).putInt(number).putInt(~number).array());
    }

    void sync() throws IOException {
        content.getFD().sync();
    }

    private static IOException inUse(Path directory, String user) {
        return new IOException("the database in " + directory + " is in use by a replica in " + user
                + ": stop it, or give each replica its own quorate.state.directory");
    }

    private static void createDurably(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent == null || Files.isDirectory(directory)) {
            return;
        }
        createDurably(parent);
        Files.createDirectories(directory);
        // Windows inherits permissions, and cannot sync a directory.
        if (parent.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            try (FileChannel entries = FileChannel.open(parent)) {
                entries.force(true);
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (content != null) {
                content.close();
            }
        } finally {
            HELD.remove(file);
        }
    }
}
