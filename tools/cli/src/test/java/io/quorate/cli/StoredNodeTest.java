package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.internal.database.StoreCheck;
import io.quorate.testkit.FreePorts;
import io.quorate.testsupport.fake.FakeStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests the commands for operators on nodes whose state is in a database. */
@Tag("slow")
class StoredNodeTest {
    private static final StateMachine<AtomicLong> STORED =
            StateMachine.stored(StoredNodeTest::open).command(1, Increment.class);

    private static final String SETTINGS = """
            quorate {
              cluster = %s, node = %s, protocol = raft
              members { n1 = "%s", n2 = "%s" }
              storage-file.directory = "%s"
              state.directory = "%s"
              snapshots { entries = 2, step = 1, margin-entries = 0 }
            }
            """;

    private final String first = FreePorts.address();
    private final String second = FreePorts.address();

    @TempDir
    private Path directory;

    record Increment() implements Command<AtomicLong, Long> {
        @Override
        public Long apply(AtomicLong number, Context context) {
            return number.incrementAndGet();
        }
    }

    private static String ends(int exitCode, Object... args) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        String[] words = Stream.of(args).map(Object::toString).toArray(String[]::new);
        int actual = Main.commandLine().setOut(both).setErr(both).execute(words);
        assertThat(actual).as("%s", text).isEqualTo(exitCode);
        return text.toString();
    }

    /** Writes the configuration of a node, whose log is in {@code CLUSTER-NODE}. */
    private Path file(String cluster, String node, String state) throws IOException {
        String name = cluster + "-" + node;
        String text = String.format(
                Locale.ROOT, SETTINGS, cluster, node, first, second, directory.resolve(name), directory.resolve(state));
        return Files.writeString(directory.resolve(name + ".conf"), text.replace('\\', '/'));
    }

    private static long increment(Replica<AtomicLong> replica) {
        Awaitility.await("service")
                .atMost(AdminNodes.TIMEOUT)
                .until(() -> replica.status().canServe());
        return replica.propose(new Increment()).join().orThrow();
    }

    /** Proposes commands until the log has lost its beginning, and returns the number. */
    private static long shortenLog(Replica<AtomicLong> replica) {
        Awaitility.await("a shorter log")
                .atMost(AdminNodes.TIMEOUT)
                .until(() -> increment(replica) > 0 && replica.status().base() > 0);
        return increment(replica);
    }

    @Test
    void theDatabaseMayLieInTheDirectoryOfTheLog() {
        for (long start = 1; start <= 2; start++) {
            try (Replica<AtomicLong> replica = Quorate.start("n1", Map.of("n1", first), directory, STORED)) {
                assertThat(increment(replica)).isEqualTo(start);
            }
        }
        assertThat(directory.resolve("state")).isNotEmptyDirectory();
        assertThat(ends(ExitCode.OK, "log", "verify", directory)).startsWith("good");
    }

    @Test
    void aLogWithoutASnapshotIsGoodAndCanBeRecovered() throws IOException {
        Path one = file("orders", "n1", "db1");
        Path other = file("orders", "n2", "db2");
        StateMachine<AtomicLong> converting =
                STORED.convertingFrom(StateMachine.of(Counter::new), (old, number) -> number.set(old.count));
        long number;
        try (Replica<AtomicLong> n1 = Quorate.start(one, converting);
                Replica<AtomicLong> n2 = Quorate.start(other, converting)) {
            increment(n2);
            number = shortenLog(n1);
        }
        assertThat(ends(ExitCode.OK, "log", "inspect", directory.resolve("orders-n1")))
                .contains("in a database, which was not checked")
                .doesNotContain("snapshot  ", "begins after index 0 ");
        ends(ExitCode.OK, "log", "verify", "--config", one);

        String answer = ends(ExitCode.OK, "recover", "--yes", "-c", one, "-c", other);
        assertThat(answer).contains("needs its database in " + directory, "empty directories for log and database");
        try (Replica<AtomicLong> alone = Quorate.start(answer.contains("n1 is the only") ? one : other, converting)) {
            assertThat(increment(alone)).isEqualTo(number + 1);
        }
    }

    @Test
    void aRecoveryLosesNothingIfTheNewestNodeHasLostItsDatabase() throws IOException {
        Map<String, Path> files = Map.of("n1", file("orders", "n1", "db-n1"), "n2", file("orders", "n2", "db-n2"));
        long number;
        try (Replica<AtomicLong> n1 = Quorate.start(files.get("n1"), STORED);
                Replica<AtomicLong> n2 = Quorate.start(files.get("n2"), STORED)) {
            shortenLog(n1);
            number = shortenLog(n2);
        }
        String newest = ends(ExitCode.OK, "recover", "--dry-run", "-c", files.get("n1"), "-c", files.get("n2"))
                        .contains("n1 of cluster")
                ? "n1"
                : "n2";
        Path other = files.get(newest.equals("n1") ? "n2" : "n1");
        Object[] recover = {"recover", "--yes", "-c", files.get("n1"), "-c", files.get("n2")};
        Path database = directory.resolve("db-" + newest);

        Files.move(database, directory.resolve("lost"));
        assertThat(ends(ExitCode.FAILED, recover)).contains(database + " is missing or empty", "without the file of");
        Files.createDirectories(database.resolve("lost+found"));
        assertThat(ends(ExitCode.FAILED, recover)).contains("is missing or empty");

        // Only the store can tell that these files are no database.
        Files.createFile(database.resolve("lock"));
        assertThat(ends(ExitCode.OK, recover))
                .contains("Delete no directory yet", "run this command again without the file of " + newest);
        assertThatThrownBy(() -> Quorate.start(files.get(newest), STORED)).hasMessageContaining("is missing or empty");
        ends(ExitCode.OK, "recover", "--yes", "-c", other);
        try (Replica<AtomicLong> alone = Quorate.start(other, STORED)) {
            assertThat(increment(alone)).isEqualTo(number + 1);
        }
    }

    @Test
    void aRecoveryNeedsNoDatabaseIfTheLogCanRebuildIt() throws IOException {
        Path one = file("orders", "n1", "db1");
        Path other = file("orders", "n2", "db2");
        for (Path file : List.of(one, other)) {
            Files.writeString(file, Files.readString(file).replace("entries = 2", "entries = 1000"));
        }
        try (Replica<AtomicLong> n1 = Quorate.start(one, STORED);
                Replica<AtomicLong> n2 = Quorate.start(other, STORED)) {
            increment(n2);
            increment(n1);
        }
        Files.move(directory.resolve("db1"), directory.resolve("lost"));
        ends(ExitCode.OK, "recover", "--yes", "-c", one);
        Logger logger = (Logger) LoggerFactory.getLogger(StoreCheck.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        try (Replica<AtomicLong> alone = Quorate.start(one, STORED)) {
            assertThat(increment(alone)).isEqualTo(3);
        } finally {
            logger.detachAppender(log);
        }
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains(directory.resolve("db1") + " is missing or empty"));
    }

    @Test
    void aCheckDoesNotCompareADatabaseWithAStateInMemory() throws IOException {
        Path unconverted = file("orders", "n2", "unused");
        // A state in memory gives no digest while it takes a snapshot.
        Files.writeString(unconverted, Files.readString(unconverted).replaceAll("(state.directory|snapshots ).*", ""));
        StateMachine<AtomicLong> converting = StateMachine.stored(StoredNodeTest::open)
                .convertingFrom(StateMachine.of(Counter::new), (old, number) -> number.set(old.count));
        try (Replica<AtomicLong> n1 = Quorate.start(file("orders", "n1", "db1"), converting);
                Replica<Counter> n2 = Quorate.start(unconverted, StateMachine.of(Counter::new))) {
            Awaitility.await("service")
                    .atMost(AdminNodes.TIMEOUT)
                    .until(() -> n1.status().canServe() && n2.status().canServe());
            assertThat(ends(ExitCode.UNKNOWN, "admin", "--connect", first, "check"))
                    .containsPattern("n2 +no answer")
                    .contains("a move to a database");
            assertThat(ends(ExitCode.UNKNOWN, "admin", "--connect", second, "check"))
                    .containsPattern("n1 +no answer");
            assertThat(n1.health().detail() + n2.health().detail()).doesNotContain("differs");
        }
    }

    @Test
    void aCheckNamesADamagedDatabaseAsACauseOfADifference() throws IOException {
        try (Replica<AtomicLong> n1 = Quorate.start(file("orders", "n1", "db1"), STORED);
                Replica<AtomicLong> n2 = Quorate.start(file("orders", "n2", "db2"), STORED)) {
            increment(n1);
            increment(n2);
            ends(ExitCode.OK, "admin", "--connect", first, "check");
            n2.read(number -> number.addAndGet(100)).join().orThrow();
            assertThat(ends(ExitCode.FAILED, "admin", "--connect", first, "check"))
                    .contains("states differ", "a database is damaged");
            Awaitility.await("the alarm")
                    .atMost(AdminNodes.TIMEOUT)
                    .until(() -> n1.health().detail().contains("a database is damaged"));
        }
    }

    @Test
    void aBackupIsRestoredOnlyBesideAnEmptyDatabase() throws IOException {
        Path backup = directory.resolve("orders.backup");
        long number;
        try (Replica<AtomicLong> n1 = Quorate.start(file("orders", "n1", "db1"), STORED);
                Replica<AtomicLong> n2 = Quorate.start(file("orders", "n2", "db2"), STORED)) {
            increment(n2);
            number = increment(n1);
            ends(ExitCode.OK, "admin", "--connect", first, "backup", backup);
        }
        assertThat(ends(ExitCode.UNUSABLE, "restore", backup, "-c", file("orders", "n1", "db1")))
                .contains("The restored cluster needs another name");
        Path used = file("orders", "n1", "db1");
        Files.writeString(used, Files.readString(used) + "quorate.cluster = copy");
        assertThat(ends(ExitCode.UNUSABLE, "restore", backup, "-c", used))
                .contains("belongs to node n1 of cluster orders", "and an empty one in quorate.state.directory");
        assertThat(ends(ExitCode.UNUSABLE, "restore", backup, "-c", file("copy", "n1", "db1")))
                .contains("the directory of the database is not empty");
        Path around = file("nested", "n1", "around");
        Files.writeString(around, Files.readString(around).replace("/nested-n1", "/around/log"));
        ends(ExitCode.OK, "restore", backup, "-c", around);
        Path one = file("copy", "n1", "copy-n1/state");
        Path other = file("copy", "n2", "new2");
        assertThat(ends(ExitCode.OK, "restore", backup, "-c", one, "--json"))
                .contains("\"cluster\":\"orders\"", "\"new-cluster\":\"copy\"");
        assertThat(ends(ExitCode.OK, "restore", backup, "-c", one, "-c", other))
                .contains("The new cluster copy has the members [n1, n2]");
        try (Replica<AtomicLong> n1 = Quorate.start(one, STORED);
                Replica<AtomicLong> n2 = Quorate.start(other, STORED)) {
            assertThat(increment(n1)).isEqualTo(number + 1);
            assertThat(increment(n2)).isEqualTo(number + 2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders-n1", "orders-n1/db", "other/../orders-n1/state2"})
    void aDatabaseAmongTheFilesOfTheLogIsRefused(String state) throws IOException {
        assertThat(ends(ExitCode.UNUSABLE, "config", "check", file("orders", "n1", state)))
                .contains("state.directory", "except in its subdirectory state");
    }

    /** The state of an earlier release. */
    static final class Counter {
        long count;
    }

    private static Store<AtomicLong> open(Path directory) throws IOException {
        return new FakeStore<>(
                        new AtomicLong(),
                        AtomicLong::toString,
                        number -> number.set(0),
                        (number, text) -> number.set(Long.parseLong(text)))
                .keptIn(directory);
    }
}
