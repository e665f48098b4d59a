package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigUtil;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the files that {@code serve} refuses. {@link ArchiveTest} runs a server. */
@Timeout(60)
class ServeCommandTest {
    @TempDir
    private Path directory;

    /** Writes the example file with other addresses, and with its data in a directory. */
    static Path example(Path directory, String address, String monitoring) throws IOException {
        String text = Files.readString(Path.of("../../examples/conf/coordination.conf"))
                .replace("127.0.0.1:7441", address)
                .replace("127.0.0.1:9441", monitoring)
                .replace(
                        "./data/locks-n1",
                        ConfigUtil.quoteString(directory.resolve("data").toString()));
        return Files.writeString(directory.resolve("serve.conf"), text);
    }

    private String refusal(String more) throws IOException {
        Path file = example(directory, FreePorts.address(), FreePorts.address());
        Files.writeString(file, Files.readString(file) + more);
        StringWriter err = new StringWriter();
        assertThat(Main.commandLine().setErr(new PrintWriter(err)).execute("serve", file.toString()))
                .as("%s", err)
                .isEqualTo(ExitCode.UNUSABLE);
        assertThat(directory.resolve("data")).doesNotExist();
        return err.toString();
    }

    @Test
    void allProblemsAreNamedBeforeTheNodeStarts() throws IOException {
        assertThat(refusal("serve.monitoring = 9441, serve.monitor = on, quorate.nod = n1"))
                .contains("serve.monitoring: must be host:port", "serve.monitor: unknown setting", "quorate.nod");
        assertThat(refusal("serve = on")).contains("must be host:port");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(refusal("serve.monitoring = \"127.0.0.1:" + taken.getLocalPort() + "\""))
                    .contains("cannot listen at");
        }
    }
}
