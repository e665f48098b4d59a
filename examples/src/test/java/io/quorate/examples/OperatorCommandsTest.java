package io.quorate.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.cli.Main;
import io.quorate.examples.counter.CounterExample;
import io.quorate.examples.counter.CounterExample.Add;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for operators judge a node by its own plugins, although the class path has others. */
@Tag("slow")
final class OperatorCommandsTest {
    private final String first = FreePorts.address();
    private final String second = FreePorts.address();

    @TempDir
    Path directory;

    private Path file(String cluster, String node, String members) throws IOException {
        return Files.writeString(
                directory.resolve(cluster + "-" + node + ".conf"),
                "quorate { protocol = raft, storage = mvstore, transport = unix, cluster = " + cluster + ", node = "
                        + node
                        + ", members { n1 = \"" + first + "\"" + members + " }"
                        + ", storage-mvstore.directory = \"" + directory.resolve(cluster + "-" + node) + "\""
                        + ", transport-unix.directory = \"" + directory + "\" }");
    }

    private Path file(String node) throws IOException {
        return file("old", node, ", n2 = \"" + second + "\"");
    }

    private static String quorate(int exitCode, Object... arguments) {
        StringWriter text = new StringWriter();
        int actual = Main.commandLine()
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(Arrays.stream(arguments).map(Object::toString).toArray(String[]::new));
        assertThat(actual).as("%s", text).isEqualTo(exitCode);
        return text.toString();
    }

    private String admin(Object... arguments) throws IOException {
        List<Object> connection = List.of("admin", "--connect", first, "--config", file("n2"), "--timeout=60");
        return quorate(
                0, Stream.concat(connection.stream(), Stream.of(arguments)).toArray());
    }

    @Test
    void theCommandsUseTheTransportAndTheStorageOfTheNode() throws IOException {
        Path backup = directory.resolve("backup");
        assertThat(quorate(0, "config", "check", file("n1"))).contains("good");
        try (Replica<CounterExample> n1 = Quorate.start(file("n1"), CounterExample.MACHINE)) {
            try (Replica<CounterExample> n2 = Quorate.start(file("n2"), CounterExample.MACHINE)) {
                n2.propose(new Add(40)).join().orThrow();
                n1.propose(new Add(2)).join().orThrow();
                await().atMost(Duration.ofMinutes(1)).until(() -> n1.status().canServe());
                assertThat(admin("status")).contains("n1", second);
                assertThat(admin("backup", backup)).contains("done");
                assertThat(admin("reconfigure", "--voters=n1", "--retain")).contains("learners [n2]");
                assertThat(quorate(2, "log", "verify", "--config", file("n1"))).contains("n1 runs at " + first);
            }
            assertThat(quorate(1, "recover", "--config", file("n2"), "--yes")).contains("n1 still answers at " + first);
            assertThat(quorate(4, "admin", "--connect", first, "members")).contains("--config");
        }
        readTheLog();
        assertThat(quorate(0, "recover", "--config", file("n2"), "--yes")).contains("n2 is the only member");
        assertThat(sum(file("n2"))).isEqualTo(42);

        Path restored = file("new", "n1", "");
        quorate(0, "restore", backup, "--config", restored);
        assertThat(sum(restored)).isEqualTo(42);
        findADamagedSnapshot(restored);
    }

    private void readTheLog() throws IOException {
        assertThat(quorate(2, "log", "verify", directory.resolve("old-n1")))
                .contains("no storage module on the class path recognizes", "--config")
                .doesNotContain("damaged", "move");
        assertThat(quorate(0, "log", "verify", "--config", file("n1")))
                .contains("good: the storage of node n1 of cluster old", "checked: ", "unfinished write");
        assertThat(quorate(0, "log", "inspect", "--config", file("n1")))
                .contains("incarnation", "ends at index", "snapshot   index", "problem    none");
        assertThat(quorate(0, "log", "entries", "--config", file("n2"), "--count=2"))
                .hasLineCount(2)
                .isEqualTo(quorate(0, "log", "entries", "--config", file("n1"), "--count=2"));
    }

    private void findADamagedSnapshot(Path file) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("new-n1"))) {
            for (Path found : files.toList()) {
                if (found.getFileName().toString().startsWith("snapshot-")) {
                    Files.writeString(found, "damage");
                }
            }
        }
        assertThat(quorate(1, "log", "verify", "--config", file)).contains("damaged: ", "no valid snapshot");
    }

    private static long sum(Path file) {
        try (Replica<CounterExample> alone = Quorate.start(file, CounterExample.MACHINE)) {
            // A command that is open while the replica loads a snapshot can end as unknown.
            alone.read(counter -> true).join().orThrow();
            return alone.propose(new Add(0)).join().orThrow();
        }
    }

    @Test
    void theCommandLogNamesAStorageThatIsMissingEmptyOrForeign() throws IOException {
        Path missing = directory.resolve("old-n1");
        assertThat(quorate(2, "log", "verify", "--config", file("n1"))).contains("is not a directory");
        assertThat(missing).doesNotExist();

        Files.createDirectory(missing);
        assertThat(quorate(2, "log", "verify", "--config", file("n1"))).contains("is empty");
        Files.delete(missing.resolve("log.mv"));

        try (var ofFiles = Quorate.start("n1", Map.of("n1", first), missing, CounterExample.MACHINE)) {
            ofFiles.propose(new Add(1)).join().orThrow();
        }
        assertThat(quorate(2, "log", "verify", "--config", file("n1"))).contains("may belong to another storage");
        assertThat(missing.resolve("log.mv")).doesNotExist();
    }
}
