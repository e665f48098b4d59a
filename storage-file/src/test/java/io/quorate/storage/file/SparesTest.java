package io.quorate.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.testkit.disk.SimulatedDisk;
import io.quorate.testkit.disk.SimulatedDisk.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SparesTest {
    private static final int SEGMENT = 4 << 20;
    private static final int WRITE = 64 << 10;

    @Test
    void theNextSegmentIsMadeAsTheLogGrows() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        SimRun run = new SimRun(disk, SEGMENT);
        AtomicLong written = new AtomicLong();
        disk.failWith(op -> {
            if (op instanceof Op.Write write) {
                written.addAndGet(write.bytes().remaining());
            }
        });
        long max = 0;
        String payload = "x".repeat(WRITE);
        for (int i = 0; i < 4 * SEGMENT / WRITE; i++) {
            written.set(0);
            run.write(LogWriteOf.entries(run.state(), payload));
            max = Math.max(max, written.get());
        }
        assertThat(disk.contents()).containsKey("segment-0000000005.log");
        assertThat(max).as("bytes written for the sake of one write").isLessThan(2 * Spares.STEP + 2 * WRITE);
    }

    @Test
    void aLogThatIsCompactedAgainAndAgainWritesNothingButItself() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        SimRun run = new SimRun(disk);
        compactedFor(run, 200);
        Set<String> names = new TreeSet<>();
        AtomicLong written = new AtomicLong();
        disk.failWith(op -> {
            if (op instanceof Op.Create create) {
                names.add(create.name());
            } else if (op instanceof Op.Delete delete) {
                names.add(delete.name());
            } else if (op instanceof Op.Write write) {
                written.addAndGet(write.bytes().remaining());
            }
        });
        compactedFor(run, 200);
        assertThat(names).as("files made or deleted").isEmpty();
        assertThat(written.get()).isLessThan(200L * 2 * (100 + 2 * FrameHeader.BYTES + 64));
    }

    /** Writes small entries, and regularly moves the beginning of the log to the newest one. */
    private static void compactedFor(SimRun run, int writes) throws IOException {
        for (int i = 1; i <= writes; i++) {
            run.write(LogWriteOf.entries(run.state(), "x".repeat(100)));
            if (i % 20 == 0) {
                run.write(LogWriteOf.base(run.state().last()));
            }
        }
    }

    @Test
    void aRestartWritesNothingOverWhatAFormerSegmentHasLeft() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        compactedFor(new SimRun(disk), 400);
        SimulatedDisk found = new SimulatedDisk(disk.contents());
        AtomicLong written = new AtomicLong();
        found.failWith(op -> {
            if (op instanceof Op.Write write) {
                written.addAndGet(write.bytes().remaining());
            }
        });
        SimRun again = new SimRun(found);
        assertThat(again.state().last()).isPositive();
        assertThat(written.get()).as("the last frame and a mark").isLessThan(400);
    }

    @Test
    void asManyAreKeptAsTheBoundAllowsAndTheOthersRemoved() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        SimRun run = new SimRun(disk);
        for (int i = 0; i < 100; i++) {
            run.write(LogWriteOf.entries(run.state(), "x".repeat(500)));
        }
        run.write(LogWriteOf.base(run.state().last()));
        assertThat(disk.contents().keySet())
                .filteredOn(Spares::isName)
                .as("three former segments, and the file that was being filled before there were any")
                .hasSizeBetween(3, 4);
    }

    @Test
    void aCloseEndsAlthoughTheDiskHangs() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        disk.acquire();
        Queue<Runnable> hung = new ArrayDeque<>();
        Spares spares = new Spares(disk, SEGMENT, hung::add, new Trouble(), Duration.ofMillis(1));
        spares.prepare(SEGMENT, SEGMENT);
        assertThatThrownBy(spares::close).hasMessageContaining("The directory stays locked until it answers");
        assertThatThrownBy(disk::acquire)
                .as("the old process may still change files")
                .hasMessage("in use");
        while (!hung.isEmpty()) {
            hung.remove().run();
        }
        assertThat(disk.list()).isEmpty();
        disk.acquire();
    }
}
