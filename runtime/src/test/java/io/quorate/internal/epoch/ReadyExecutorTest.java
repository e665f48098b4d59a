package io.quorate.internal.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.DecidedEntry;
import io.quorate.api.EntryKind;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.Blocks;
import io.quorate.internal.Tasks;
import io.quorate.internal.apply.DecidedLogReader;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.log.ConfigurationHistory;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.log.LocalLog;
import io.quorate.internal.log.LogCache;
import io.quorate.internal.log.LogWriter;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.Outbox;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Ballot;
import io.quorate.spi.Channel;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.Outgoing;
import io.quorate.spi.Protocol;
import io.quorate.spi.Ready;
import io.quorate.spi.Status;
import io.quorate.spi.Transport;
import io.quorate.spi.WriteBatch;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ReadyExecutorTest {
    private static final Configuration GENESIS =
            Configuration.genesis("toy", List.of(new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1")));

    private static final Status STATUS =
            new Status(Role.FOLLOWER, Optional.empty(), Ballot.BOTTOM, Ballot.BOTTOM, GENESIS, 1, 1, 0);

    @Test
    void whatASnapshotCoversIsNotReadFromTheLogThoughTheTurnIsNotOver() {
        LogCache cache = new LogCache(0, 1_000);
        cache.append(1, Blocks.commands("n1", 1, 1, "never", "decided"));
        ReadyExecutor executor = new ReadyExecutor(
                null,
                new Epoch(0, GENESIS),
                0,
                new LocalLog(cache, new ConfigurationHistory(0, GENESIS, new TreeMap<>()), null),
                null);
        LogWriter writer = new LogWriter(null, 0, new Tasks(), new Tasks(), System::nanoTime, failure -> {});
        DecidedLogReader scans =
                new DecidedLogReader(new EntryLoader(cache, writer), () -> 100L, executor::compactedTo);
        executor.willBeginAfter(100, GENESIS);
        CompletableFuture<List<DecidedEntry>> scan = new CompletableFuture<>();
        scans.scan(1, 10, scan);
        assertThat(scan).isCompletedExceptionally();
    }

    private static <T> T stub(Class<T> type, Function<Object[], Object> call) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> call.apply(arguments)));
    }

    private final Tasks disk = new Tasks();
    private final Tasks loop = new Tasks();
    private final FakeStorage storage = new FakeStorage();
    private final List<String> sent = new ArrayList<>();
    private final Transport transport = stub(Transport.class, call -> {
        for (Object part : (List<?>) call[1]) {
            sent.add(StandardCharsets.ISO_8859_1.decode((ByteBuffer) part).toString());
        }
        return null;
    });

    private ReadyExecutor executor(LogCache cache) {
        LogWriter writer = new LogWriter(storage, 0, disk, loop, System::nanoTime, failure -> {});
        Outbox outbox =
                new Outbox(transport, new EntryLoader(cache, writer), channel -> RuntimeCodec.CODEC, 1_000, () -> 0);
        outbox.address(new Frame.Address(1, 0, 0));
        return new ReadyExecutor(
                stub(Protocol.class, call -> call == null ? STATUS : null),
                new Epoch(0, GENESIS),
                0,
                new LocalLog(cache, new ConfigurationHistory(0, GENESIS, new TreeMap<>()), writer),
                outbox);
    }

    /** Returns a message with entry 1 of round 1. */
    private static Outgoing message() {
        EntryRange first = EntryRange.single(1, 1, EntryKind.COMMAND);
        return new Outgoing(
                NodeId.of("n2"), Channel.RUNTIME, new RuntimeMessage.FetchResponse(0, Optional.empty(), 1, first));
    }

    /** Writes entry 1 of a round. */
    private static Ready ready(long round, String payload, List<Outgoing> sendWhenDurable) {
        EntryRange entry =
                EntryRange.single(1, round, EntryKind.COMMAND).with(Blocks.commands("n1", 1, round, payload));
        WriteBatch writes = new WriteBatch(round == 1 ? 0 : 1, Mark.NONE, List.of(entry), Optional.empty());
        return new Ready(1, writes, List.of(), sendWhenDurable, List.of(), List.of());
    }

    /** The disk is slow, and another leader replaces the entry before the message about it leaves. */
    @Test
    void aMessageThatWaitsForTheDiskKeepsItsEntries() {
        ReadyExecutor executor = executor(new LogCache(0, 1_000));
        executor.carryOut(ready(1, "before", List.of(message())));
        executor.carryOut(ready(2, "replaced", List.of()));
        loop.runAll();
        executor.outbox().flush();
        assertThat(sent).as("sent before the disk has answered").isEmpty();
        while (disk.size() + loop.size() > 0) {
            disk.runAll();
            loop.runAll();
        }
        executor.outbox().flush();
        assertThat(String.join("", sent)).contains("before").doesNotContain("replaced");
    }

    /** A promise can contain entries that are no longer in memory. */
    @Test
    void aMessageWithEntriesOnDiskWaitsForItsWrite() throws IOException {
        EntryBlock old = Blocks.commands("n1", 1, 1, "old");
        old.stamp(1);
        storage.write(new LogWrite(0, Mark.NONE, 1, List.of(old), Map.of()));
        ReadyExecutor executor = executor(new LogCache(1, 1_000));
        WriteBatch promise = new WriteBatch(0, Mark.NONE, List.of(), Optional.of(new byte[1]));
        executor.carryOut(new Ready(1, promise, List.of(), List.of(message()), List.of(), List.of()));
        disk.runOne();
        loop.runAll();
        executor.outbox().flush();
        assertThat(sent).as("sent before the promise was written").isEmpty();
        disk.runAll();
        loop.runAll();
        executor.outbox().flush();
        assertThat(String.join("", sent)).contains("old");
    }

    /** In one turn, a leader takes a command and then its successor's entry for that index. The disk sees no truncation. */
    @Test
    void aMessageIsDroppedIfItsEntryWasReplacedBeforeItWasWritten() {
        EntryRange successors =
                EntryRange.single(1, 2, EntryKind.COMMAND).with(Blocks.commands("n2", 1, 2, "replaced"));
        WriteBatch writes = new WriteBatch(0, Mark.NONE, List.of(successors), Optional.empty());
        ReadyExecutor executor = executor(new LogCache(0, 1_000));
        executor.carryOut(new Ready(1, writes, List.of(message()), List.of(), List.of(), List.of()));
        executor.outbox().flush();
        assertThat(sent).isEmpty();
    }

    /** After a restart, the stored epoch is the only source of a configuration whose entry has left the log. */
    @Test
    void theEpochTakesOverTheConfigurationAtTheNewBeginningOfTheLog() {
        Configuration later = GENESIS.withMetadata(Map.of("colour", "blue")).at(50);
        ReadyExecutor executor = executor(new LogCache(0, 1_000));
        executor.willBeginAfter(100, later);
        WriteBatch writes = new WriteBatch(0, new Mark(100, 1), List.of(), Optional.empty());
        executor.carryOut(new Ready(1, writes, List.of(), List.of(), List.of(), List.of()));
        assertThat(executor.epoch().configuration()).isEqualTo(later);
    }
}
