package io.quorate.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.disk.CrashImages;
import io.quorate.testkit.disk.FaultAt;
import io.quorate.testkit.disk.SimulatedDisk;
import io.quorate.testkit.disk.SimulatedDisk.Op;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Simulates a crash at every operation of a run, with every disk content that the crash may leave. Each check returns
 * the number of disks that it tested.
 */
final class CrashChecks {
    private CrashChecks() {}

    /** Returns an empty disk. Even seeds use direct writes. */
    private static SimulatedDisk disk(int seed) {
        return new SimulatedDisk().appending(seed % 2 == 0);
    }

    /** Checks that a crash loses no acknowledged data and adds none. */
    static int afterACrash(int seed) throws Exception {
        SimRun run = new SimRun(disk(seed));
        run.write(new Random(seed), 40);
        return CrashImages.forEach(Map.of(), run.disk.journal(), seed, (done, image) -> {
            assertThat(run.legalAfter(done))
                    .as("seed %d, crash after %d operations", seed, done)
                    .contains(SimRun.recover(image));
            if (image.containsKey(SnapshotFiles.DRAFT)) {
                SimRun.completeTheLargeDraft(image);
            }
        });
    }

    /** Checks the same for a frame that is larger than the buffer of the writer. */
    static int afterACrashInALargeFrame(int seed) throws Exception {
        SimRun run = new SimRun(disk(seed), 2L * AlignedBuffer.FIRST_BYTES);
        for (String entry : List.of("before", "x".repeat(AlignedBuffer.FIRST_BYTES + seed), "after")) {
            run.write(LogWriteOf.entries(run.state(), entry));
        }
        return CrashImages.forEach(
                Map.of(),
                run.disk.journal(),
                seed,
                (done, image) -> assertThat(run.legalAfter(done).contains(SimRun.recover(image)))
                        .as("seed %d, crash after %d operations", seed, done)
                        .isTrue());
    }

    /** Checks that a second crash during recovery changes nothing and that the reported data remains. */
    static int afterACrashDuringRecovery(int seed) throws Exception {
        SimRun run = new SimRun(disk(seed));
        run.write(new Random(seed), 4);
        int[] images = {0};
        CrashImages.forEach(Map.of(), run.disk.journal(), seed, (done, image) -> {
            SimulatedDisk disk = new SimulatedDisk(image);
            Model reported = Model.recoverFrom(SimRun.storage(disk));
            int all = disk.journal().size();
            images[0] += CrashImages.forEach(image, disk.journal(), done, (again, second) -> {
                List<Model> legal = again < all ? run.legalAfter(done) : List.of(reported);
                assertThat(legal)
                        .as("seed %d, crashes after %d and %d operations", seed, done, again)
                        .contains(SimRun.recover(second));
            });
        });
        return images[0];
    }

    /**
     * Kills a process before a sync. The next process finds data in the cache that is not on the disk. Once it has
     * reported this data, the data must be durable.
     */
    static int afterAKilledProcess(int seed) throws Exception {
        SimRun counted = new SimRun(disk(seed));
        counted.write(new Random(seed), 20);
        long forces = counted.disk.journal().stream()
                .filter(Op.Force.class::isInstance)
                .count();
        int images = 0;
        for (int at = 0; at < forces; at++) {
            int[] left = {at};
            images += recoveredThenCrashed(seed, op -> {
                if (op instanceof Op.Force && left[0]-- == 0) {
                    throw new Killed();
                }
            });
        }
        return images;
    }

    /** Not an IOException, because the disk does not know about it. */
    private static final class Killed extends RuntimeException {}

    /**
     * Lets an operation fail. After a failed sync, the system treats the data as written, and the next crash loses it.
     */
    static int afterAFault(int seed) throws Exception {
        SimRun counted = new SimRun(disk(seed));
        counted.write(new Random(seed), 20);
        int images = 0;
        for (int at = 0; at < counted.disk.journal().size(); at++) {
            images += recoveredThenCrashed(seed, new FaultAt(at));
        }
        return images;
    }

    private static int recoveredThenCrashed(int seed, SimulatedDisk.Fault fault) throws Exception {
        SimulatedDisk disk = disk(seed);
        SimRun run = new SimRun(disk);
        disk.failWith(fault);
        writeUntilItEnds(run, new Random(seed));
        disk.failWith(op -> {});
        disk.release();
        Model reported = Model.recoverFrom(SimRun.storage(disk));
        assertThat(run.legalAfter(Integer.MAX_VALUE)).contains(reported);
        return CrashImages.atEnd(
                Map.of(),
                disk.journal(),
                seed,
                (done, image) -> assertThat(SimRun.recover(image))
                        .as("seed %d, crash after %d operations", seed, done)
                        .isEqualTo(reported));
    }

    /** Returns true if the storage refused an operation. */
    static boolean writeUntilItEnds(SimRun run, Random random) {
        try {
            run.write(random, 20);
            return false;
        } catch (IOException | Killed e) {
            return true;
        }
    }
}
