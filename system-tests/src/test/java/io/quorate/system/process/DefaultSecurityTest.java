package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.cli.Main;
import io.quorate.coordination.Coordination;
import io.quorate.spi.tls.Secret;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs nodes and commands without the tests' own secret. Each user is played by a home directory. */
@Tag("process")
final class DefaultSecurityTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String NO_HOME = "?";

    @TempDir
    private Path directory;

    private final int port = FreePorts.next();
    private final String address = "127.0.0.1:" + port;

    /** Starts a node as an application does, without the check of {@code serve}. */
    static final class Embedded {
        private Embedded() {}

        public static void main(String[] args) {
            Coordination.start(Path.of("n1.conf")).close();
        }
    }

    private Child.Command as(String user, String... words) {
        return as(user, Main.class).add(words);
    }

    private Child.Command as(String user, Class<?> program) {
        String home = user.equals(NO_HOME) ? NO_HOME : directory.resolve(user).toString();
        Child.Command command =
                Child.java(program, "-Duser.home=" + home).in(directory).within(TIMEOUT);
        command.builder().environment().keySet().removeAll(List.of("QUORATE_SECRET", "QUORATE_TLS"));
        return command;
    }

    private void configure(String more) throws IOException {
        Files.writeString(
                directory.resolve("n1.conf"),
                "quorate { cluster = shop, protocol = raft, node = n1, members.n1 = \"" + address + "\"\n"
                        + "storage-file.directory = data, clients.allow.anonymous = [coordination], " + more + " }");
    }

    private Child serve(Child.Command command) throws IOException {
        Child node = command.add("serve", "n1.conf").start(directory.resolve("n1.log"));
        await().atMost(TIMEOUT).until(() -> !node.isAlive() || node.output().contains("has started"));
        assertThat(node.isAlive()).as(node.output()).isTrue();
        return node;
    }

    private Child.Command backup(String user) {
        return as(user, "admin", "--config", "n1.conf", "--connect", address, "backup", "backup");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "grpc"})
    void onLoopbackOnlyTheUserOfTheNodeGetsIn(String transport) throws IOException {
        configure("transport = " + transport);
        Secret.create(directory.resolve("bob/.quorate"));
        try (Child node = serve(as("anna"))) {
            assertThat(backup("bob").run().output())
                    .contains("uses another secret", "run the command as the node's user");
            assertThat(backup("carl").run().output()).contains("TLS");
            assertThat(directory.resolve("backup")).doesNotExist();
            assertThat(directory.resolve("carl")).doesNotExist();

            assertThat(backup("anna").run().exitCode()).isZero();
            assertThat(as("anna", "locks", "--config", "n1.conf", "--connect", address)
                            .run()
                            .exitCode())
                    .isZero();
            assertThat(node.output())
                    .doesNotContain(Files.readString(directory.resolve("anna/.quorate/secret"))
                            .strip());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "grpc"})
    void beyondLoopbackANodeWithoutCredentialsDoesNotStart(String transport) throws IOException {
        configure("transport = " + transport + ", transport-" + transport + ".bind = \"0.0.0.0:" + port + "\"");
        for (Child.Command command :
                List.of(as("anna", "serve", "n1.conf"), as("anna", "config", "check", "n1.conf"))) {
            Child.Result refusal = command.run();
            assertThat(refusal.output()).contains("n1 has no secret and no certificate", "quorate secret DIR");
            assertThat(refusal.exitCode()).isEqualTo(2);
        }
        assertThat(as("anna", Embedded.class).run().output()).contains("n1 has no secret and no certificate");
        assertThat(directory.resolve("anna")).doesNotExist();
    }

    @Test
    void aMalformedSecretIsAUsageErrorAndIsNotQuoted() throws IOException {
        Child.Result result = as("anna", "admin", "--connect", address, "status")
                .with(Map.of("QUORATE_SECRET", "hunter2"))
                .run();
        assertThat(result.output())
                .contains("QUORATE_SECRET is not a secret")
                .doesNotContain("hunter2", "no node answers");
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @Test
    void aUserWithoutAHomeFollowsTheAdvice() throws IOException {
        configure("transport = tcp");
        assertThat(as(NO_HOME, "serve", "n1.conf").run().output())
                .contains("Set QUORATE_SECRET to the output of \"quorate secret\"");

        Map<String, String> secret =
                Map.of("QUORATE_SECRET", as(NO_HOME, "secret").run().output());
        try (Child node = serve(as(NO_HOME).with(secret))) {
            assertThat(backup(NO_HOME).with(secret).run().exitCode())
                    .as(node.output())
                    .isZero();
        }
    }
}
