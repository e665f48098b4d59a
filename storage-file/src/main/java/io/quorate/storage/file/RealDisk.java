package io.quorate.storage.file;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.DiskFile;
import io.quorate.spi.disk.FileErrors;
import io.quorate.spi.disk.PortableFiles;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * A directory of a real file system. With POSIX, it creates the directory with mode 0700 and files with mode 0600. On
 * Windows, they inherit their permissions.
 *
 * <p>{@link #acquire} keeps other processes and other class loaders out of the directory.
 */
public final class RealDisk implements Disk {
    /** The lock on this file protects the directory. */
    public static final String LOCK = "LOCK";

    private static final GuardedLogger LOG = new GuardedLogger(RealDisk.class);
    private static final String DEVICE = "unix:dev";

    private final Path directory;
    private final boolean isPosix;
    private final LongSupplier nanos;
    /** The buffer of a closed {@link DirectAppender}. Only a garbage collection would free it, so it is reused. */
    private final AtomicReference<AlignedBuffer> unusedBuffer = new AtomicReference<>();
    /** False if the settings forbid direct writes, or if the system has refused them. */
    private volatile boolean writesDirectly;

    private DirectoryLock lock;

    /**
     * Creates the object. Does no I/O yet.
     *
     * @param directory the directory
     */
    public RealDisk(Path directory) {
        this(directory, System::nanoTime, true);
    }

    /** Creates the object with a clock in nanoseconds. */
    RealDisk(Path directory, LongSupplier nanos, boolean writesDirectly) {
        this.writesDirectly = writesDirectly;
        this.directory = directory.toAbsolutePath().normalize();
        this.isPosix = PortableFiles.isPosix(directory);
        this.nanos = nanos;
    }

    @Override
    public void acquire() throws IOException {
        try {
            makeDirectory();
            if (isPosix) {
                syncNames(directory.toRealPath());
            }
        } catch (FileSystemException e) {
            throw new IOException(
                    directory + " cannot be used: " + FileErrors.explain(e)
                            + (e instanceof AccessDeniedException
                                    ? ""
                                    : "; name a directory on a local disk in which this user may write"),
                    e);
        }
        lock = DirectoryLock.acquire(directory);
        try {
            if (LocalizedNames.rename(directory)) {
                sync();
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void makeDirectory() throws IOException {
        if (Files.notExists(directory, LinkOption.NOFOLLOW_LINKS)) {
            FileAccess.createDirectories(directory);
        } else if (!Files.isDirectory(directory)) {
            throw new IOException(directory + " is not a directory: name one that belongs to this node alone");
        } else if (list().isEmpty()) {
            FileAccess.closeToOthers(directory);
        }
        FileAccess.refuseOthers(directory);
    }

    /**
     * Makes the name of the directory durable, and the names of the directories above it. An operator may have created
     * or moved them just before. A mount point has no name in its own file system, so the names end there.
     */
    private static void syncNames(Path real) throws IOException {
        Object device = Files.getAttribute(real, DEVICE);
        Path parent = real.getParent();
        while (parent != null && Files.getAttribute(parent, DEVICE).equals(device)) {
            if (Files.isReadable(parent)) {
                PortableFiles.syncDirectory(parent);
            }
            parent = parent.getParent();
        }
    }

    @Override
    public List<String> list() throws IOException {
        return List.copyOf(LocalizedNames.files(directory).keySet());
    }

    @Override
    public DiskFile create(String name) throws IOException {
        delete(name);
        Path file = directory.resolve(name);
        return new RealFile(file, FileAccess.open(file, Set.of(READ, WRITE, CREATE_NEW)));
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return open(directory.resolve(name), Set.of(READ, WRITE, LinkOption.NOFOLLOW_LINKS));
    }

    @Override
    public DiskFile openToRead(String name) throws IOException {
        Path file = directory.resolve(name);
        // An inspection reads without the lock, so the file may still have a localized name.
        Path found = Files.exists(file) ? file : LocalizedNames.files(directory).getOrDefault(name, file);
        return open(found, Set.of(READ, LinkOption.NOFOLLOW_LINKS));
    }

    private DiskFile open(Path file, Set<OpenOption> options) throws IOException {
        FileAccess.refuseOthers(file);
        return new RealFile(file, FileAccess.open(file, options));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Path target = directory.resolve(to);
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileSystemException(target.toString(), null, "already exists");
        }
        replace(from, to);
    }

    @Override
    public void replace(String from, String to) throws IOException {
        PortableFiles.replace(directory.resolve(from), directory.resolve(to));
    }

    @Override
    public void delete(String name) throws IOException {
        PortableFiles.delete(directory.resolve(name));
    }

    @Override
    public void sync() throws IOException {
        PortableFiles.syncDirectory(directory);
    }

    @Override
    public String path() {
        return directory.toString();
    }

    @Override
    public void close() throws IOException {
        DirectoryLock held = lock;
        lock = null;
        if (held != null) {
            held.close();
        }
    }

    /**
     * A file with its file key. The key shows if another file has taken its name, or if the name was deleted, while a
     * replica uses it. Reading the key makes the next sync of the file slower. So a sync reads it only after a change of
     * the directory. Windows has no such keys, and {@link FileAccess} protects the name instead.
     */
    private final class RealFile implements DiskFile {
        private final Path path;
        private final FileChannel channel;
        private final Object key;
        private final ChangeWatch watch = new ChangeWatch(nanos);
        /** Null before the first append, and without direct writes. */
        private DirectAppender direct;

        RealFile(Path path, FileChannel channel) throws IOException {
            this.path = path;
            this.channel = channel;
            this.key = keyOf(path);
        }

        private static Object keyOf(Path path) throws IOException {
            return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .fileKey();
        }

        @Override
        public void write(ByteBuffer bytes, long at) throws IOException {
            if (direct != null) {
                direct.changedFrom(at);
            }
            long position = at;
            while (bytes.hasRemaining()) {
                position += channel.write(bytes, position);
            }
        }

        @Override
        public void appendDurably(ByteBuffer bytes, long at) throws IOException {
            if (!appendDirectly(List.of(bytes), at)) {
                DiskFile.super.appendDurably(bytes, at);
            }
        }

        @Override
        public boolean appendDirectly(List<ByteBuffer> parts, long at) throws IOException {
            if (direct == null && writesDirectly) {
                openDirectly();
            }
            if (direct == null || !direct.append(parts, at)) {
                return false;
            }
            checkNotReplacedIfDue();
            return true;
        }

        @Override
        public boolean appendsDirectly() {
            return direct != null;
        }

        private void openDirectly() throws IOException {
            try {
                direct = DirectAppender.open(
                        path, Objects.requireNonNullElseGet(unusedBuffer.getAndSet(null), AlignedBuffer::new));
            } catch (IOException e) {
                writesDirectly = false;
                LOG.info(
                        "{}: direct writes are not possible ({}). The log uses write and fdatasync, which is as safe",
                        directory,
                        e.getMessage());
            }
            checkNotReplaced(); // The second channel must belong to the same file.
        }

        @Override
        public int read(ByteBuffer into, long at) throws IOException {
            return channel.read(into, at);
        }

        @Override
        public void force() throws IOException {
            channel.force(false);
            checkNotReplacedIfDue();
        }

        private void checkNotReplacedIfDue() throws IOException {
            if (lock != null) {
                lock.checkHeld();
            }
            if (isPosix && watch.isDue((FileTime) Files.getAttribute(directory, "unix:ctime"))) {
                checkNotReplaced();
            }
        }

        private void checkNotReplaced() throws IOException {
            if (isPosix && !keyOf(path).equals(key)) {
                throw new IOException(path + " was replaced by another file while it was in use");
            }
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void close() throws IOException {
            try (channel;
                    DirectAppender closing = direct) {
                direct = null;
                if (closing != null) {
                    unusedBuffer.set(closing.buffer());
                }
            }
        }
    }
}
