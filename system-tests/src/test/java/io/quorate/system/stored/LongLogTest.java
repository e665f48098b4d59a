package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.cli.Main;
import io.quorate.spi.LogStorage;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.TestCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the log that docs/disaster.md advises, scaled down, and recovers from a saved copy of it. */
@Tag("slow")
class LongLogTest {
    private static final int DOCUMENT_BYTES = 8 << 10;
    private static final int MARGIN_DOCUMENTS = 128;
    private static final String LIMITS = "snapshots { bytes = 256KiB, step = 1, entries = 1000, margin-entries = 20000,"
            + " margin-bytes = 1MiB, max-log-entries = 40000, max-log-bytes = 3MiB }";

    @TempDir
    private Path directory;

    private final String address = FreePorts.address();

    static final class Shelf {
        long bytes;
    }

    record Put(byte[] document) implements Command<Shelf, Long> {
        @Override
        public Long apply(Shelf shelf, Context context) {
            return shelf.bytes += document.length;
        }
    }

    record Store(byte[] document) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return db.update("insert or replace into item values(?)", document.length);
        }
    }

    private static final StateMachine<Sql> STORED = StateMachine.stored(SqliteStore::open)
            .migration((db, context) -> db.update("create table item(id integer primary key)"))
            .command(1, Add.class)
            .command(2, Store.class);

    record Add(int row) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            db.update("insert into item values(?)", row);
            return context.index();
        }
    }

    private Path file(String cluster, String name, boolean isStored, String more) throws IOException {
        String data = directory.resolve(name).toString().replace('\\', '/');
        return Files.writeString(
                directory.resolve(name + ".conf"),
                "quorate { cluster = " + cluster + ", node = n1, protocol = raft, members.n1 = \"" + address + "\"\n"
                        + "storage-file.directory = \"" + data + "\"\n"
                        + (isStored ? "state.directory = \"" + data + "/state\"\n" : "") + more + " }");
    }

    /** Shows no entries during the recovery, like a plugin that keeps the default method. */
    private static LogStorage showingNoEntries(LogStorage real) {
        InvocationHandler handler = (proxy, method, values) ->
                method.getName().equals("recover") ? real.recover() : method.invoke(real, values);
        return (LogStorage)
                Proxy.newProxyInstance(LogStorage.class.getClassLoader(), new Class<?>[] {LogStorage.class}, handler);
    }

    @ParameterizedTest(name = "storage shows no entries: {0}")
    @ValueSource(booleans = {false, true})
    void restartsNeitherLiftTheLimitNorCostTheMargin(boolean hidesEntries) throws IOException {
        StateMachine<Shelf> machine = StateMachine.of(Shelf::new).command(1, Put.class);
        rollOut(file("shop", "n1", false, LIMITS), machine, new Put(new byte[DOCUMENT_BYTES]), hidesEntries);
    }

    @Test
    void restartsWithADatabaseNeitherLiftTheLimitNorCostTheMargin() throws IOException {
        rollOut(file("shop", "n1", true, LIMITS), STORED, new Store(new byte[DOCUMENT_BYTES]), false);
    }

    /** No process alone writes as much as the margin. */
    private static <S> void rollOut(
            Path file, StateMachine<S> machine, Command<S, Long> command, boolean hidesEntries) {
        for (int rollOut = 1; rollOut <= 6; rollOut++) {
            try (Replica<S> node = Quorate.builder()
                    .decorate(LogStorage.class, real -> hidesEntries ? showingNoEntries(real) : real)
                    .start(file, machine)) {
                await(() -> node.status().canServe());
                Stream.generate(() -> node.propose(command))
                        .limit(96)
                        .toList()
                        .forEach(outcome -> outcome.join().orThrow());
                await(() -> length(node.status()) <= 3 * MARGIN_DOCUMENTS);
                assertThat(length(node.status())).isGreaterThanOrEqualTo(Math.min(96 * rollOut, MARGIN_DOCUMENTS));
            }
        }
    }

    record Check(int number) implements Command<Shelf, Long> {
        @Override
        public Long apply(Shelf shelf, Context context) {
            shelf.bytes += number;
            if (number % 100 == 0) {
                throw new IllegalStateException("a bug");
            }
            return shelf.bytes;
        }
    }

    /** The log has more verdicts than a replica holds in the heap. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aLongCatchUpAndALongReplaySkipTheFailedCommands(String protocol) {
        TestCluster<Shelf> cluster = TestCluster.of(
                3, StateMachine.of(Shelf::new).command(1, Check.class).failingAlone(), protocol, 1);
        Replica<Shelf> leader = cluster.replica(cluster.leader());
        String late = cluster.leader().equals("n3") ? "n2" : "n3";
        cluster.stop(late);
        IntStream.rangeClosed(1, 1_500)
                .forEach(number -> leader.propose(new Check(number))
                        .exceptionally(failure -> null)
                        .join());
        long sum = IntStream.rangeClosed(1, 1_500)
                .filter(number -> number % 100 != 0)
                .sum();
        for (int start = 0; start < 2; start++) {
            cluster.restart(late);
            cluster.advance(Duration.ofSeconds(5));
            assertThat(cluster.replica(late).read(shelf -> shelf.bytes).join().orThrow())
                    .isEqualTo(sum);
        }
    }

    private static long length(ReplicaStatus status) {
        return status.last() - status.base();
    }

    @Test
    void aSavedLogStillContinuesTheBackupWhenTheNodeHasRemovedItsEntries() throws IOException {
        Path backup = directory.resolve("shop.backup");
        Path production = file("shop", "n1", true, "");
        long good;
        try (Replica<Sql> node = start(production)) {
            node.propose(new Add(1)).join().orThrow();
            run(0, "admin", "--connect", address, "backup", backup);
            good = node.propose(new Add(2)).join().orThrow();
            node.propose(new Add(3)).join().orThrow();
            node.propose(new Add(4)).join().orThrow();
        }
        try (Stream<Path> paths = Files.walk(directory.resolve("n1"))) {
            for (Path path : paths.toList()) {
                Files.copy(
                        path,
                        directory
                                .resolve("saved")
                                .resolve(directory.resolve("n1").relativize(path)));
            }
        }
        try (Replica<Sql> node = start(file(
                "shop", "n1", true, "snapshots { margin-entries = 0, entries = 1, step = 1, max-log-entries = 1 }"))) {
            node.propose(new Add(5)).join().orThrow();
            await(() -> node.status().base() > good);
        }
        Path saved = file("shop", "saved", true, "");
        Path copy = file("copy", "copy", true, "");
        run(2, "restore", backup, "--copy", "--log", production, "--until", good, "--config", copy);

        assertThat(run(0, "log", "entries", "--config", saved, "--command", "Add", "--until", good))
                .hasLineCount(2);
        run(0, "restore", backup, "--copy", "--log", saved, "--until", good, "--config", copy);
        try (Replica<Sql> node = start(copy)) {
            assertThat(node.read(db -> db.one(Long.class, "select max(id) from item"))
                            .join()
                            .orThrow())
                    .isEqualTo(2L);
        }
    }

    private static Replica<Sql> start(Path file) {
        Replica<Sql> node = Quorate.start(file, STORED);
        await(() -> node.status().canServe());
        return node;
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
                .atMost(Duration.ofSeconds(30))
                .until(done);
    }
}
