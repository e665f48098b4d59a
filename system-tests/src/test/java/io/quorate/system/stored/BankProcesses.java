package io.quorate.system.stored;

import static io.quorate.system.stored.BankFiles.TIMEOUT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.ReplicaStatus;
import io.quorate.benchmarks.stored.Database;
import io.quorate.benchmarks.stored.Table;
import io.quorate.benchmarks.stored.TableStore;
import io.quorate.client.Clients;
import io.quorate.internal.admin.StateCheck;
import io.quorate.system.process.KvJvm;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Runs each member of a bank as a {@link BankNode}, or as another program. */
final class BankProcesses implements AutoCloseable {
    private static final int LOG_LINES = 40;

    private final Map<String, Child> running = new TreeMap<>();
    private final Database database;
    private final BankFiles files;
    private final Function<String, List<String>> program;

    BankProcesses(Database database, BankFiles files) {
        this(
                database,
                files,
                node -> List.of(
                        BankNode.class.getName(),
                        database.name(),
                        files.file(node).toString(),
                        node));
    }

    /** {@code program} returns the main class and the arguments for the next start of a node. */
    BankProcesses(Database database, BankFiles files, Function<String, List<String>> program) {
        this.program = program;
        this.database = database;
        this.files = files;
    }

    /** Starts all nodes that do not run. */
    void start() throws IOException {
        for (String node : files.nodes()) {
            if (!running.containsKey(node)) {
                running.put(node, launch(node));
            }
        }
    }

    private Child launch(String node) throws IOException {
        // A killed process leaves the native library that it has unpacked.
        Path temporary = files.directory().resolve(node + "-tmp");
        Directories.delete(temporary);
        return KvJvm.command()
                .add("-Djava.io.tmpdir=" + Files.createDirectory(temporary), "-Dquorate.log=INFO")
                .add(program.apply(node))
                .start(output(node));
    }

    /** Sends SIGKILL to all these nodes at once, and waits for their end. */
    void kill(List<String> nodes) {
        List<Child> victims = nodes.stream().map(running::remove).toList();
        victims.forEach(victim -> victim.process().destroyForcibly());
        victims.forEach(Child::kill);
    }

    /** Ends the input of a process, and waits for its end. */
    void stop(String node) throws IOException {
        try (Child stopping = running.remove(node)) {
            stopping.process().getOutputStream().close();
            await(node + " ends", () -> !stopping.isAlive());
        }
    }

    void signal(String node, String name) {
        running.get(node).signal(name);
    }

    long pid(String node) {
        return running.get(node).pid();
    }

    Client<Table> connect() {
        return Clients.to(files.addresses()).deadline(TIMEOUT).connect(Bank.machine(database));
    }

    ReplicaStatus status(String node) throws IOException {
        return files.admin(node).status().status();
    }

    void awaitServing() throws IOException {
        for (String node : files.nodes()) {
            await(node + " serves", () -> status(node).canServe());
        }
    }

    /** Waits for a condition, which may fail to reach a node. Fails at once if a process ends by itself. */
    void await(String what, Callable<Boolean> condition) throws IOException {
        try {
            Awaitility.await(what)
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(50))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .atMost(TIMEOUT)
                    .until(() -> !allRun() || condition.call());
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("not in time: " + what + outputs(), e);
        }
        if (!allRun()) {
            throw new AssertionError("a process has ended before " + what + outputs());
        }
    }

    private boolean allRun() {
        return running.values().stream().allMatch(Child::isAlive);
    }

    /** Compares the states as {@code admin check} does. Then kills all nodes. */
    void compareAndKill() throws IOException {
        awaitServing();
        StateCheck check = files.admin(files.nodes().get(0)).check();
        assertThat(check.isComplete() && check.isEqual()).as("%s", check).isTrue();
        assertThat(check.digests()).hasSameSizeAs(files.nodes());
        kill(files.nodes());
    }

    /** Compares the states, kills all nodes, and reads each database by itself. */
    void assertAllDatabasesHave(List<Long> balances) throws IOException {
        compareAndKill();
        for (String node : files.nodes()) {
            try (TableStore store = new TableStore(database, files.state(node))) {
                assertThat(new Bank.Balances().ask(store.readOnlyState()))
                        .as("the database of %s", node)
                        .isEqualTo(balances);
            }
        }
    }

    /** Returns the health of each node, and the end of its log. */
    String outputs() throws IOException {
        StringBuilder text = new StringBuilder();
        for (String node : files.nodes()) {
            List<String> lines = Files.readAllLines(output(node), ISO_8859_1);
            text.append("\n--- ").append(node).append(": ").append(health(node)).append('\n');
            text.append(String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())));
        }
        return text.toString();
    }

    private String health(String node) {
        try {
            return status(node).health().toString();
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    Path output(String node) {
        return files.directory().resolve(node + ".txt");
    }

    @Override
    public void close() {
        kill(List.copyOf(running.keySet()));
    }
}
