package io.quorate.examples;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.Arrays;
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

    private Path file(String node) throws IOException {
        return Files.writeString(
                directory.resolve(node + ".conf"),
                "quorate { cluster = other, protocol = raft, storage = mvstore, transport = unix, node = " + node
                        + ", members { n1 = \"" + first + "\", n2 = \"" + second + "\" }"
                        + ", storage-mvstore.directory = \"" + directory.resolve(node) + "\""
                        + ", transport-unix.directory = \"" + directory + "\" }");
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

    @Test
    void theCommandsUseTheTransportAndTheStorageOfTheNode() throws IOException {
        try (Replica<CounterExample> n1 = Quorate.start(file("n1"), CounterExample.MACHINE)) {
            try (Replica<CounterExample> n2 = Quorate.start(file("n2"), CounterExample.MACHINE)) {
                n2.propose(new Add(1)).join().orThrow();
            }
            assertThat(quorate(1, "recover", "--config", file("n2"), "--yes")).contains("n1 still answers at " + first);
            assertThat(quorate(4, "admin", "--connect", first, "members")).contains("--config");
            assertThat(quorate(0, "admin", "--connect", first, "--config", file("n2"), "members"))
                    .contains("n1", second);
        }
        assertThat(quorate(2, "log", "verify", directory.resolve("n2")))
                .contains("no storage module on the class path recognizes")
                .doesNotContain("damaged", "move");
        assertThat(quorate(0, "recover", "--config", file("n2"), "--yes")).contains("n2 is the only member");
    }
}
