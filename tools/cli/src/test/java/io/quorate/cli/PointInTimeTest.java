package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import io.quorate.internal.admin.BackupFile;
import io.quorate.internal.data.Caller;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Refusal;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.recovery.LogExcerpt;
import io.quorate.internal.recovery.RestorePoint;
import io.quorate.internal.recovery.RestoredDirectory;
import io.quorate.internal.setup.StorageRecovery;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import io.quorate.spi.ProposalId;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows "Go back to a point in time" in docs/disaster.md, and meets its refusals. */
@Tag("slow")
class PointInTimeTest {
    private static final String HOLD = "hold-timers = true, max-application-version = 1";
    private static final StateMachine<Shelf> MACHINE = StateMachine.of(Shelf::new)
            .command(1, Put.class)
            .command(2, Clear.class)
            .value(3, Stamp.class)
            .failingAlone();

    @TempDir
    private Path directory;

    private final String address = FreePorts.address();
    private final String addressOfCopy = FreePorts.address();
    private int files;

    static final class Shelf {
        String items = "";
    }

    record Stamp(long index, Instant date) {}

    record Put(String item) implements Command<Shelf, Stamp> {
        @Override
        public Stamp apply(Shelf shelf, Context context) {
            shelf.items += item.strip();
            return new Stamp(context.index(), context.date());
        }
    }

    record Clear() implements Command<Shelf, Void> {
        @Override
        public Void apply(Shelf shelf, Context context) {
            shelf.items = "";
            return null;
        }
    }

    @Test
    void theOperatorFindsTheBadCommandAndReplacesProduction() throws IOException {
        Path shop = file(
                "shop",
                "snapshots { margin-entries = 20000000, margin-bytes = 8GiB, max-log-entries = 40000000, max-log-bytes = 16GiB }");
        Path copy = file("copy", HOLD);
        Path byTime = file("copy", HOLD);
        try (Replica<Shelf> node = startAndBackUp(shop)) {
            Instant good = put(node, "b").date();
            await(() -> put(node, "").date().isAfter(good));
            node.propose(new Clear()).join().orThrow();
            put(node, "c");
            node.snapshot().join();
            String found = run(
                    ExitCode.OK,
                    "log",
                    "entries",
                    "--config",
                    shop,
                    "--details",
                    "--since",
                    good,
                    "--command",
                    "Clear",
                    "--json");
            long bad = Long.parseLong(Pattern.compile("\"index\": ?(\\d+)")
                    .matcher(found)
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1));
            assertThat(restore(ExitCode.OK, shop, bad - 1, copy)).contains("quorate.hold-timers = true");
            restore(ExitCode.OK, shop, good, byTime);
            assertThat(items(node)).isEqualTo("c");
        }
        assertThat(items(byTime)).isEqualTo("ab");
        Path repaired = directory.resolve("repaired.backup");
        try (Replica<Shelf> node = start(copy)) {
            assertThat(items(node)).isEqualTo("ab");
            run(ExitCode.OK, "admin", "--connect", addressOfCopy, "backup", repaired);
        }
        Path next = file("shop2", "");
        run(ExitCode.OK, "restore", repaired, "--config", next);
        assertThat(items(next)).isEqualTo("ab");
    }

    @Test
    void aPointOutsideAGapAndAnotherHistoryAreRefusedBeforeAnyWrite() throws IOException {
        Path shop = file("shop", "snapshots.margin-entries = 1");
        Path copy = file("copy", "");
        try (Replica<Shelf> node = startAndBackUp(shop)) {
            long index = put(node, "b").index();
            for (Object point : List.of(1, 999, "2001-01-01T00:00:00Z", "2999-01-01T00:00:00+01:00")) {
                assertThat(restore(ExitCode.UNUSABLE, shop, point, copy))
                        .containsPattern("from index \\d+ \\(2.*Z\\) to index");
            }
            assertThat(restore(ExitCode.UNUSABLE, shop, "noon", copy)).contains("--until takes");
            put(node, "c");
            node.snapshot().join();
            await(() -> node.status().base() > index);
            put(node, "d");
            assertThat(restore(ExitCode.UNUSABLE, shop, index, copy)).contains("can continue a backup that ends at");

            run(ExitCode.OK, "admin", "--connect", address, "backup", backup(), "--force");
            long later = put(node, "e").index();
            put(node, "f");
            Path ofNewerBackup = file("copy", "");
            restore(ExitCode.OK, shop, later, ofNewerBackup);
            assertThat(items(ofNewerBackup)).isEqualTo("abcde");
        }
        Path anew = file("shop", "");
        try (Replica<Shelf> node = start(anew)) {
            long end = BackupFile.read(backup()).snapshot().mark().index();
            await(() -> put(node, "x").index() > end);
            long index = put(node, "y").index();
            put(node, "z");
            assertThat(restore(ExitCode.UNUSABLE, anew, index, copy)).contains("another history");
        }
        assertThat(Path.of(copy + ".data")).doesNotExist();
    }

    @Test
    void theSettingsOfTheCopyAreCheckedBeforeTheLogIsRead() throws IOException {
        Path shop = file("shop", "");
        startAndBackUp(shop).close();
        Path unread = directory.resolve("missing.conf");
        assertThat(restore(ExitCode.UNUSABLE, unread, 9, file("shop", ""))).contains("needs another name");
        assertThat(restore(ExitCode.UNUSABLE, unread, 9, file("copy", "members.n2 = \"127.0.0.1:1\"")))
                .contains("makes a single node");
        Path inProduction =
                file("copy", "storage-file.directory = \"" + shop.toString().replace('\\', '/') + ".data\"");
        assertThat(restore(ExitCode.UNUSABLE, unread, 9, inProduction)).contains("belongs to node n1 of cluster shop");
    }

    @Test
    void aTimeIsRefusedWhileMoreEntriesMayHaveIt() throws IOException {
        Path shop = file("shop", "");
        Path copy = file("copy", "");
        startAndBackUp(shop).close();
        String range = restore(ExitCode.UNUSABLE, shop, 999, copy);
        String newest = range.substring(range.lastIndexOf('(') + 1, range.lastIndexOf(')'));
        assertThat(restore(ExitCode.UNUSABLE, shop, newest, copy)).contains("a time must lie before its end");
    }

    /** Both histories have the same members and rounds. */
    @Test
    void theLogOfAnOlderImageIsRefused() throws IOException {
        Path shop = file("shop", "");
        Path image = file("shop", "");
        start(shop).close();
        Path data = Path.of(shop + ".data");
        try (Stream<Path> paths = Files.walk(data)) {
            for (Path path : paths.toList()) {
                Files.copy(path, Path.of(image + ".data").resolve(data.relativize(path)));
            }
        }
        startAndBackUp(shop).close();
        try (Replica<Shelf> node = start(image)) {
            put(node, "x");
            long index = put(node, "y").index();
            put(node, "z");
            assertThat(restore(ExitCode.UNUSABLE, image, index, file("copy", "")))
                    .contains("another history");
        }
    }

    /** The command would work in the copy. Only entries after the cut say that it has no effect. */
    @ParameterizedTest
    @ValueSource(strings = {"refusal", "drop", "failure"})
    void aCommandNeedsItsVerdictAndKeepsIt(String kind) throws IOException {
        Path shop = file("shop", "");
        long model;
        try (Replica<Shelf> node = startAndBackUp(shop)) {
            model = put(node, "b").index();
        }
        EntryBlock entry = NodeLog.read(Main.commandLine(), shop, node -> {
            StorageRecovery.recover(node.storage());
            return node.storage().read(model, model, 1);
        });
        ProposalId id = entry.proposal(0).orElseThrow();
        Origin origin = new Origin(id.origin(), id.start());
        byte[] command = new byte[entry.payload(0).remaining()];
        entry.payload(0).get(command);
        long open = appendDecided(shop, new EntryBlock.Builder().add(origin, entry.sequence(0) + 1, command));
        Path copy = file("copy", "");
        assertThat(restore(ExitCode.UNUSABLE, shop, open, copy)).contains("to index " + (open - 1));

        byte[] ruling = switch (kind) {
            case "refusal" -> new Refusal(open, open, Caller.of(origin)).encode();
            case "drop" -> new SystemEntry.Drop(List.of(open)).encode();
            default ->
                Verdict.failed(1, new CommandFailure(open, "the command", "a defect", ""))
                        .encode();
        };
        appendDecided(
                shop,
                new EntryBlock.Builder()
                        .addOfSession(origin, SystemEntry.OF_LEADER, ruling)
                        .addOfSession(
                                origin,
                                SystemEntry.OF_LEADER,
                                Verdict.applied(open).encode()));
        restore(ExitCode.OK, shop, open, copy);
        assertThat(items(copy)).isEqualTo("ab");
    }

    /** Returns the index of the first entry. A log without the state of its protocol is decided as a whole. */
    private static long appendDecided(Path file, EntryBlock.Builder entries) throws IOException {
        try (LogStorage storage =
                Main.builder(Main.commandLine()).directory(file).storage()) {
            EntryRange log = StorageRecovery.recover(storage).log();
            EntryBlock block = entries.build();
            block.stamp(log.round(log.last()));
            storage.write(new LogWrite(
                    0, Mark.NONE, log.last() + 1, List.of(block), Map.of(LogWrite.Cell.PROTOCOL, new byte[0])));
            return log.last() + 1;
        }
    }

    @Test
    void anInterruptedRestoreDoesNotStartAndCanBeRepeatedWithAnotherCut() throws IOException {
        Path shop = file("shop", "");
        Path copy = file("copy", "");
        try (Replica<Shelf> node = startAndBackUp(shop)) {
            long early = put(node, "b").index();
            for (int i = 0; i < 8; i++) {
                put(node, "c" + " ".repeat(300_000));
            }
            RestorePoint late = RestorePoint.of(put(node, "d").index());
            put(node, "e");
            BackupFile backup = BackupFile.read(backup());
            BiConsumer<String, String> interrupt = (step, detail) -> {
                if (step.equals("copying")) {
                    throw new IllegalStateException("interrupted");
                }
            };
            try (RestoredDirectory target =
                    new RestoredDirectory(Main.builder(Main.commandLine()).directory(copy), backup(), backup)) {
                assertThatThrownBy(() -> NodeLog.read(
                                Main.commandLine(),
                                shop,
                                source -> target.restore(
                                        LogExcerpt.of(source, backup(), backup, late, interrupt), () -> {})))
                        .hasMessage("interrupted");
            }
            assertThatThrownBy(() -> start(copy)).hasMessageContaining("has not ended");
            restore(ExitCode.OK, shop, early, copy);
            restore(ExitCode.OK, shop, early, copy);
            assertThat(restore(ExitCode.UNUSABLE, shop, late.index(), copy)).contains("not empty");
        }
        assertThat(items(copy)).isEqualTo("ab");
    }

    @Test
    void noClientFollowsToACopyWithAnotherCut() throws IOException {
        Path shop = file("shop", "");
        Path one = file("copy", "clients.allow.anonymous = [Put]");
        Path other = file("copy", "clients.allow.anonymous = [Put]");
        try (Replica<Shelf> node = startAndBackUp(shop)) {
            long index = put(node, "b").index();
            put(node, "c");
            restore(ExitCode.OK, shop, index - 1, one);
            restore(ExitCode.OK, shop, index, other);
        }
        try (Client<Shelf> client = Clients.to(addressOfCopy).open(MACHINE)) {
            try (Replica<Shelf> node = start(one)) {
                put(client, "x");
                assertThat(items(node)).isEqualTo("ax");
            }
            try (Replica<Shelf> node = start(other)) {
                await(() -> client.health().detail().contains("differently recovered"));
                assertThat(items(node)).isEqualTo("ab");
            }
        }
    }

    private Path backup() {
        return directory.resolve("shop.backup");
    }

    private Path file(String cluster, String settings) throws IOException {
        Path file = directory.resolve(cluster + "-" + ++files + ".conf");
        return Files.writeString(
                file,
                "quorate { cluster = " + cluster + ", node = n1, protocol = raft, members.n1 = \""
                        + (cluster.equals("copy") ? addressOfCopy : address) + "\", storage-file.directory = \""
                        + file.toString().replace('\\', '/') + ".data\"\n" + settings + " }");
    }

    private Replica<Shelf> startAndBackUp(Path file) {
        Replica<Shelf> node = start(file);
        put(node, "a");
        run(ExitCode.OK, "admin", "--connect", address, "backup", backup());
        return node;
    }

    private static Replica<Shelf> start(Path file) {
        Replica<Shelf> node = Quorate.start(file, MACHINE);
        await(() -> node.status().canServe());
        return node;
    }

    private static Stamp put(Client<Shelf> client, String item) {
        return client.propose(new Put(item)).join().orThrow();
    }

    private static String items(Replica<Shelf> node) {
        return node.read(shelf -> shelf.items).join().orThrow();
    }

    private static String items(Path file) {
        try (Replica<Shelf> node = start(file)) {
            return items(node);
        }
    }

    private String restore(int exitCode, Path source, Object until, Path copy) {
        return run(exitCode, "restore", backup(), "--copy", "--log", source, "--until", until, "--config", copy);
    }

    private static String run(int exitCode, Object... words) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        String[] line = Stream.of(words).map(Object::toString).toArray(String[]::new);
        assertThat(Main.commandLine().setOut(both).setErr(both).execute(line))
                .as("%s", text)
                .isEqualTo(exitCode);
        return text.toString();
    }

    private static void await(Callable<Boolean> done) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(10))
                .atMost(AdminNodes.TIMEOUT)
                .until(done);
    }
}
