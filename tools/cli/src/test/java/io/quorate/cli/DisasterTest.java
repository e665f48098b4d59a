package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StartException;
import io.quorate.internal.shape.Shape;
import io.quorate.spi.LogStorage;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.storage.file.RealDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests {@code backup}, {@code restore} and {@code recover} with real directories and connections. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class DisasterTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    @TempDir
    Path directory;

    private record Answer(int exitCode, String out, String err) {
        Config result() {
            String[] lines = out.split("\n");
            return ConfigFactory.parseString(lines[lines.length - 1]);
        }
    }

    private static Answer quorate(Object... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine line = Main.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        String[] words = new String[args.length];
        for (int i = 0; i < args.length; i++) {
            words[i] = args[i].toString();
        }
        int exitCode = line.execute(words);
        assertThat(out + "" + err).doesNotContain("\tat ", "Exception");
        return new Answer(exitCode, out.toString(), err.toString());
    }

    private static Answer ends(int exitCode, Object... args) {
        Answer answer = quorate(args);
        assertThat(answer.exitCode()).as("%s", answer).isEqualTo(exitCode);
        return answer;
    }

    private AdminNodes cluster(String name, String protocol) throws IOException {
        return new AdminNodes(Files.createDirectories(directory.resolve(name)), name, protocol);
    }

    @Test
    void aBackupBecomesANewClusterBesideTheOldOne() throws IOException {
        Path file = directory.resolve("orders.backup");
        try (AdminNodes old = cluster("orders", "omnipaxos");
                AdminNodes restored = cluster("copy", "raft")) {
            NODES.forEach(old::start);
            old.write("n1");
            old.write("n2");
            long sum = old.sum("n3");
            Answer backup = ends(ExitCode.OK, "admin", "--connect", old.address("n3"), "--json", "backup", file);
            assertThat(backup.result().getString("cluster")).isEqualTo("orders");
            old.write("n1");
            assertThat(ends(ExitCode.UNUSABLE, "admin", "--connect", old.address("n3"), "backup", file)
                            .err())
                    .contains("--force");
            assertThat(ends(ExitCode.OK, "restore", file, "--inspect").out())
                    .contains("is good: cluster orders", backup.result().getString("time"));

            assertThat(ends(ExitCode.UNUSABLE, "restore", file, "--config", old.file("n1"))
                            .err())
                    .contains("needs another name");
            ends(ExitCode.FAILED, "restore", damaged(file), "-c", restored.file("n1"));
            assertThatThrownBy(() -> restored.start("n1")).hasMessageContaining("has not ended");
            assertThat(ends(ExitCode.OK, "restore", file, "-c", restored.file("n1"), "-c", restored.file("n1"))
                            .out())
                    .contains("This command has restored [n1]");
            assertThat(ends(ExitCode.OK, "restore", file, "-c", restored.file("n1"), "-c", restored.file("n2"))
                            .out())
                    .contains("This command has restored [n1, n2]");
            ends(ExitCode.OK, "restore", file, "-c", restored.file("n2"), "-c", restored.file("n3"));

            NODES.forEach(restored::start);
            NODES.forEach(node -> assertThat(restored.sum(node)).isEqualTo(sum));
            restored.write("n2");
            assertThat(restored.sum("n1")).isEqualTo(sum + 1);
            assertThat(old.sum("n1")).isGreaterThan(sum);
            assertThat(restored.status("n1").configuration().orElseThrow().protocol())
                    .isEqualTo("raft");
            aUsedNodeIsReplacedAndNotRestoredAgain(restored, file);
        }
    }

    private Path damaged(Path backup) throws IOException {
        byte[] bytes = Files.readAllBytes(backup);
        bytes[bytes.length - 1]++;
        return Files.write(directory.resolve("damaged.backup"), bytes);
    }

    /** A second restore has the same incarnation as the first one, but lacks its votes. */
    private void aUsedNodeIsReplacedAndNotRestoredAgain(AdminNodes nodes, Path backup) throws IOException {
        long sum = nodes.sum("n3");
        nodes.stop("n3");
        assertThat(ends(ExitCode.UNUSABLE, "restore", backup, "-c", nodes.file("n3"))
                        .err())
                .contains("is not empty");
        Files.move(directory.resolve("copy/n3"), directory.resolve("lost"));
        ends(ExitCode.OK, "restore", backup, "-c", nodes.file("n3"));
        nodes.start("n3");
        Awaitility.await("n3 is refused")
                .atMost(AdminNodes.TIMEOUT)
                .until(() -> nodes.status("n3").health().detail().contains("is outdated"));
        nodes.loseDirectory("n3");
        Awaitility.await("the old n3 is silent, and the new one replaces it")
                .atMost(AdminNodes.TIMEOUT)
                .untilAsserted(() ->
                        ends(ExitCode.OK, "admin", "--connect", nodes.address("n1"), "reconfigure", "--replace", "n3"));
        assertThat(nodes.sum("n3")).isEqualTo(sum);
    }

    @Test
    void aNodeWithoutAQuorumGivesOnlyALocalBackup() throws IOException {
        Path file = directory.resolve("orders.backup");
        try (AdminNodes nodes = cluster("orders", "raft")) {
            NODES.forEach(nodes::start);
            nodes.write("n3");
            nodes.stop("n1");
            nodes.stop("n2");
            assertThat(ends(ExitCode.TRY_AGAIN, "admin", "--connect", nodes.address("n3"), "backup", file)
                            .err())
                    .contains("--local");
            assertThat(file).doesNotExist();
            ends(ExitCode.OK, "admin", "--connect", nodes.address("n3"), "backup", "--local", file);
            aRestoreKeepsTheTypesOfTheNode(nodes);
        }
    }

    /** Replaces the types of the running n3 by arbitrary bytes. No node starts with them. */
    private void aRestoreKeepsTheTypesOfTheNode(AdminNodes nodes) throws IOException {
        Path file = directory.resolve("typed.backup");
        Path stored = directory.resolve("orders/n3/.types");
        byte[] types = keptTypes("scratch");
        Files.move(directory.resolve("scratch/.types"), stored, StandardCopyOption.ATOMIC_MOVE);
        assertThat(ends(ExitCode.OK, "admin", "--connect", nodes.address("n3"), "backup", "--local", file)
                        .out())
                .doesNotContain("no description");
        AdminNodes restored = cluster("copy", "raft");
        ends(ExitCode.OK, "restore", file, "-c", restored.file("n1"));
        assertThat(types("copy/n1")).contains(types);

        Files.writeString(stored, "damaged");
        Object[] again = {"admin", "--connect", nodes.address("n3"), "backup", "--local", "--force", file};
        assertThat(ends(ExitCode.FAILED, again).err()).contains(".types is damaged", "The log is intact");
        assertThat(ends(ExitCode.FAILED, "log", "verify", stored.getParent()).out())
                .contains(".types is damaged");
        Files.delete(stored);
        assertThat(ends(ExitCode.OK, again).out()).contains("no description of the application's types");

        ends(ExitCode.FAILED, "restore", damaged(file), "-c", restored.file("n2"));
        keptTypes("copy/n2");
        ends(ExitCode.OK, "restore", file, "-c", restored.file("n2"));
        assertThat(types("copy/n2")).contains(Shape.NONE.text().getBytes(StandardCharsets.UTF_8));
    }

    private LogStorage opened(String name) throws IOException {
        LogStorage storage =
                new FileLogStorage(new RealDisk(directory.resolve(name)), 1 << 16, 0, System::nanoTime, Runnable::run);
        storage.recover();
        return storage;
    }

    private Optional<byte[]> types(String name) throws IOException {
        try (LogStorage storage = opened(name)) {
            return storage.readTypes();
        }
    }

    /** Returns the types of a directory. First stores arbitrary bytes if it has none. */
    private byte[] keptTypes(String name) throws IOException {
        try (LogStorage storage = opened(name)) {
            if (storage.readTypes().isEmpty()) {
                storage.writeTypes(new byte[] {0, -1, 7});
            }
            return storage.readTypes().orElseThrow();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aClusterGoesOnFromTheLastDirectory(String protocol) throws IOException {
        try (AdminNodes nodes = cluster("orders", protocol)) {
            NODES.forEach(nodes::start);
            nodes.write("n1");
            nodes.write("n3");
            long sum = nodes.sum("n3");
            nodes.stop("n3");
            assertThat(ends(ExitCode.FAILED, "recover", "--config", nodes.file("n3"), "--yes")
                            .err())
                    .contains("still answers at");
            nodes.stop("n1");
            nodes.stop("n2");
            nodes.start("n2");
            assertThat(ends(ExitCode.FAILED, "recover", "-c", nodes.file("n3"), "--yes")
                            .err())
                    .as("a restarted survivor waits for a quorum, and may have the newest directory")
                    .contains("n2 still answers at");
            nodes.loseDirectory("n2");

            Config plan = ends(ExitCode.OK, "recover", "--config", nodes.file("n3"), "--dry-run", "--json")
                    .result();
            assertThat(plan.getLong("last")).isGreaterThanOrEqualTo(plan.getLong("decided"));
            assertThat(ends(ExitCode.OK, "recover", "-c", nodes.file("n3"), "--yes")
                            .out())
                    .contains("n3 is the only member of cluster orders now", "reconfigure --voters n1,n2,n3\n");
            assertThat(ends(ExitCode.OK, "recover", "-c", nodes.file("n3"), "-c", nodes.file("n1"), "--yes")
                            .out())
                    .contains("nothing to recover");

            nodes.start("n3");
            assertThat(nodes.sum("n3")).isEqualTo(sum);
            ends(ExitCode.OK, "admin", "--connect", nodes.address("n3"), "backup", directory.resolve("first.backup"));
            nodes.write("n3");
            nodes.start("n1");
            Awaitility.await("the old n1 is refused")
                    .atMost(AdminNodes.TIMEOUT)
                    .until(() -> nodes.status("n1").health().state() == Health.State.HALTED);
            assertThat(nodes.status("n1").health().detail()).contains("was left behind");
            nodes.stop("n1");
            assertThatThrownBy(() -> nodes.start("n1"))
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining("was left behind");

            assertThat(ends(ExitCode.OK, "recover", "-c", nodes.file("n1"), "--dry-run")
                            .out())
                    .contains("had refused this directory");

            nodes.startEmpty("n1");
            Awaitility.await("both wait")
                    .atMost(AdminNodes.TIMEOUT)
                    .until(() -> nodes.status("n3").waiting().size() == 2);
            ends(ExitCode.OK, "admin", "--connect", nodes.address("n3"), "reconfigure", "--add", "n1,n2");
            nodes.write("n1");
            assertThat(nodes.sum("n2")).isGreaterThan(sum + 1);
        }
    }

    @Test
    void recoverRefusesCopiesWhileTheClusterServesEvenWithForce() throws IOException {
        try (AdminNodes nodes = cluster("orders", "raft")) {
            NODES.forEach(nodes::start);
            List<Object> everyCopy = new ArrayList<>(List.of("recover", "--yes"));
            for (String node : NODES) {
                nodes.write(node);
                nodes.stop(node);
                everyCopy.addAll(List.of("-c", copyOf(nodes, node)));
                nodes.start(node);
                nodes.write(node);
            }
            Path copy = directory.resolve("n3.conf");

            assertThat(ends(ExitCode.FAILED, everyCopy.toArray()).err()).contains("and serves");
            assertThat(ends(ExitCode.FAILED, "recover", "-c", copy, "--yes").err())
                    .contains("and serves", "restore --copy")
                    .doesNotContain("--force");
            assertThat(ends(ExitCode.FAILED, "recover", "-c", copy, "--yes", "--force")
                            .err())
                    .contains("and serves");

            nodes.stop("n2");
            nodes.stop("n3");
            // A refusal changes nothing. While the others close, n1 can lose its quorum and briefly regain it.
            Awaitility.await("n1 lacks a quorum")
                    .atMost(AdminNodes.TIMEOUT)
                    .untilAsserted(() -> assertThat(ends(ExitCode.OK, "recover", "-c", copy, "--yes", "--force")
                                    .out())
                            .contains("n3 is the only member of cluster orders now"));
        }
    }

    /** Copies the directory of a stopped node, and returns a configuration file for the copy. */
    private Path copyOf(AdminNodes nodes, String node) throws IOException {
        Path original = directory.resolve("orders").resolve(node);
        Path copy = directory.resolve(node);
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(original.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        String settings = Files.readString(nodes.file(node)).replace(original.toString(), copy.toString());
        return Files.writeString(directory.resolve(node + ".conf"), settings);
    }

    @Test
    void anotherClusterAtAMembersAddressDoesNotPreventAForcedRecovery() throws IOException {
        try (AdminNodes nodes = cluster("orders", "raft");
                AdminNodes other = cluster("other", "raft")) {
            NODES.forEach(nodes::start);
            nodes.write("n3");
            NODES.forEach(nodes::stop);
            other.useAddressesOf(nodes);
            NODES.forEach(other::start);
            NODES.forEach(other::write);

            ends(ExitCode.OK, "recover", "-c", nodes.file("n3"), "--yes", "--force");
        }
    }

    /** The copy is recovered while production is stopped, so the command cannot notice the mistake. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void theAdviceOfAHaltedMajorityUndoesAMistakenRecovery(String protocol) throws IOException {
        try (AdminNodes nodes = cluster("orders", protocol)) {
            NODES.forEach(nodes::start);
            nodes.write("n3");
            nodes.stop("n3");
            Path copy = copyOf(nodes, "n3");
            nodes.write("n1");
            long sum = nodes.sum("n1");
            nodes.stop("n1");
            nodes.stop("n2");
            ends(ExitCode.OK, "recover", "-c", copy, "--yes");
            nodes.start("n3", copy);
            assertThat(nodes.sum("n3")).isLessThan(sum);
            for (String node : List.of("n1", "n2")) {
                nodes.start(node);
            }
            for (String node : List.of("n1", "n2")) {
                Awaitility.await(node + " halts")
                        .atMost(AdminNodes.TIMEOUT)
                        .until(() -> nodes.status(node).health().state() == Health.State.HALTED);
                assertThat(nodes.status(node).health().detail())
                        .containsSubsequence("keep this directory", "mistake", "quorate recover", "empty");
            }

            NODES.forEach(nodes::stop);
            String[] old = NODES.stream().map(node -> "-c" + nodes.file(node)).toArray(String[]::new);
            String chosen = ends(ExitCode.OK, "recover", old[0], old[1], old[2], "--yes", "--json")
                    .result()
                    .getString("node");

            nodes.start(chosen);
            assertThat(nodes.sum(chosen)).isEqualTo(sum);
            NODES.stream().filter(node -> !node.equals(chosen)).forEach(nodes::startEmpty);
            Awaitility.await("both wait")
                    .atMost(AdminNodes.TIMEOUT)
                    .until(() -> nodes.status(chosen).waiting().size() == 2);
            ends(ExitCode.OK, "admin", "--connect", nodes.address(chosen), "reconfigure", "--voters", "n1,n2,n3");
            NODES.forEach(node -> assertThat(nodes.sum(node)).isEqualTo(sum));
        }
    }

    @Test
    void recoverChangesNothingUntilTheOperatorTypesYes() throws IOException {
        InputStream keyboard = System.in;
        try (AdminNodes nodes = cluster("orders", "raft")) {
            NODES.forEach(nodes::start);
            nodes.write("n3");
            NODES.forEach(nodes::stop);
            byte[] types = keptTypes("orders/n3");
            for (String typed : List.of("", "\n", "no\n", "y\n")) {
                Answer refused = recover(ExitCode.FAILED, nodes, typed);
                assertThat(refused.out()).contains("holds everything up to index", "Type yes to continue:");
                assertThat(refused.err()).contains("not confirmed; nothing has changed");
            }
            assertThat(recover(ExitCode.OK, nodes, "yes\n").out())
                    .contains("n3 is the only member of cluster orders now");
            assertThat(types("orders/n3")).contains(types);
        } finally {
            System.setIn(keyboard);
        }
    }

    private static Answer recover(int exitCode, AdminNodes nodes, String typed) {
        System.setIn(new ByteArrayInputStream(typed.getBytes(StandardCharsets.US_ASCII)));
        return ends(exitCode, "recover", "-c", nodes.file("n3"), "--force");
    }
}
