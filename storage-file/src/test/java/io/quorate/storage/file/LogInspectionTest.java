package io.quorate.storage.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.EntryKind;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.spi.SnapshotStore.Published;
import io.quorate.spi.plugin.StorageInspector.EntrySummary;
import io.quorate.testkit.disk.SimulatedDisk;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests inspections, and the recovery of changed snapshot files. */
final class LogInspectionTest {
    private static final String SNAPSHOT = "snapshot-0000000000000000040.snap";

    private final Map<String, byte[]> files = new TreeMap<>();
    private SimRun run;
    private SimulatedDisk disk;

    @BeforeEach
    void aLogThatBeginsBehindASnapshot() throws IOException {
        disk = new SimulatedDisk();
        run = new SimRun(disk);
        run.write(LogWrite.of(Cell.EPOCH, "\0\1omnipaxos\0n1".getBytes(UTF_8)));
        for (int i = 0; i < 60; i++) {
            run.write(LogWriteOf.entries(run.state(), "x".repeat(200)));
        }
        byte[] content = "state".getBytes(UTF_8);
        Mark mark = new Mark(40, 1);
        run.publish(run.storage.snapshots().begin(mark), content, new Published(SimRun.name(mark, content), false));
        run.write(LogWriteOf.base(40));
        files.putAll(disk.contents());
    }

    private LogInspection look() {
        return LogInspection.of(new SimulatedDisk(files));
    }

    @Test
    void singleEntriesAreShownSoThatTwoLogsCanBeCompared() throws IOException {
        assertThat(LogInspection.entries(disk, 1, 3))
                .hasSize(3)
                .first()
                .extracting(EntrySummary::index, EntrySummary::kind, EntrySummary::bytes)
                .containsExactly(41L, EntryKind.COMMAND, 200);
        assertThat(LogInspection.entries(disk, 59, 100)).hasSize(2);
        assertThat(LogInspection.entries(disk, 61, 100)).isEmpty();
    }

    @Test
    void whatIsThereIsShownBesideAReplicaAtWork() {
        int done = disk.journal().size();
        LogInspection look = LogInspection.of(disk);
        assertThat(look.problem()).isEmpty();
        assertThat(look.report())
                .contains("begins after index 40 of round 1, ends at index 60: 20 entries")
                .contains("EPOCH, 14 bytes: omnipaxos n1")
                .contains("snapshot   index 40 of round 1, taken, 5 bytes")
                .contains("problem    none");
        assertThat(look.values().toString())
                .contains("base=40, last=60, snapshots=[{")
                .contains("index=40");
        assertThat(disk.journal()).hasSize(done);
    }

    @Test
    void aTornTailIsNoProblem() throws IOException {
        run.write(LogWriteOf.entries(run.state(), "unfinished"));
        Map<String, byte[]> longer = disk.contents();
        String newest = files.keySet().stream()
                .filter(name -> SegmentHeader.number(name) > 0)
                .max(String::compareTo)
                .orElseThrow();
        int head = Arrays.mismatch(files.get(newest), longer.get(newest));
        System.arraycopy(longer.get(newest), head, files.get(newest), head, FrameHeader.BYTES);
        assertThat(look().problem()).isEmpty();
        assertThat(look().report()).contains("unfinished write");
    }

    @Test
    void theFirstProblemIsNamed() {
        files.get(SNAPSHOT)[66] ^= 1;
        assertThat(look().problem().orElseThrow())
                .contains("/sim/" + SNAPSHOT + ", offset 69: the footer does not fit");
        files.remove(SNAPSHOT);
        assertThat(look().problem().orElseThrow()).contains("begins after index 40, but there is no snapshot");
        files.remove(files.keySet().iterator().next());
        assertThat(look().problem().orElseThrow()).contains("segments before this one are missing");
    }

    @Test
    void aLogNeedsNoSnapshotWhileTheLastReleaseHasAStore() throws IOException {
        String stored = "quorate types 1\nran 00000001 with-store\n";
        rememberWithoutSnapshot(stored);
        assertThat(look().problem()).isEmpty();
        assertThat(look().report()).contains("in a database, which was not checked");
        rememberWithoutSnapshot(stored + "ran 00000001\n");
        assertThat(look().problem().orElseThrow()).contains("there is no snapshot");
        assertThat(look().report()).doesNotContain("database");
    }

    private void rememberWithoutSnapshot(String types) throws IOException {
        run.storage.writeTypes(types.getBytes(UTF_8));
        files.putAll(disk.contents());
        files.remove(SNAPSHOT);
    }

    @Test
    void aBlankDirectoryIsGood() {
        files.clear();
        assertThat(look().problem()).isEmpty();
        assertThat(look().report()).contains("no segment");
    }

    /** The lock file remains. Without it, the directory looks like a new one. */
    @Test
    void aDeletedLogIsAProblem() {
        files.keySet().removeIf(name -> SegmentHeader.number(name) > 0);
        assertThat(look().problem().orElseThrow()).contains("there are snapshots, but no segment");
        files.clear();
        files.put(RealDisk.LOCK, "4711\n".getBytes(UTF_8));
        assertThat(look().problem().orElseThrow())
                .contains("has used this directory, but there is no segment", "Do not put back an older copy");
    }

    /** Recovery ignores a snapshot with flipped bits. It refuses a renamed snapshot and one of another release. */
    @Test
    void snapshotsThatAreNotAsTheyWerePublished() throws IOException {
        files.get(SNAPSHOT)[66] ^= 1;
        assertThat(SimRun.recover(files)).isEqualTo(run.state().bare());
        files.get(SNAPSHOT)[66] ^= 1;
        files.get(SNAPSHOT)[11] = 9;
        assertThatThrownBy(() -> SimRun.recover(files))
                .hasMessageContaining(SNAPSHOT + ": format version 9, but this release reads version 1");
        files.get(SNAPSHOT)[11] = 1;
        files.put("snapshot-0000000000000000041.snap", files.remove(SNAPSHOT));
        assertThatThrownBy(() -> SimRun.recover(files))
                .hasMessageContaining("the header says that this is the snapshot of index 40");
        files.keySet().removeIf(name -> SegmentHeader.number(name) > 0);
        assertThatThrownBy(() -> SimRun.recover(files)).hasMessageContaining("there are snapshots, but no segment");
    }

    /** The log is empty, and the segment that contained this information is gone. */
    @Test
    void everySegmentSaysWhereTheLogBegins() throws IOException {
        SimulatedDisk small = new SimulatedDisk();
        SimRun empty = new SimRun(small);
        empty.write(LogWriteOf.base(1000));
        while (small.contents().containsKey(SegmentHeader.name(1))) {
            empty.write(LogWrite.of(Cell.PROTOCOL, new byte[500]));
        }
        assertThat(SimRun.recover(small.contents())).isEqualTo(empty.state());
    }

    /** Inspections in the middle of every write of a busy log find no problem. */
    @Test
    void aMovingTailIsNoProblem() throws IOException {
        Random random = new Random(4);
        SimulatedDisk busy = new SimulatedDisk();
        SimRun writing = new SimRun(busy);
        busy.failWith(op -> {
            if (random.nextInt(4) == 0) {
                LogInspection look = LogInspection.of(busy);
                assertThat(look.problem().filter(text -> !text.contains("there is no snapshot")))
                        .isEmpty();
            }
        });
        writing.writeLog(random, 60);
    }

    /** The mark at the end of the segment then names frames that the inspection has not seen. */
    @Test
    void directWritesDuringTheSearchAfterTheLastFrameAreNoDamage() throws IOException {
        SimRun running = new SimRun(new SimulatedDisk().appending(true), 1 << 20);
        running.write(LogWriteOf.entries(running.state(), "first"));
        running.disk.failWith(new SimulatedDisk.Fault() {
            private int reads;

            @Override
            public void before(SimulatedDisk.Op op) {}

            @Override
            public void beforeRead() throws IOException {
                if (++reads % 10 == 0) {
                    running.write(LogWriteOf.entries(running.state(), "meanwhile"));
                }
            }
        });
        assertThat(LogInspection.of(running.disk).problem()).isEmpty();
    }
}
