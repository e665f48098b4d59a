package io.quorate.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConfigurationException;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

class KvNodeTest {
    @TempDir
    private Path directory;

    private Path file(int port, int redis) throws IOException {
        return Files.writeString(
                directory.resolve("n1.conf"), String.format(Locale.ROOT, """
                quorate {
                  cluster = one, node = n1, protocol = raft
                  members { n1 = "127.0.0.1:%d" }
                  storage-file.directory = "%s"
                }
                kv.redis = "127.0.0.1:%d"
                """, port, directory.resolve("log"), redis));
    }

    private void assertRefused(int redis, String reason) throws IOException {
        Path file = file(1, redis);
        assertThatThrownBy(() -> KvNode.start(file, System.out, KvStore.MACHINE))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("kv.redis: ")
                .hasMessageContaining(reason)
                .hasMessageEndingWith("n1.conf: 6");
        assertThat(directory.resolve("log")).as("the replica must not start").doesNotExist();
    }

    @Test
    void aPortInUseIsNamedBeforeTheReplicaStarts() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = other.getLocalPort();
            assertRefused(port, "cannot listen at 127.0.0.1:" + port);
        }
    }

    @Test
    void servesItsMetricsAndItsHealth() throws IOException {
        Path file = file(FreePorts.next(), FreePorts.next());
        int port = FreePorts.next();
        Files.writeString(file, "kv.monitoring = \"127.0.0.1:" + port + "\"", StandardOpenOption.APPEND);
        try (KvNode node = KvNode.start(file, System.out, KvStore.MACHINE)) {
            node.replica().read(store -> 1).join().orThrow();
            try (InputStream page =
                    URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
                assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("quorate_is_leader 1.0");
            }
        }
    }

    private Path fileWith(String settings) throws IOException {
        return Files.writeString(file(FreePorts.next(), FreePorts.next()), settings, StandardOpenOption.APPEND);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.0.0.0   |                         | is missing, so every program that reaches kv.redis
            0.0.0.0   | kv.password = null      | is missing
            127.0.0.1 | kv.password = ""        | must be a text of 1 to 1024 bytes
            0.0.0.0   | kv.password = [hunter2] | must be a text
            0.0.0.0   | kv.password = LONG      | must be a text
            """)
    void anUnusablePasswordIsRefusedWithoutItsValue(String host, String line, String reason) throws IOException {
        Path file = fileWith("kv.redis = \"" + host + ":" + FreePorts.next() + "\"\n"
                + (line == null ? "" : line.replace("LONG", "hunter2".repeat(200))));

        assertThatThrownBy(() -> KvNode.start(file, System.out, KvStore.MACHINE).close())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("kv.password: " + reason)
                .hasMessageNotContaining("hunter2");
        assertThat(directory.resolve("log")).as("the replica must not start").doesNotExist();
    }

    @Test
    void aNodeWithAPasswordServesTheNetwork() throws IOException {
        int port = FreePorts.next();
        Path file = fileWith("kv { redis = \"0.0.0.0:" + port + "\", password = 007 }");
        try (KvNode node = KvNode.start(file, System.out, KvStore.MACHINE);
                Jedis client = new Jedis("127.0.0.1", port)) {
            node.replica().read(store -> 1).join().orThrow();

            assertThatThrownBy(() -> client.set("k", "v")).hasMessageStartingWith("NOAUTH");
            client.auth("007");
            assertThat(client.get("k")).isNull();
        }
    }

    @Test
    void theRangeOfPortsIsNamed() throws IOException {
        assertRefused(174_019, "with a port of 1 to 65535");
    }
}
