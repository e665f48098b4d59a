package io.quorate.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.Blocks;
import io.quorate.internal.Tasks;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LogWriterTest {
    private final FakeStorage storage = new FakeStorage();
    private final Tasks disk = new Tasks();
    private final Tasks loop = new Tasks();
    private final List<String> heard = new ArrayList<>();
    private long now;
    private final LogWriter writer =
            new LogWriter(storage, 0, disk, loop, () -> now, e -> heard.add("failed: " + e.getMessage()));

    private static LogWrite append(long first, String... payloads) {
        return new LogWrite(0, Mark.NONE, first, List.of(Blocks.commands("n1", 1, first, payloads)), Map.of());
    }

    @Test
    void whatArrivesDuringASyncIsTheNextBatch() {
        writer.write(append(1, "a"), () -> heard.add("a"));
        writer.write(append(2, "b"), () -> heard.add("b"));
        writer.write(append(3, "c"), () -> heard.add("c"));
        assertThat(disk.size()).isEqualTo(1);
        disk.runAll();
        assertThat(heard).isEmpty();
        loop.runAll();
        assertThat(heard).containsExactly("a");
        disk.runAll();
        loop.runAll();
        assertThat(heard).containsExactly("a", "b", "c");
        assertThat(storage.writes).hasSize(2);
    }

    /**
     * The number of writes grows before a callback runs, because the callback may send messages that depend on the
     * write.
     */
    @Test
    void writesAreCountedOnceTheyAreDurable() {
        writer.write(append(1, "a"), () -> heard.add("a " + writer.writes()));
        disk.runAll();
        assertThat(writer.writes()).isZero();
        loop.runAll();
        writer.write(append(2, "b"), () -> heard.add("b " + writer.writes()));
        disk.runAll();
        loop.runAll();
        assertThat(heard).containsExactly("a 1", "b 2");
        assertThat(storage.writes.get(1).cells()).containsEntry(Cell.WRITES, IdentityFormat.encode(2));
    }

    private int entriesReadBehind(LogWrite write, int maxBytes) {
        int[] count = new int[1];
        writer.write(write, () -> {});
        writer.read(1, 20, 1, maxBytes, block -> count[0] = block.count());
        for (int request = 0; request < 2; request++) {
            disk.runAll();
            loop.runAll();
        }
        return count[0];
    }

    @Test
    void aReaderThatCatchesUpGetsMoreThanTheWritesForWhichItWaits() {
        assertThat(entriesReadBehind(append(1, "a".repeat(20).split("")), 1))
                .as("the limit")
                .isOne();
        assertThat(entriesReadBehind(append(21, "a", "a", "a"), 1 << 20)).isBetween(6, 7);
        assertThat(entriesReadBehind(LogWriter.NOTHING, 1 << 20))
                .as("an idle disk")
                .isOne();
    }

    @Test
    void notesWaitForTheNextWriteAndAreNotCounted() {
        writer.note(Map.of(Cell.PEERS, new byte[] {1}, Cell.PEER_WRITES, new byte[] {1}));
        writer.note(Map.of(Cell.PEER_WRITES, new byte[] {2}));
        writer.write(LogWriter.NOTHING, () -> {});
        disk.runAll();
        loop.runAll();
        assertThat(storage.writes).isEmpty();
        writer.write(append(1, "a"), () -> {});
        disk.runAll();
        loop.runAll();
        assertThat(storage.writes).hasSize(1);
        assertThat(storage.writes.get(0).cells())
                .containsOnlyKeys(Cell.WRITES, Cell.PEERS, Cell.PEER_WRITES)
                .containsEntry(Cell.PEER_WRITES, new byte[] {2});
        writer.note(Map.of(Cell.PEER_WRITES, new byte[] {3}));
        for (int i = 0; i < 3 * LogWriter.NOTE_TICKS; i++) {
            writer.tick();
            disk.runAll();
            loop.runAll();
        }
        assertThat(storage.writes).hasSize(2);
        assertThat(storage.writes.get(1).cells()).containsOnlyKeys(Cell.PEER_WRITES);
        assertThat(writer.writes()).isEqualTo(1);
    }

    @Test
    void anEmptyWriteWaitsForAllEarlierOnesAndCostsNoSync() {
        writer.write(append(1, "a"), () -> heard.add("a"));
        writer.write(LogWriter.NOTHING, () -> heard.add("empty"));
        assertThat(heard).isEmpty();
        disk.runAll();
        loop.runAll();
        disk.runAll();
        loop.runAll();
        assertThat(heard).containsExactly("a", "empty");
        assertThat(storage.writes).hasSize(1);
    }

    @Test
    void aReadSeesTheLogAsItWasWhenAskedFor() {
        writer.write(append(1, "a", "b"), () -> {});
        writer.read(1, 2, 1 << 20, block -> heard.addAll(Blocks.payloads(block)));
        EntryBlock other = Blocks.commands("n1", 1, 7, "x");
        writer.write(new LogWrite(2, Mark.NONE, 2, List.of(other), Map.of()), () -> heard.add("x"));
        for (int i = 0; i < 3; i++) {
            disk.runAll();
            loop.runAll();
        }
        assertThat(heard).containsExactly("a", "b", "x");
        assertThat(storage.entries).hasSize(2);
    }

    /** The first write waits alone, and the next two share a sync. Reads and empty writes need none. */
    @Test
    void theTimeOfEachSyncIsMeasured() {
        writer.write(append(1, "a"), () -> {});
        writer.write(append(2, "b"), () -> {});
        writer.write(append(3, "c"), () -> {});
        writer.read(1, 1, 1, block -> {});
        writer.write(LogWriter.NOTHING, () -> {});
        for (long seconds : new long[] {1, 2, 4, 8}) {
            now += TimeUnit.SECONDS.toNanos(seconds);
            disk.runAll();
            loop.runAll();
        }
        assertThat(writer.times().count()).isEqualTo(2);
        assertThat(writer.times().seconds()).isEqualTo(3);
    }

    @Test
    void afterAFailureNothingIsCalledAnyMore() {
        storage.broken = true;
        writer.write(append(1, "a"), () -> heard.add("a"));
        writer.write(append(2, "b"), () -> heard.add("b"));
        disk.runAll();
        loop.runAll();
        storage.broken = false;
        writer.write(append(2, "c"), () -> heard.add("c"));
        disk.runAll();
        loop.runAll();
        assertThat(heard)
                .containsExactly(
                        "failed: the log cannot be written: no disk. Remove the cause, then start this node again");
        assertThat(storage.writes).isEmpty();
    }

    @Test
    void aDiskHangsWhenOneRequestTakesTooLongAndNoLongerWhenItAnswers() {
        for (int i = 0; i < LogWriter.TIMEOUT_TICKS; i++) {
            writer.tick();
        }
        assertThat(writer.hangs()).as("idle").isFalse();
        writer.write(append(1, "a"), () -> heard.add("a, hangs: " + writer.hangs()));
        for (int i = 1; i < LogWriter.TIMEOUT_TICKS; i++) {
            writer.tick();
        }
        assertThat(writer.hangs()).isFalse();
        writer.tick();
        assertThat(writer.hangs()).isTrue();
        disk.runAll();
        assertThat(writer.hangs()).isTrue();
        loop.runAll();
        assertThat(heard).containsExactly("a, hangs: false");
    }

    private void runDiskAndLoop(int times) {
        for (int i = 0; i < times; i++) {
            disk.runAll();
            loop.runAll();
        }
    }

    @Test
    void aReadOfTheTypesFollowsTheirWaitingWrite() {
        writer.write(append(1, "a"), () -> {});
        writer.writeTypes(new byte[] {7});
        CompletableFuture<Optional<byte[]>> read = writer.readTypes().toCompletableFuture();
        runDiskAndLoop(3);
        assertThat(read.getNow(Optional.empty())).contains(new byte[] {7});
    }

    @Test
    void typesThatCannotBeReadDoNotEndTheWriting() {
        storage.broken = true;
        CompletableFuture<Optional<byte[]>> read = writer.readTypes().toCompletableFuture();
        runDiskAndLoop(1);
        assertThat(read).isCompletedExceptionally();
        storage.broken = false;
        writer.write(append(1, "a"), () -> heard.add("a"));
        runDiskAndLoop(1);
        assertThat(heard).containsExactly("a");
    }
}
