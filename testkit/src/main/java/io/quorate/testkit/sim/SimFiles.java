package io.quorate.testkit.sim;

import io.quorate.api.StartException;
import io.quorate.spi.LogStorage;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.disk.CrashImages;
import io.quorate.testkit.disk.SimulatedDisk;
import io.quorate.testkit.disk.SimulatedDisk.Op;
import java.io.IOException;
import java.util.Map;

/**
 * Runs a real storage on a simulated disk. Acknowledged writes are also stored in memory, and every later read must
 * return the same data. Only the write during a crash may be present or missing.
 */
final class SimFiles {
    /** The maximum number of disk operations before a dying process stops. A write has several operations. */
    private static final int OPERATIONS = 8;

    private final StorageMaker maker;
    private final AcknowledgedWrites acknowledged;
    final Trouble trouble = new Trouble();
    private SimulatedDisk disk = new SimulatedDisk();
    /** The files at the beginning of the journal. */
    private Map<String, byte[]> start = Map.of();

    private boolean rotten;

    /** Simulates the end of the process. This is not an IOException, so that no storage can catch it and continue. */
    private static final class Killed extends RuntimeException {}

    /** The current faults of the disk. */
    static final class Trouble implements SimulatedDisk.Fault {
        /** Lets the next sync fail. It loses the writes before it, and later syncs succeed. */
        boolean syncFails;
        /** Lets each creation of a file fail. */
        boolean full;
        /** Lets each read fail. */
        boolean unreadable;

        boolean dying;
        long operationsLeft;
        /** True if the current process has received an error. */
        boolean told;

        @Override
        public void before(Op op) throws IOException {
            if (dying && operationsLeft-- <= 0) {
                throw new Killed();
            }
            if (syncFails && op instanceof Op.Force) {
                syncFails = false;
                throw error("Input/output error");
            }
            if (full && op instanceof Op.Create) {
                throw error("No space left on device");
            }
        }

        @Override
        public void beforeRead() throws IOException {
            if (unreadable) {
                throw error("Input/output error");
            }
        }

        private IOException error(String what) {
            told = true;
            return new IOException(what);
        }
    }

    SimFiles(StorageMaker maker, MemoryStorage acknowledged) {
        this.maker = maker;
        this.acknowledged = new AcknowledgedWrites(acknowledged);
    }

    /** Opens a storage for the next process. Half of the processes use direct writes. */
    LogStorage open(Randomness random) {
        disk.appending(random.chance(0.5)).failWith(trouble);
        trouble.told = false;
        return acknowledged.check(maker.on(disk, random::nextLong));
    }

    // Faults

    /** Flips a bit in a file that is no longer written. Returns false if there is no such file. */
    void rot(Randomness random) {
        rotten |= disk.flipBitOfColdFile(random).isPresent();
    }

    boolean isRotten() {
        return rotten;
    }

    /** True if a disk error or damaged data explains that a replica halted or did not start. */
    boolean excuses(Throwable failure) {
        boolean error = failure instanceof IOException || failure.getCause() instanceof IOException;
        return (error && (trouble.told || rotten)) || (rotten && failure instanceof StartException);
    }

    /** True if the current process received only temporary errors. */
    boolean mayRecover() {
        return trouble.told;
    }

    // Crashes

    /** Begins to kill the process. Its current write may stop at any operation. */
    void die(Randomness random) {
        trouble.dying = true;
        trouble.operationsLeft = random.below(OPERATIONS);
    }

    /** Ends the process. The machine either keeps running with its cache, or loses power and all unsynced writes. */
    void dead(Randomness random) {
        trouble.dying = false;
        if (random.chance(0.5)) {
            start = CrashImages.any(start, disk.journal(), random);
            disk = new SimulatedDisk(start);
        } else {
            disk.release();
        }
    }

    /** Recovers the storage again and checks that no write is missing. The storage must report damage. */
    void checkAtRest(Randomness random) {
        try (LogStorage storage = open(random)) {
            storage.recover();
        } catch (IOException e) {
            Invariant.check(
                    rotten, () -> "the storage refuses to start, but its disk is not damaged: " + e.getMessage());
        }
    }
}
