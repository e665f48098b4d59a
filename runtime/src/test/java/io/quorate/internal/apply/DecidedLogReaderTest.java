package io.quorate.internal.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.DecidedEntry;
import io.quorate.api.NodeId;
import io.quorate.internal.Blocks;
import io.quorate.internal.Tasks;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.log.LogCache;
import io.quorate.internal.log.LogWriter;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Origin;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class DecidedLogReaderTest {
    private final LogCache cache = new LogCache(0, 1_000);
    private final LogWriter disk =
            new LogWriter(new FakeStorage(), 0, new Tasks(), new Tasks(), System::nanoTime, failure -> {});
    private long base;
    private final DecidedLogReader reader = new DecidedLogReader(new EntryLoader(cache, disk), () -> 2, () -> base);

    private CompletableFuture<List<DecidedEntry>> scan(long from, int bytes) {
        CompletableFuture<List<DecidedEntry>> result = new CompletableFuture<>();
        reader.scan(from, bytes, result);
        return result;
    }

    /** A newer release may have proposed the entry. An exception on the loop would halt the replica. */
    @Test
    void anEntryOfASessionThatCannotBeReadFailsTheScanOnly() {
        cache.append(1, Blocks.commands("n1", 1, 1, "a"));
        cache.append(
                2,
                new EntryBlock.Builder()
                        .addOfSession(new Origin(NodeId.of("n2"), 1), 1, new byte[] {99})
                        .build());
        assertThat(scan(2, 1_000))
                .isCompletedExceptionally()
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(IOException.class)
                .withMessageContaining("this release cannot read the entries from index 2");
        assertThat(scan(1, 1)).isCompletedWithValueMatching(entries -> entries.size() == 1);
    }

    /** The disk would fail to read the entry, and halt the replica. */
    @Test
    void anEntryThatASnapshotHasReplacedIsNotRead() {
        base = 2;
        assertThat(scan(2, 1_000)).isCompletedExceptionally();
    }

    @Test
    void aScanThatWaitsForTheDiskEndsWithTheReplica() {
        CompletableFuture<List<DecidedEntry>> waiting = scan(1, 1_000);
        CompletableFuture<List<DecidedEntry>> second = scan(1, 1_000);
        assertThat(waiting).isNotDone();
        reader.end("the replica was closed");
        assertThat(waiting).isCompletedExceptionally();
        assertThat(second).isCompletedExceptionally();
    }

    @Test
    void otherWorkOfTheDiskWaitsForOneScanAtMost() {
        Tasks lanes = new Tasks();
        FakeStorage storage = new FakeStorage() {
            @Override
            public EntryBlock read(long from, long to, int maxBytes) {
                return Blocks.commands("n1", 1, 1, "a");
            }
        };
        LogWriter writer = new LogWriter(storage, 0, lanes, lanes, System::nanoTime, failure -> {});
        DecidedLogReader cold = new DecidedLogReader(new EntryLoader(cache, writer), () -> 2, () -> 0);
        List<String> order = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            CompletableFuture<List<DecidedEntry>> result = new CompletableFuture<>();
            CompletionStage<?> end = result;
            end.thenRun(() -> order.add("scan"));
            cold.scan(1, 1_000, result);
        }
        writer.read(1, 1, 1, block -> order.add("other"));
        lanes.runAll();
        assertThat(order).containsExactly("scan", "other", "scan", "scan");
    }
}
