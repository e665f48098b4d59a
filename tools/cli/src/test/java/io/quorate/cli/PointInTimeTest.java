package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Context;
import io.quorate.api.EntryKind;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import io.quorate.internal.admin.BackupFile;
import io.quorate.internal.data.Caller;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Refusal;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.data.Trust;
import io.quorate.internal.data.Trust.Rule;
import io.quorate.internal.format.Application;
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
    private static final String THROWS = "!";
    private static final StateMachine<Shelf> MACHINE = StateMachine.of(Shelf::new)
            .command(1, Put.class)
            .command(2, Clear.class)
            .value(3, Stamp.class);

    @TempDir
    private Path directory;

    private final String address = FreePorts.address();
    private final String addressOfCopy = FreePorts.address();
    private int files;
    private StateMachine<Shelf> machine = MACHINE;
    private Origin proposer;
    private long sequence;

    static final class Shelf {
        String items = "";
    }

    record Stamp(long index, Instant date) {}

    record Put(String item) implements Command<Shelf, Stamp> {
        @Override
        public Stamp apply(Shelf shelf, Context context) {
            shelf.items += item.strip();
            if (item.equals(THROWS)) {
                throw new IllegalArgumentException("a defect");
            }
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
        machine = MACHINE.failingAlone();
        Path shop = stoppedShop();
        long open = appendDecided(shop, entries("b"));
        assertEndsBefore(shop, open);

        Object ruling = switch (kind) {
            case "refusal" -> new Refusal(open, open, Caller.of(proposer));
            case "drop" -> new SystemEntry.Drop(List.of(open));
            default -> failure(open);
        };
        appendDecided(shop, entries(ruling, Verdict.applied(open)));
        assertThat(items(copyOf(shop, open))).isEqualTo("a");
    }

    @Test
    void aTrustedCommandNeedsNoVerdictEvenIfTheBackupIsNewerThanTheLastOne() throws IOException {
        Path shop = stoppedShop();
        long last = appendDecided(shop, entries("b", "c")) + 1;

        assertThat(items(copyOf(shop, last))).isEqualTo("abc");
        assertThat(items(copyOf(shop, last - 1))).isEqualTo("ab");
        assertThat(items(
                        copyOf(shop, BackupFile.read(backup()).snapshot().mark().index())))
                .isEqualTo("a");
    }

    @Test
    void aDecidedCommandIsOpenOnlyUnderAnEmptyList() throws IOException {
        Path shop = stoppedShop();
        long open = appendDecided(shop, entries(new Trust(Rule.FAIL, List.of()), "b")) + 1;
        assertEndsBefore(shop, open);

        Trust trust = new Trust(Rule.FAIL, List.of(new Trust.NodeProcess(proposer.node(), 7)));
        long trusted = appendDecided(shop, entries(trust, "c")) + 1;
        assertEndsBefore(shop, open);

        appendDecided(shop, entries(Verdict.applied(open)));
        assertThat(items(copyOf(shop, trusted))).isEqualTo("abc");

        long stopping = appendDecided(shop, entries(new Trust(Rule.STOP, List.of()), "d")) + 1;
        assertThat(items(copyOf(shop, stopping))).isEqualTo("abcd");
    }

    /** The failed command would work in the copy. */
    @Test
    void aFailureEmptiesTheList() throws IOException {
        Path shop = stoppedShop();
        long failed = appendDecided(shop, entries("b", "c", "d")) + 1;
        appendDecided(shop, entries(failure(failed)));
        assertEndsBefore(shop, failed + 1);
        assertThat(items(copyOf(shop, failed))).isEqualTo("ab");

        appendDecided(shop, entries(Verdict.applied(failed + 1)));
        assertThat(items(copyOf(shop, failed + 1))).isEqualTo("abd");
    }

    @Test
    void anUndecidedVerdictCutsTheLogOnlyIfItIsAFailure() throws IOException {
        Path shop = file("shop", "");
        long acknowledged;
        try (Replica<Shelf> node = startAndBackUp(shop)) {
            put(node, "b");
            acknowledged = put(node, "c").index();
            put(node, "stores the decided index");
        }
        findLastProposal(shop);
        long inBackup = BackupFile.read(backup()).snapshot().mark().index();

        append(shop, entries(Verdict.applied(inBackup), Verdict.applied(acknowledged - 1)), Map.of());
        assertThat(items(copyOf(shop, acknowledged))).isEqualTo("abc");

        append(shop, entries(failure(acknowledged)), Map.of());
        assertEndsBefore(shop, acknowledged);
    }

    /** The original's process may have answered the command, so the copy cannot let it fail by itself. */
    @Test
    void aLastCommandThatThrowsAndHasNoVerdictNeedsAnOperatorOrAnEarlierPoint() throws IOException {
        Path shop = stoppedShop();
        long last = appendDecided(shop, entries("b", THROWS)) + 1;
        assertThat(items(copyOf(shop, last - 1))).isEqualTo("ab");

        try (Replica<Shelf> node = Quorate.start(copyOf(shop, last), machine)) {
            await(() -> node.health().detail().contains("skip " + last));
            assertThat(node.health().state()).isNotEqualTo(Health.State.SERVING);
            run(ExitCode.OK, "admin", "--connect", addressOfCopy, "skip", last, "--yes");
            await(() -> node.status().canServe());
            assertThat(items(node)).isEqualTo("ab");
        }
    }

    /** The backup names a process that the new cluster has never had. */
    @Test
    void aCommandFailsAloneInARestoredCluster() throws IOException {
        stoppedShop();
        Path next = file("shop2", "");
        run(ExitCode.OK, "restore", backup(), "--config", next);

        try (Replica<Shelf> node = Quorate.start(next, machine)) {
            assertThatThrownBy(() -> put(node, THROWS)).hasCauseInstanceOf(CommandFailedException.class);
            assertThat(items(node)).isEqualTo("a");
        }
    }

    @Test
    void aRecoveredClusterKeepsTheCommandsWithoutAVerdict() throws IOException {
        String second = "members.n2 = \"" + FreePorts.address() + "\"";
        Path shop = file("shop", second);
        try (Replica<Shelf> lost = Quorate.start(file("shop", second + ", node = n2"), machine);
                Replica<Shelf> node = start(shop)) {
            put(lost, "a");
            assertThat(items(node)).isEqualTo("a");
        }
        findLastProposal(shop);
        append(shop, entries("b", "c"), Map.of());

        run(ExitCode.OK, "recover", "--config", shop, "--yes", "--force");
        assertThat(items(shop)).isEqualTo("abc");
    }

    /** Returns the file of a node whose last process was trusted. Its state and its backup have the item "a". */
    private Path stoppedShop() throws IOException {
        Path shop = file("shop", "");
        startAndBackUp(shop).close();
        findLastProposal(shop);
        return shop;
    }

    /** Lets {@link #entries} continue the proposals of a stopped node, because a replica ignores any others. */
    private void findLastProposal(Path file) throws IOException {
        try (LogStorage storage =
                Main.builder(Main.commandLine()).directory(file).storage()) {
            for (long index = StorageRecovery.recover(storage).log().last(); proposer == null; index--) {
                EntryBlock entry = storage.read(index, index, 1);
                if (entry.kind(0) == EntryKind.COMMAND && !entry.isOfSession(0)) {
                    ProposalId id = entry.proposal(0).orElseThrow();
                    proposer = new Origin(id.origin(), id.start());
                    sequence = entry.sequence(0);
                }
            }
        }
    }

    private Path copyOf(Path shop, long until) throws IOException {
        Path copy = file("copy", "");
        restore(ExitCode.OK, shop, until, copy);
        return copy;
    }

    private void assertEndsBefore(Path shop, long index) throws IOException {
        assertThat(restore(ExitCode.UNUSABLE, shop, index, file("copy", ""))).contains("to index " + (index - 1) + " ");
    }

    private static Verdict failure(long index) {
        return Verdict.failed(1, new CommandFailure(index, "the command", "a defect", ""));
    }

    /** Takes trust entries, verdicts, refusals, drops, and the items of commands. */
    private EntryBlock.Builder entries(Object... all) {
        EntryBlock.Builder block = new EntryBlock.Builder();
        for (Object entry : all) {
            if (entry instanceof String item) {
                block.add(
                        proposer,
                        ++sequence,
                        new Application<>(machine).commands().encode(new Put(item)));
            } else if (entry instanceof Refusal refusal) {
                block.addOfSession(proposer, SystemEntry.OF_LEADER, refusal.encode());
            } else if (entry instanceof SystemEntry.Drop drop) {
                block.addOfSession(proposer, SystemEntry.OF_LEADER, drop.encode());
            } else {
                byte[] bytes = entry instanceof Trust trust ? trust.encode() : ((Verdict) entry).encode();
                block.addOfSession(proposer, SystemEntry.OF_LEADER, bytes);
            }
        }
        return block;
    }

    /** Returns the index of the first entry. A log without the state of its protocol is decided as a whole. */
    private static long appendDecided(Path file, EntryBlock.Builder entries) throws IOException {
        return append(file, entries, Map.of(LogWrite.Cell.PROTOCOL, new byte[0]));
    }

    private static long append(Path file, EntryBlock.Builder entries, Map<LogWrite.Cell, byte[]> cells)
            throws IOException {
        try (LogStorage storage =
                Main.builder(Main.commandLine()).directory(file).storage()) {
            EntryRange log = StorageRecovery.recover(storage).log();
            EntryBlock block = entries.build();
            block.stamp(log.round(log.last()));
            storage.write(new LogWrite(0, Mark.NONE, log.last() + 1, List.of(block), cells));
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

    private Replica<Shelf> start(Path file) {
        Replica<Shelf> node = Quorate.start(file, machine);
        await(() -> node.status().canServe());
        return node;
    }

    private static Stamp put(Client<Shelf> client, String item) {
        return client.propose(new Put(item)).join().orThrow();
    }

    private static String items(Replica<Shelf> node) {
        return node.read(shelf -> shelf.items).join().orThrow();
    }

    private String items(Path file) {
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
