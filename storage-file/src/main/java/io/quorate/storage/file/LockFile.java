package io.quorate.storage.file;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.spi.disk.PortableFiles;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A file with a lock and the number of the process that holds it. The lock covers two bytes separately, so that
 * one stays locked while the other is renewed. Both conflict with the first release, which locks the whole file.
 */
final class LockFile implements AutoCloseable {
    private static final GuardedLogger LOG = new GuardedLogger(LockFile.class);

    /** Behind the content, because some file systems do not let others read a locked byte. */
    private static final int FIRST_LOCKED_BYTE = 64;

    /**
     * Channels to files that another class loader has locked, by file key. Closing one would end a POSIX lock, so it
     * stays open for the next attempt.
     */
    private static final Map<Object, FileChannel> KEPT_OPEN = new ConcurrentHashMap<>();

    private final Path path;
    private final FileChannel channel;
    private final Object key;
    private final FileLock[] locks = new FileLock[2];
    private boolean lockedByThisProcess;

    private LockFile(Path path, FileChannel channel, Object key) {
        this.path = path;
        this.channel = channel;
        this.key = key;
    }

    /** Opens or creates the file, without locking it. */
    static LockFile open(Path path) throws IOException {
        Object before = keyOf(path);
        FileChannel kept = KEPT_OPEN.remove(before);
        if (kept != null) {
            return new LockFile(path, kept, before);
        }
        FileChannel channel = FileAccess.open(path, Set.of(READ, WRITE, CREATE, NOFOLLOW_LINKS));
        try {
            return new LockFile(path, channel, keyOf(path));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Returns the identity of the file under a name; a new object if there is none. */
    private static Object keyOf(Path path) throws IOException {
        try {
            Object key = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS)
                    .fileKey();
            return key == null ? path : key;
        } catch (NoSuchFileException e) {
            return new Object();
        }
    }

    /**
     * Takes the lock, and writes nothing.
     *
     * @throws IOException if another holder has the lock, or has lost it and still has the file open
     */
    synchronized void lock() throws IOException {
        boolean locked;
        try {
            locked = renew();
        } catch (OverlappingFileLockException e) {
            lockedByThisProcess = true;
            throw inUseByThisProcess(path.getParent());
        }
        OptionalLong last = lastHolder();
        if (!locked || (last.isPresent() && OpenFiles.inAnotherProcess(last.getAsLong(), path))) {
            throw new IOException(path.getParent() + " is in use by another process"
                    + (last.isPresent() ? ", " + last.getAsLong() : "") + "; stop that process first");
        }
    }

    static IOException inUseByThisProcess(Path directory) {
        return new IOException(directory + " is in use by another replica of this process");
    }

    private OptionalLong lastHolder() throws IOException {
        ByteBuffer content = ByteBuffer.allocate(32);
        channel.read(content, 0);
        String number = US_ASCII.decode(content.flip()).toString().trim();
        return number.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(number)) : OptionalLong.empty();
    }

    /**
     * Asks the operating system for the lock again. The JVM does not notice if a lock has ended.
     *
     * @return false if another process has it
     */
    synchronized boolean renew() throws IOException {
        for (int i = 0; i < locks.length; i++) {
            if (locks[i] != null) {
                locks[i].release();
            }
            locks[i] = channel.tryLock(FIRST_LOCKED_BYTE + i, 1, false);
            if (locks[i] == null) {
                return false;
            }
        }
        return true;
    }

    /** Writes the number of this process. A node with a full disk starts without it. */
    void sign() throws IOException {
        try {
            channel.truncate(0);
            channel.write(US_ASCII.encode(ProcessHandle.current().pid() + "\n"), 0);
        } catch (IOException e) {
            if (!channel.isOpen()) {
                throw e;
            }
            LOG.debug("{}: the number of this process is missing: the disk may be full", path, e);
        }
    }

    /** Removes the file, unless another one has taken its name. A file that stays is harmless. */
    void delete() {
        try {
            if (keyOf(path).equals(key)) {
                Files.delete(path);
            }
        } catch (IOException e) {
            LOG.debug("{} could not be removed", path, e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (!lockedByThisProcess || !PortableFiles.isPosix(path)) {
            channel.close();
            return;
        }
        KEPT_OPEN.put(key, channel);
        if (locks[0] != null) {
            locks[0].release();
        }
    }
}
