package io.quorate.storage.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EntryKind;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.support.Randomness;
import io.quorate.storage.memory.internal.MemoryLog;
import io.quorate.testkit.contract.LogStorageContract;
import io.quorate.testkit.sim.AcknowledgedWrites;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MemoryLogTest extends LogStorageContract {
    @Override
    protected LogStorage open(Path directory) {
        return new MemoryLog();
    }

    @Override
    protected boolean forgetsAtRestart() {
        return true;
    }

    @Test
    void truncationsAndBeginningsMayCutAnyBlock() throws IOException {
        Randomness random = Randomness.of(1, "writes");
        AcknowledgedWrites expected = new AcknowledgedWrites();
        try (LogStorage log = expected.check(new MemoryLog())) {
            log.recover();
            long base = 0;
            for (int round = 1; round <= 2000; round++) {
                long end = Math.max(base, expected.last() - random.below(3));
                Mark begin = random.chance(0.1) ? new Mark(base + 1 + random.below(end - base + 3), 1) : Mark.NONE;
                base = Math.max(base, begin.index());
                EntryBlock entry = EntryBlock.of(EntryKind.COMMAND, round, new byte[(int) random.below(900)]);
                log.write(new LogWrite(end + 1, begin, Math.max(base, end) + 1, List.of(entry, entry), Map.of()));
                expected.readAll(log);
            }
        }
    }

    @Test
    void aDownloadContinues() throws IOException {
        SnapshotStore store = new MemoryLog().snapshots();
        SnapshotStore.Draft own = store.begin(new Mark(1, 1));
        own.write(ByteBuffer.wrap(new byte[] {1, 2, 3}));
        Snapshot wanted = own.publish().orElseThrow();
        store.fetch(wanted).write(ByteBuffer.wrap(new byte[] {1, 2}));
        SnapshotStore.Draft rest = store.fetch(wanted);
        rest.write(ByteBuffer.wrap(new byte[] {3}));
        assertThat(rest.publish()).contains(wanted);
    }
}
