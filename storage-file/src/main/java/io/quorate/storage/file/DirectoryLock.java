package io.quorate.storage.file;

import io.quorate.spi.disk.PortableFiles;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a second replica out of a directory. One POSIX lock is not enough inside an application: it ends when any code
 * of the process closes any descriptor of the file, and a deleted file protects nothing. Therefore:
 *
 * <ul>
 *   <li>There are two files. All releases lock {@link RealDisk#LOCK}. {@link #OWNER} exists only until the close, and
 *       has a name that the first release ignores.
 *   <li>A start that gets a lock still gives up if the process that is named in the file has it open. Only Linux tells
 *       this, and only within one container.
 *   <li>The holder renews its locks every second, for the starts that cannot see its process.
 * </ul>
 *
 * <p>All of these end with the process, so a start after a crash needs no cleanup. On Windows, one file is enough: a
 * lock belongs to its channel there, and the file cannot be deleted while it is open.
 */
final class DirectoryLock implements AutoCloseable {
    /** A start that is about to be refused holds a lock for a moment, so one failed renewal means nothing. */
    private static final int MAX_FAILED_RENEWALS = 2;

    private static final String OWNER = ".owner";
    private static final GuardedLogger LOG = new GuardedLogger(DirectoryLock.class);
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final Path real;
    private final Semaphore closing = new Semaphore(0);
    private LockFile lock;
    /** Null on Windows, or if the file could not be created. */
    private LockFile owner;

    private boolean acquired;
    private volatile boolean isLost;

    private DirectoryLock(Path directory, Path real) {
        this.directory = directory;
        this.real = real;
    }

    /**
     * Locks an existing directory. A refusal changes no file.
     *
     * @throws IOException if the directory is in use or cannot be locked
     */
    static DirectoryLock acquire(Path directory) throws IOException {
        Path real = directory.toRealPath();
        if (!HELD.add(real)) {
            throw LockFile.inUseByThisProcess(directory);
        }
        DirectoryLock held = new DirectoryLock(directory, real);
        try {
            held.take();
            return held;
        } finally {
            if (!held.acquired) {
                held.close();
            }
        }
    }

    private void take() throws IOException {
        Path ownerPath = directory.resolve(OWNER);
        if (Files.exists(ownerPath, LinkOption.NOFOLLOW_LINKS)) {
            owner = LockFile.open(ownerPath);
            owner.lock();
        }
        lock = LockFile.open(directory.resolve(RealDisk.LOCK));
        lock.lock();
        if (owner == null && PortableFiles.isPosix(directory)) {
            createOwner(ownerPath);
        }
        lock.sign();
        if (owner != null) {
            owner.sign();
        }
        Thread renewer = new Thread(this::renewUntilClosed, "quorate-directory-lock");
        renewer.setDaemon(true);
        renewer.start();
        acquired = true;
    }

    private void createOwner(Path path) throws IOException {
        try {
            owner = LockFile.open(path);
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be created: the disk may be full. Only {} protects the directory",
                    path,
                    RealDisk.LOCK,
                    e);
            return;
        }
        owner.lock();
    }

    private void renewUntilClosed() {
        int failed = 0;
        while (!isLost && !waitForClose()) {
            boolean hasLock = renew(lock);
            boolean hasOwner = owner == null || renew(owner);
            failed = hasLock && hasOwner ? 0 : failed + 1;
            isLost = failed > MAX_FAILED_RENEWALS;
        }
    }

    /** Throws if another process has taken a lock between two renewals, and so may write here, too. */
    void checkHeld() throws IOException {
        if (isLost) {
            throw new IOException(
                    directory + " was locked by another process after this one had opened " + RealDisk.LOCK
                            + " a second time. Stop that process, check the log with 'quorate log verify', and keep the application"
                            + " from opening the files of the directory");
        }
    }

    private boolean waitForClose() {
        try {
            return closing.tryAcquire(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            return false; // Only the close ends the protection.
        }
    }

    /** Returns false if another process has the lock. */
    private boolean renew(LockFile file) {
        try {
            return file.renew();
        } catch (IOException | OverlappingFileLockException | OutOfMemoryError e) {
            LOG.debug("{}: the lock could not be renewed; trying again in a second", directory, e);
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        closing.release();
        LockFile last = lock;
        try (last;
                LockFile second = owner) {
            if (acquired && second != null) {
                second.delete();
            }
        } finally {
            HELD.remove(real);
        }
    }
}
