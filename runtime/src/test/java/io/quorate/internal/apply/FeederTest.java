package io.quorate.internal.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.Blocks;
import io.quorate.internal.Tasks;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.log.LogCache;
import io.quorate.internal.log.LogWriter;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FeederTest {
    private static final int DUE = 3;

    private final Tasks disk = new Tasks();
    private final Tasks loop = new Tasks();
    private final FakeStorage storage = new FakeStorage();
    private final List<String> handed = new ArrayList<>();
    private final Feeder feeder = new Feeder(
            1_000,
            new EntryLoader(
                    new LogCache(DUE, 1_000), new LogWriter(storage, 0, disk, loop, System::nanoTime, failure -> {})),
            handed -> DUE,
            chunk -> handed.add("entries from " + chunk.first() + (chunk.due() ? ", then a snapshot" : "")),
            snapshot -> handed.add("the snapshot at " + snapshot.mark().index()));

    @BeforeEach
    void entriesAreOnDisk() throws IOException {
        EntryBlock entries = Blocks.commands("n1", 1, 1, "a", "b", "c");
        storage.write(new LogWrite(0, Mark.NONE, 1, List.of(entries), Map.of()));
        feeder.turn(DUE);
    }

    private static Snapshot snapshot(long end) {
        return new Snapshot(new Mark(end, 1), 100, 0);
    }

    private void applied() {
        feeder.done();
        feeder.turn(DUE);
    }

    private void read() {
        disk.runAll();
        loop.runAll();
        applied();
    }

    @Test
    void aSnapshotIsTakenWhereItIsDue() {
        read();
        assertThat(handed).containsExactly("entries from 1, then a snapshot");
    }

    /** The log no longer contains the entry at which the snapshot was due. */
    @Test
    void noSnapshotIsTakenIfAnotherOneHasReplacedTheLog() {
        assertThat(feeder.jump(snapshot(7))).isEmpty();
        assertThat(feeder.jump(snapshot(9))).as("replaced").contains(snapshot(7));
        assertThat(handed).as("the applier is busy").isEmpty();
        read();
        assertThat(handed).containsExactly("entries from 1", "the snapshot at 9");
        applied();
        assertThat(feeder.applied()).isEqualTo(9);
    }
}
