package io.quorate.storage.file;

import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.DiskFile;
import io.quorate.spi.disk.FileErrors;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.storage.file.Trouble.Task;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Prepares the files of future segments in the background, one operation after the other. A write into existing blocks
 * does not change the metadata of the file. It also cannot fail because the disk is full.
 *
 * <p>Segments that the log no longer needs become spare files, up to a limit in bytes. The others are removed. Old data
 * in a spare file is harmless, because its checksums are invalid in any other segment.
 *
 * <p>Without such a segment, a file of zeros is prepared. It grows in steps together with the log. If it were written
 * at once, the log would repeatedly wait for the disk.
 */
final class Spares implements AutoCloseable {
    private static final GuardedLogger LOG = new GuardedLogger(Spares.class);
    private static final String PREFIX = "spare";
    private static final String SUFFIX = ".tmp";
    /** The number of zeros between two syncs. A small number keeps the wait of a log sync short. */
    static final long STEP = 1 << 20;

    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(256 << 10).asReadOnlyBuffer();

    private final Disk disk;
    private final long max;
    private final Executor executor;
    private final Trouble trouble;
    private final Duration timeout;
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);
    /** Unused segments, oldest first; all have the same size. */
    private final Deque<Spare> former = new ArrayDeque<>();
    /** The file of zeros that grows. */
    private Optional<Spare> growing = Optional.empty();

    private long made;
    private volatile boolean abandoned;

    /**
     * Creates the object without spare files.
     *
     * @param disk the disk; closed with this object
     * @param max the maximum size in bytes of the unused segments that are kept
     * @param timeout the time that {@link #close} waits for the disk
     */
    Spares(Disk disk, long max, Executor executor, Trouble trouble, Duration timeout) {
        this.disk = disk;
        this.max = max;
        this.executor = executor;
        this.trouble = trouble;
        this.timeout = timeout;
    }

    /** A file that becomes a segment. */
    static final class Spare {
        final String name;
        final long size;
        private CompletableFuture<Void> ready;
        /** The number of bytes that are written or scheduled. */
        private long filled;

        private Spare(String name, long size, CompletableFuture<Void> ready, long filled) {
            this.name = name;
            this.size = size;
            this.ready = ready;
            this.filled = filled;
        }
    }

    /** Tells if a name is that of a spare file. Such files are left from an earlier process when the storage opens. */
    static boolean isName(String name) {
        return name.startsWith(PREFIX) && name.endsWith(SUFFIX);
    }

    /** Removes the spare files of an earlier process. */
    static void clear(Disk disk) throws IOException {
        for (String name : disk.list()) {
            if (isName(name)) {
                disk.delete(name);
            }
        }
    }

    /** Runs a task after all scheduled tasks. {@link #work} then completes with it. */
    private void later(Task task) {
        work = work.handle((done, failure) -> null).thenRunAsync(() -> runUnchecked(task), executor);
    }

    private static void runUnchecked(Task task) {
        try {
            task.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String nextName() {
        made++;
        return PREFIX + "-" + made + SUFFIX;
    }

    /**
     * Prepares a spare file if there is none, and fills it up to a size. {@link #take} reports a failure.
     *
     * @param bytes the size of the next segment
     * @param due the number of bytes that must be filled by now
     */
    void prepare(long bytes, long due) {
        if (former.isEmpty()) {
            if (growing.isEmpty()) {
                growing = Optional.of(begin(bytes));
            }
            fillUpTo(growing.get(), due);
        }
    }

    private Spare begin(long bytes) {
        String name = nextName();
        later(() -> disk.create(name).close());
        return new Spare(name, bytes, work, 0);
    }

    private void fillUpTo(Spare spare, long due) {
        while (spare.filled < Math.min(due, spare.size)) {
            long from = spare.filled;
            long to = Math.min(spare.size, from + STEP);
            spare.filled = to;
            later(() -> fill(spare, from, to));
            spare.ready = spare.ready.thenCombine(work, (before, step) -> null);
        }
    }

    private void fill(Spare spare, long from, long to) throws IOException {
        if (!abandoned) {
            try (DiskFile file = disk.open(spare.name)) {
                for (long at = from; at < to; at += ZEROS.limit()) {
                    file.write(ZEROS.slice(0, (int) Math.min(ZEROS.limit(), to - at)), at);
                }
                file.force();
            }
        }
    }

    /**
     * Begins to remove segments from the log. Records a failure in {@link Trouble}.
     *
     * @param oldest the oldest of all segments, in order
     * @param bytes the size of the next segment; segments of that size become spare files if the limit allows it
     */
    void retire(List<SegmentHeader> oldest, long bytes) {
        for (SegmentHeader segment : oldest) {
            if (segment.size() == bytes && (former.size() + 1) * bytes <= max) {
                String name = nextName();
                remove(() -> disk.rename(segment.name(), name));
                former.add(new Spare(name, bytes, work, bytes));
            } else {
                remove(() -> disk.delete(segment.name()));
            }
        }
    }

    /**
     * Removes one name and makes the removal durable. The order of the segments ensures that no crash leaves a gap. The
     * bytes are reused only after the old name is gone.
     */
    private void remove(Task removal) {
        later(() -> {
            if (!abandoned) {
                trouble.check();
                trouble.change(disk, removal);
            }
        });
    }

    /**
     * Returns a file for the next segment. Creates it if none is ready.
     *
     * @param usual the present size of new segments; smaller spare files are removed
     * @param needed the minimum size
     * @return a file that belongs to the caller
     */
    Spare take(long usual, long needed) throws IOException {
        long bytes = Math.max(usual, needed);
        dropSmaller(usual, bytes);
        Optional<Spare> next = next(bytes);
        boolean ready = next.isPresent() && finished(next.get());
        // An earlier task may have failed. No segment may follow if names are not durable.
        trouble.check();
        return ready ? next.get() : make(bytes);
    }

    private void dropSmaller(long usual, long bytes) {
        while (!former.isEmpty() && former.peek().size < usual) {
            drop(former.remove());
        }
        if (growing.isPresent() && growing.get().size < bytes) {
            drop(growing.get());
            growing = Optional.empty();
        }
    }

    private Optional<Spare> next(long bytes) {
        if (!former.isEmpty() && former.peek().size >= bytes) {
            return Optional.of(former.remove());
        }
        Optional<Spare> grown = growing;
        growing = Optional.empty();
        return grown;
    }

    /** Removes a spare file. If this fails, the next start removes it. */
    private void drop(Spare spare) {
        later(() -> disk.delete(spare.name));
    }

    private boolean finished(Spare spare) {
        try {
            fillUpTo(spare, spare.size);
            spare.ready.join();
            return true;
        } catch (CompletionException e) {
            LOG.warn(
                    "{}: could not prepare the segment file {}; creating another one now",
                    disk.path(),
                    spare.name,
                    e.getCause());
            drop(spare);
            return false;
        }
    }

    /** Creates a file. If that fails, removes all unused files and tries again, because the disk may be full. */
    private Spare make(long bytes) throws IOException {
        try {
            return filled(bytes);
        } catch (IOException e) {
            LOG.warn("{}: could not create a segment file; removing all unused files and trying again", disk.path(), e);
            removeSpares();
        }
        try {
            return filled(bytes);
        } catch (IOException e) {
            String needed = (bytes + 1023) / 1024 + " KiB in " + disk.path();
            throw new IOException(FileErrors.explain(e) + "; a new segment needs " + needed, e);
        }
    }

    private Spare filled(long bytes) throws IOException {
        Spare spare = new Spare(nextName(), bytes, CompletableFuture.completedFuture(null), bytes);
        try {
            disk.create(spare.name).close();
            for (long at = 0; at < bytes; at += STEP) {
                fill(spare, at, Math.min(bytes, at + STEP));
            }
            return spare;
        } catch (IOException e) {
            drop(spare);
            throw e;
        }
    }

    /** Removes the unused segments, after all scheduled tasks. */
    private void removeSpares() throws IOException {
        work.handle((done, failure) -> null).join();
        while (!former.isEmpty()) {
            disk.delete(former.remove().name);
        }
    }

    /**
     * Stops the background work, removes all spare files and closes the disk. If an operation in the background hangs,
     * it could still change files, so the directory stays locked until it ends.
     */
    @Override
    public void close() throws IOException {
        abandoned = true;
        growing.ifPresent(former::add);
        growing = Optional.empty();
        former.forEach(this::drop);
        former.clear();
        later(disk::close);
        try {
            work.copy().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            throw new IOException(
                    e.getCause() instanceof TimeoutException
                            ? disk.path() + ": the disk has not answered for " + timeout.toSeconds()
                                    + " s. The directory stays locked until it answers or this process ends"
                            : disk.path() + " could not be unlocked",
                    e.getCause());
        }
    }
}
