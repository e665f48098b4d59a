package io.quorate.system.stored;

import static io.quorate.system.stored.BankFiles.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Session;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.stored.Database;
import io.quorate.benchmarks.stored.Table;
import io.quorate.benchmarks.stored.TableStore;
import io.quorate.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Restores to random points of an eventful history. The state is a journal with the context of each entry, so the last state
 * of the original tells all earlier ones. The seed chooses the commands and the points.
 */
class RandomRestorePointsTest {
    private static final String KEEP_THE_LOG = """
            storage-file { segment-bytes = 64KiB, spare-bytes = 0 }
            snapshots { entries = 20, step = 10, margin-entries = 5000, max-log-entries = 10000 }
            """;

    /** Only the original has the defects, so a copy that has lost a verdict gets another state. */
    private static volatile boolean hasDefects;

    @TempDir
    private Path directory;

    record Write(String text) implements Command<Table, Void> {
        @Override
        public Void apply(Table table, Context context) {
            table.create();
            String line = context.index() + " " + text + " " + context.fencingNumber() + " " + context.date();
            table.put(0, (journal(table) + line + "\n").getBytes(UTF_8));
            if (text.startsWith("later ")) {
                context.after(Duration.ofMillis(5), new Write(text.substring("later ".length())));
            } else if (hasDefects && text.equals("defect")) {
                throw new IllegalStateException(text);
            }
            return null;
        }
    }

    private static String journal(Table table) {
        return table.get(0).map(bytes -> new String(bytes, UTF_8)).orElse("");
    }

    private static StateMachine<Table> machine(String store, int version) {
        StateMachine<Table> empty = store.equals("MEMORY")
                ? StateMachine.of(Table.InMemory::new)
                : StateMachine.stored(path -> new TableStore(Database.valueOf(store), path));
        StateMachine<Table> machine = empty.command(1, Write.class).failingAlone();
        for (int next = 2; next <= version; next++) {
            machine = machine.version(next).migration(new Write(next == 2 ? "migration" : "defect")::apply);
        }
        return machine;
    }

    @Tag("slow")
    @Test
    void aCopyHasTheStateOfTheOriginal() throws IOException {
        check("SQLITE", "raft", new Random(1), 2);
    }

    @Tag("search")
    @ParameterizedTest
    @CsvSource({"MEMORY, raft, 2", "MEMORY, omnipaxos, 3", "SQLITE, omnipaxos, 4", "ROCKSDB, raft, 5"})
    void everyStoreAndProtocolGivesItAtManyPoints(String store, String protocol, long seed) throws IOException {
        check(store, protocol, new Random(seed), 25);
    }

    private void check(String store, String protocol, Random random, int count) throws IOException {
        BankFiles shop = files("shop", store, protocol, KEEP_THE_LOG);
        hasDefects = true;
        long first = changeMembers(shop, machine(store, 1), protocol, random);
        quorate("recover", "--config", shop.file("n1"), "--yes", "--force");
        List<String> journal = migrate(shop, store, random);
        hasDefects = false;

        long last = indexOf(journal.get(journal.size() - 1));
        long migration = indexOf(journal.stream()
                .filter(line -> line.contains("migration"))
                .findFirst()
                .orElseThrow());
        Set<Long> points = new TreeSet<>(List.of(last));
        random.longs(count, first, last).forEach(points::add);
        for (long point : points) {
            String version = "max-application-version = " + (point < migration ? 1 : 2);
            Path file = files("copy" + point, store, protocol, KEEP_THE_LOG + "hold-timers = true, " + version)
                    .file("n1");
            assertThat(quorate("restore", backup(), "--copy", "--log", shop.file("n1"), "--until", point, "-c", file))
                    .contains(version);
            try (Replica<Table> copy = start(file, machine(store, 3))) {
                assertThat(lines(copy))
                        .as("the state at index %d", point)
                        .isEqualTo(journal.stream()
                                .filter(line -> indexOf(line) <= point)
                                .toList());
                copy.propose(new Write("in the copy")).join().orThrow();
            }
        }
    }

    /** Returns an index shortly after the backup. */
    private long changeMembers(BankFiles shop, StateMachine<Table> machine, String protocol, Random random) {
        try (Replica<Table> one = start(shop.file("n1"), machine);
                Replica<Table> two = Quorate.start(shop.file("n2"), machine)) {
            work(one, random);
            quorate("admin", "--connect", shop.address("n1"), "backup", backup());
            long first = one.propose(new Write("first"))
                    .thenApply(done -> ((Outcome.Decided<?>) done).index())
                    .join();
            work(one, random);
            until(() -> !one.status().waiting().isEmpty());
            quorate("admin", "--connect", shop.address("n1"), "reconfigure", "--voters", "n1,n2");
            work(two, random);
            quorate(
                    "admin",
                    "--connect",
                    shop.address("n1"),
                    "reconfigure",
                    "--protocol",
                    protocol.equals("raft") ? "omnipaxos" : "raft");
            work(one, random);
            return first;
        }
    }

    /** Runs a migration that works, and one that fails. Returns the journal. */
    private static List<String> migrate(BankFiles shop, String store, Random random) {
        try (Replica<Table> node = start(shop.file("n1"), machine(store, 2))) {
            until(() -> node.status().version() == 2);
            work(node, random);
        }
        try (Replica<Table> node = start(shop.file("n1"), machine(store, 3))) {
            until(() -> node.health().detail().contains("version 3 has failed"));
            work(node, random);
            List<String> journal = lines(node);
            node.propose(new Write("stores the decided index")).join().orThrow();
            return journal;
        }
    }

    private static void work(Replica<Table> node, Random random) {
        until(() -> node.status().canServe());
        try (Session<Table> session = node.session().join()) {
            session.propose(new Write("in a session")).join().orThrow();
            List<String> texts = List.of("plain", "plain", "defect", "later timer", "later defect");
            random.ints(6, 0, texts.size())
                    .mapToObj(choice -> new Write(texts.get(choice)))
                    .map(write -> random.nextBoolean() ? session.propose(write) : node.propose(write))
                    .toList()
                    .forEach(answer -> answer.exceptionally(defect -> null).join());
        }
    }

    private BankFiles files(String cluster, String store, String protocol, String settings) throws IOException {
        BankFiles files = new BankFiles(
                directory.resolve(cluster),
                protocol,
                1,
                settings + (store.equals("MEMORY") ? "\nstate.directory = null" : ""));
        files.add("n2");
        return files;
    }

    private Path backup() {
        return directory.resolve("shop.backup");
    }

    private static long indexOf(String line) {
        return Long.parseLong(line.substring(0, line.indexOf(' ')));
    }

    private static List<String> lines(Replica<Table> node) {
        return node.read(RandomRestorePointsTest::journal)
                .join()
                .orThrow()
                .lines()
                .toList();
    }

    private static Replica<Table> start(Path file, StateMachine<Table> machine) {
        Replica<Table> node = Quorate.start(file, machine);
        until(() -> node.status().canServe());
        return node;
    }

    private static void until(Callable<Boolean> done) {
        Awaitility.await().pollInterval(Duration.ofMillis(10)).atMost(TIMEOUT).until(done);
    }

    private static String quorate(Object... words) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        String[] line = Stream.of(words).map(Object::toString).toArray(String[]::new);
        assertThat(Main.commandLine().setOut(both).setErr(both).execute(line))
                .as("%s", text)
                .isZero();
        return text.toString();
    }
}
