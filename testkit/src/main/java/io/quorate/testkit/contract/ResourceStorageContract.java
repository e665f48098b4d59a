package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.SnapshotStore.Draft;
import io.quorate.testkit.internal.platform.Linux;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The part of {@link LogStorageContract} about memory, threads, open files and space on the disk. */
abstract class ResourceStorageContract extends StorageCase {
    private static final int READS = 200_000;
    private static final int WRITES = 50;
    private static final int MAX_MEBIBYTES = 768;

    private long lastSnapshot = 100;

    /**
     * Reads keep no memory, also not outside of the heap. Otherwise, a replica fails after some days. Close all objects of
     * the database that a read creates.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // A server needs a round trip for each read.
    public void readsKeepNoMemory() throws Exception {
        Linux.assume("/proc");
        assertThat(RepeatedReader.growth(this, root.resolve("n1"), READS))
                .as("bytes that %d reads keep", READS)
                .isLessThan(READS * 50L);
    }

    /**
     * A write does not repeat earlier writes. If the log keeps its length, then a later write costs the disk as much as an
     * early one.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aWriteCostsTheSameAfterManyOthers() throws Exception {
        Linux.assume("/proc");
        try (LogStorage storage = opened()) {
            long first = bytesOfWrites(storage, 1);
            bytesOfWrites(storage, 1 + WRITES);
            bytesOfWrites(storage, 1 + 2 * WRITES);
            bytesOfWrites(storage, 1 + 3 * WRITES);
            assertThat(bytesOfWrites(storage, 1 + 4 * WRITES))
                    .as("bytes of %d writes after %d others; the first ones took %d", WRITES, 4 * WRITES, first)
                    .isLessThanOrEqualTo(4 * first);
        }
    }

    /** Appends entries, and removes the previous one each time. Returns the number of bytes that this thread has written. */
    private static long bytesOfWrites(LogStorage storage, long from) throws IOException {
        long before = ThreadCounter.WCHAR.get();
        for (long index = from; index < from + WRITES; index++) {
            Mark base = index == 1 ? Mark.NONE : new Mark(index - 1, 1);
            storage.write(new LogWrite(0, base, index, List.of(command(1, new byte[1000])), Map.of()));
        }
        return ThreadCounter.WCHAR.get() - before;
    }

    /**
     * Reads leave no files open. Otherwise, a replica fails after some days.
     *
     * @throws Exception fails the test
     */
    @Test
    public void readsLeaveNoFilesOpen() throws Exception {
        Linux.assume("/proc");
        int reads = 300;
        try (LogStorage storage = opened()) {
            storage.write(append(1, 1, "a", "b"));
            storage.read(1, 2, 100);
            long before = openFiles();
            for (int i = 0; i < reads; i++) {
                storage.read(1, 2, 100);
            }
            assertThat(openFiles() - before)
                    .as("files that stay open after %d reads", reads)
                    .isLessThan(reads / 2);
        }
    }

    /** Returns the number of open files in the directory of the test, or 0 where the system does not tell it. */
    private long openFiles() throws IOException {
        Path all = Path.of("/proc/self/fd");
        long count = 0;
        if (Files.isDirectory(all)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(all)) {
                for (Path file : files) {
                    count += isOurs(file) ? 1 : 0;
                }
            }
        }
        return count;
    }

    private boolean isOurs(Path file) {
        try {
            return Files.readSymbolicLink(file).startsWith(root.toRealPath());
        } catch (IOException e) {
            return false; // Another test has just closed it.
        }
    }

    /**
     * A process with 64 MiB of heap writes, recovers and reads a log of that size. Limit all caches.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aLogMayBeLargerThanTheHeap() throws Exception {
        LargeData.LOG.check(this);
    }

    /**
     * A process with 64 MiB of heap writes, lists and reads a snapshot of that size. Handle it in parts.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aSnapshotMayBeLargerThanTheHeap() throws Exception {
        LargeData.SNAPSHOT.check(this);
    }

    /**
     * Each write appends one MiB and drops all earlier entries. The storage must free or reuse space before it has
     * 768 MiB of files. Let the database remove old versions of its data.
     *
     * @throws Exception fails the test
     */
    @Test
    public void theSpaceOfDroppedEntriesIsUsedAgain() throws Exception {
        try (LogStorage storage = storage()) {
            storage.recover();
            storage.write(LargeData.mebibyte(0, Mark.NONE));
            long used = 0;
            for (long count = 1; count < used + 16; count++) {
                storage.write(LargeData.mebibyte(count, new Mark(count * LargeData.ENTRIES, 1)));
                used = size(root.resolve("n1").toFile()) >> 20;
                assertThat(used)
                        .as("MiB of files for a log of 1 MiB, after %d MiB were dropped", count)
                        .isLessThan(MAX_MEBIBYTES);
            }
        }
        assumeInItsDirectory("has measured only the files there");
    }

    /**
     * Snapshots of one MiB are deleted or replaced, and drafts are discarded, refused or abandoned. In each case, the storage
     * must free or reuse space before its files have grown by 768 MiB.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("search")
    public void theSpaceOfRemovedSnapshotsIsUsedAgain() throws Exception {
        try (LogStorage storage = openedWithACell()) {
            repeatUntilFreed("deleted snapshots", (mark, content) -> {
                Snapshots.take(storage, mark, content);
                storage.snapshots().delete(mark);
            });
            repeatUntilFreed("replaced snapshots", (mark, content) -> Snapshots.take(storage, Snapshots.TEN, content));
            repeatUntilFreed(
                    "discarded drafts",
                    (mark, content) ->
                            Snapshots.download(storage, mark, content).discard());
            repeatUntilFreed("abandoned downloads", (mark, content) -> Snapshots.download(storage, mark, content));
            repeatUntilFreed("downloads with a wrong content", (mark, content) -> {
                Draft draft = storage.snapshots().fetch(Snapshots.name(mark, content));
                content[0] ^= 1;
                draft.write(ByteBuffer.wrap(content));
                draft.publish();
            });
        }
        repeatUntilFreed("drafts of earlier processes", (mark, content) -> {
            try (LogStorage storage = opened()) {
                storage.snapshots().begin(mark).write(ByteBuffer.wrap(content));
            }
        });
    }

    /** Writes a snapshot or a draft that does not stay. */
    private interface Garbage {
        void write(Mark mark, byte[] content) throws Exception;
    }

    /** Writes one MiB of garbage after the other, until the files have grown by some MiB less than that. */
    private void repeatUntilFreed(String kind, Garbage garbage) throws Exception {
        File directory = root.resolve("n1").toFile();
        long before = size(directory);
        long grown = 0;
        for (long count = 1; count <= grown + 4; count++) {
            long index = ++lastSnapshot;
            garbage.write(new Mark(index, 1), LargeData.noise(index, 1 << 20));
            grown = Math.max(0, size(directory) - before) >> 20;
            assertThat(grown)
                    .as("MiB by which the files have grown, after %d MiB of %s", count, kind)
                    .isLessThan(MAX_MEBIBYTES);
        }
    }

    /** Returns the bytes of a file or directory. A file of 1 GiB or more is sparse here, and does not count. */
    static long size(File file) {
        File[] children = file.listFiles();
        if (children != null) {
            return Arrays.stream(children)
                    .mapToLong(ResourceStorageContract::size)
                    .sum();
        }
        return file.length() < 1 << 30 ? file.length() : 0;
    }

    /**
     * A close ends the threads of the storage within three seconds. Threads that all storages share may stay.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aClosedStorageLeavesNoThreads() throws Exception {
        assumeItRemembers();
        int starts = 6;
        opened().close();
        ThreadGroup group = new ThreadGroup("storage");
        FutureTask<Void> work = new FutureTask<>(() -> {
            for (int i = 1; i <= starts; i++) {
                try (LogStorage storage = opened()) {
                    storage.write(append(i, 1, "a"));
                }
            }
            return null;
        });
        new Thread(group, work).start();
        work.get();
        for (int i = 0; i < 300 && group.activeCount() >= starts; i++) {
            LockSupport.parkNanos(10_000_000);
        }
        Thread[] left = new Thread[group.activeCount()];
        int count = group.enumerate(left);
        assertThat(count)
                .as(
                        "threads that run after %d storages were opened and closed; the first is %s",
                        starts, count == 0 ? null : left[0])
                .isLessThan(starts);
    }

    /**
     * A storage can be closed without a recovery.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aStorageThatWasNeverRecoveredCanBeClosed() throws Exception {
        try (LogStorage unused = storage()) {
            assertThat(unused).isNotNull();
        }
        opened().close();
    }
}
