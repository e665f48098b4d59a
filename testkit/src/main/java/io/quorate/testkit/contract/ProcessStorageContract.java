package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.spi.LogStorage;
import io.quorate.testkit.contract.KilledWriter.Shape;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The part of {@link LogStorageContract} about processes that end and disks that fail. */
abstract class ProcessStorageContract extends ResourceStorageContract {
    /**
     * Tells if the storage writes a hint beside synced data, and does not sync the hint. The simulated failure of the power
     * would lose the whole page, which a real one does not. Such a storage skips those two tests, and needs its own.
     *
     * @return false by default
     */
    protected boolean writesAfterItsSync() {
        return false;
    }

    private void assumePowerCanFail() throws IOException {
        assumeTrue(!writesAfterItsSync(), "the storage changes pages again after their sync");
        Linux.assume("/proc");
        assumeTrue(PowerFailure.isPossible(root), "this system does not tell which bytes are on the disk");
    }

    private void checkWrites(Shape shape, long acknowledged) throws Exception {
        try (LogStorage storage = open(root.resolve(shape.name()))) {
            assertThat(KilledWriter.check(storage, shape))
                    .as("the last recovered write; %d were acknowledged, so they must be on the disk", acknowledged)
                    .isGreaterThanOrEqualTo(acknowledged);
        }
    }

    /**
     * A process that is killed during a write leaves the whole write or nothing of it. It leaves all writes before it.
     *
     * @throws Exception fails the test
     */
    @Test
    @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // Starts six processes.
    @Tag("process")
    public void aKilledProcessLeavesOnlyWholeWrites() throws Exception {
        for (int eighths = 1; eighths < 8; eighths += 2) {
            killAfter(eighths, Shape.SMALL);
        }
        killAfter(3, Shape.MANY);
        killAfter(6, Shape.MANY);
    }

    private void killAfter(int eighths, Shape shape) throws Exception {
        checkWrites(shape, kill(KilledWriter.class, shape, 3, eighths / 8.0));
    }

    /**
     * A process that is killed while it publishes a snapshot leaves the whole snapshot or nothing of it. If the snapshot
     * replaces another one, then one of the two remains. The next process can publish again.
     *
     * @throws Exception fails the test
     */
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // Starts 16 processes.
    @Tag("process")
    @Tag("search")
    public void aKilledProcessLeavesOnlyWholeSnapshots() throws Exception {
        for (int kill = 0; kill < 16; kill++) {
            long acknowledged = kill(KilledPublisher.class, Shape.SMALL, 4 + kill % 3, (kill + 0.5) / 16);
            try (LogStorage storage = open(root.resolve(Shape.SMALL.name()))) {
                storage.recover();
                assertThat(KilledPublisher.check(storage))
                        .as("the number of the newest listed snapshot; %d were published before the kill", acknowledged)
                        .isGreaterThanOrEqualTo(acknowledged);
            }
        }
    }

    /**
     * A process is killed while one thread writes the log and another one publishes snapshots. It leaves only whole writes
     * and whole snapshots. If both threads use one connection to a database without a lock, then a commit of one includes a
     * part of the other's write.
     *
     * @throws Exception fails the test
     */
    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // Starts eight processes.
    @Tag("process")
    @Tag("search")
    public void aSnapshotCommitsNoPartOfAWrite() throws Exception {
        for (int kill = 0; kill < 8; kill++) {
            long acknowledged = kill(KilledPublisher.BesideTheLog.class, Shape.MANY, 3, (kill + 0.5) / 8);
            checkWrites(Shape.MANY, acknowledged);
            try (LogStorage storage = open(root.resolve(Shape.MANY.name()))) {
                storage.recover();
                KilledPublisher.check(storage);
            }
        }
    }

    /** Kills a program after some steps and a fraction of the next one. Returns the number of the last acknowledged step. */
    private long kill(Class<?> program, Shape shape, int steps, double fraction) throws Exception {
        try (KilledWriter writer = new KilledWriter(program, this, shape, Integer.MAX_VALUE)) {
            writer.await(2);
            long began = System.nanoTime();
            long acknowledged = writer.await(steps);
            // The kills are spread over the time of one step, however fast the disk is.
            LockSupport.parkNanos((long) (fraction * (System.nanoTime() - began) / steps));
            writer.assertAlive();
            return acknowledged;
        }
    }

    /**
     * The power fails after a write. The write is still there, because the storage has synced it before the return. This test
     * needs Linux and a real disk: no file system in memory. See also {@link #writesAfterItsSync}.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aWriteSurvivesAFailureOfThePower() throws Exception {
        assumePowerCanFail();
        assumeInItsDirectory("takes away unsynced changes of the files there");
        Path directory = root.resolve(Shape.MANY.name());
        try (KilledWriter writer = new KilledWriter(this, Shape.MANY, 2)) {
            writer.await(2);
        }
        PowerFailure failure = new PowerFailure(directory, root.resolve("synced"));
        long acknowledged;
        try (KilledWriter writer = new KilledWriter(this, Shape.MANY, 3)) {
            acknowledged = writer.await(3);
        }
        failure.strike();
        checkWrites(Shape.MANY, acknowledged);
    }

    /**
     * The disk refuses all writes, because it is full. The storage throws an exception then. It never acknowledges a write
     * that is not on the disk. This test needs the program {@code prlimit} of Linux.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aWriteFailsIfTheDiskIsFull() throws Exception {
        fillDisk(Shape.SMALL);
        fillDisk(Shape.MANY);
        assumeInItsDirectory("has filled only the disk of that directory");
    }

    private void fillDisk(Shape shape) throws Exception {
        long acknowledged;
        try (KilledWriter writer = new KilledWriter(this, shape, 2)) {
            writer.await(2);
            Linux.assume("the program prlimit", writer.fillDisk(0));
            writer.writeAgain();
            acknowledged = writer.await(1);
        }
        checkWrites(shape, acknowledged);
    }

    /**
     * A second process on the same directory is refused.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aDirectoryThatAnotherProcessUsesIsRefused() throws Exception {
        try (KilledWriter writer = new KilledWriter(this, Shape.MANY, 1);
                LogStorage second = open(root.resolve(Shape.MANY.name()))) {
            writer.await(1);
            mustFail("recover of a directory that another process uses", second::recover);
        }
    }

    /**
     * A vote, a truncation, a beginning and a snapshot need a sync, as new entries do. The power fails after each.
     * See also {@link #writesAfterItsSync}.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void everyKindOfChangeIsSynced() throws Exception {
        assumePowerCanFail();
        LastChange.checkAll(this);
        assumeInItsDirectory("has checked only the syncs of the files there");
    }

    /**
     * A full disk or a kill interrupts a write of 24 MiB. All of it remains or nothing. Some databases commit
     * by themselves when their buffer is full; switch that off.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aLargeWriteIsAtomic() throws Exception {
        long acknowledged;
        try (KilledWriter writer = new KilledWriter(this, Shape.LARGE, 1)) {
            writer.await(1);
            Linux.assume("the program prlimit", writer.fillDisk(46 << 20));
            writer.writeAgain();
            acknowledged = writer.await(1);
            if (acknowledged == 2) { // The limit is for each file, and this storage has small files.
                writer.writePartly(root.resolve(Shape.LARGE.name()).toFile(), 12 << 20);
            }
        }
        checkWrites(Shape.LARGE, acknowledged);
    }
}
