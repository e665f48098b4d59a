package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** The part of {@link LogStorageContract} about processes that end, disks that fail, and resources that run out. */
abstract class ProcessStorageContract extends StorageCase {
    private static final int READS = 200_000;
    private static final int WRITES = 50;

    private void checkWrites(long acknowledged) throws Exception {
        try (LogStorage storage = storage()) {
            assertThat(KilledWriter.check(storage)).as("the last write").isGreaterThanOrEqualTo(acknowledged);
        }
    }

    /**
     * A process that is killed during a write leaves the whole write or nothing of it. It leaves all writes before it.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aKilledProcessLeavesOnlyWholeWrites() throws Exception {
        for (int eighths = 1; eighths < 8; eighths += 2) {
            long acknowledged;
            try (KilledWriter writer = new KilledWriter(this, root.resolve("n1"), Integer.MAX_VALUE)) {
                writer.await(2);
                long began = System.nanoTime();
                acknowledged = writer.await(3);
                // The kills are spread over the time of one write, however fast the disk is.
                LockSupport.parkNanos((System.nanoTime() - began) / 3 * eighths / 8);
            }
            checkWrites(acknowledged);
        }
    }

    /**
     * The power fails after a write. The write is still there, because the storage has synced it before the return. This test
     * needs Linux and a real disk: no file system in memory.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aWriteSurvivesAFailureOfThePower() throws Exception {
        assumeTrue(PowerFailure.isPossible(root), "this system does not tell which bytes are on the disk");
        Path directory = root.resolve("n1");
        try (KilledWriter writer = new KilledWriter(this, directory, 2)) {
            writer.await(2);
        }
        PowerFailure failure = new PowerFailure(directory, root.resolve("synced"));
        long acknowledged;
        try (KilledWriter writer = new KilledWriter(this, directory, 3)) {
            acknowledged = writer.await(3);
        }
        failure.strike();
        checkWrites(acknowledged);
    }

    /**
     * The disk refuses all writes, because it is full. The storage throws an exception then. It never acknowledges a write
     * that is not on the disk. This test needs the program {@code prlimit} of Linux.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aWriteFailsIfTheDiskIsFull() throws Exception {
        long acknowledged;
        try (KilledWriter writer = new KilledWriter(this, root.resolve("n1"), Integer.MAX_VALUE)) {
            writer.await(2);
            assumeTrue(writer.fillDisk(), "this system has no program prlimit");
            acknowledged = writer.await(10);
        }
        checkWrites(acknowledged);
    }

    /**
     * A second process on the same directory is refused.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aDirectoryThatAnotherProcessUsesIsRefused() throws Exception {
        try (KilledWriter writer = new KilledWriter(this, root.resolve("n1"), 1);
                LogStorage second = storage()) {
            writer.await(1);
            assertThatThrownBy(second::recover).isInstanceOf(IOException.class);
        }
    }

    /**
     * Reads keep no memory, also not outside of the heap. Otherwise, a replica fails after some days. Close all objects of
     * the database that a read creates.
     *
     * @throws Exception fails the test
     */
    @Test
    public void readsKeepNoMemory() throws Exception {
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
}
