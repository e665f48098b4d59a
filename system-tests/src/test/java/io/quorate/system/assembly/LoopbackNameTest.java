package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.QuorateBuilder;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.cli.Main;
import io.quorate.coordination.Coordination;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import io.quorate.testkit.ForwardingTransport;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.transport.grpc.GrpcService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a node with Debian's {@code /etc/hosts}, which maps the machine's own name to a loopback address. */
@Tag("process")
class LoopbackNameTest {
    private static final String HOSTS = """
            127.0.0.1 localhost db1 same-machine
            198.51.100.2 db2
            """;
    private static final String CAUSE = "db1 resolves to the loopback address 127.0.0.1";

    @TempDir
    private Path directory;

    /** Checks each file, starts its node, and prints its health. The nodes dial nobody. */
    static final class Program {
        private Program() {}

        public static void main(String[] files) {
            for (String file : files) {
                System.out.println("=== " + file);
                Config config = ConfigFactory.parseFile(Path.of(file).toFile());
                QuorateBuilder builder = Quorate.builder().decorate(Transport.class, Mute::new);
                if (config.hasPath("own-server")) {
                    builder = builder.provide(GrpcService.class, new GrpcService());
                }
                Main.execute(builder, "config", "check", file);
                try (Replica<?> replica = builder.start(config, Coordination.MACHINE)) {
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> !replica.status().health().detail().equals("is starting"));
                    System.out.println("health: " + replica.status().health().detail());
                }
            }
        }
    }

    private static final class Mute extends ForwardingTransport {
        Mute(Transport transport) {
            super(transport);
        }

        @Override
        public void dial(Map<NodeId, String> peers) {}

        @Override
        public CompletionStage<Hello> probe(String address) {
            return new CompletableFuture<>();
        }
    }

    private String file(String name, String transport, String settings) throws IOException {
        String text = String.format(
                Locale.ROOT, """
                quorate { cluster = c, node = n1, protocol = raft, transport = %s, storage-file.directory = %s.data }
                %s
                """, transport, name, settings.replace("PORT", Integer.toString(FreePorts.next())));
        Files.writeString(directory.resolve(name), text);
        return name;
    }

    /** Returns the output for each file. */
    private List<String> run(String... files) throws IOException {
        Files.writeString(directory.resolve("hosts"), HOSTS);
        Child.Result result = Child.java(Program.class, "-Djdk.net.hosts.file=hosts", "-Dquorate.log=WARN")
                .add(files)
                .in(directory)
                .run();
        assertThat(result.exitCode()).as(result.output()).isZero();
        return List.of(result.output().split("=== ")).subList(1, files.length + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "grpc"})
    void theCheckTheLogAndTheHealthNameTheCauseOnlyIfPeersCannotConnect(String transport) throws IOException {
        String spread = "quorate.members { n1 = \"db1:PORT\", n2 = \"db2:PORT\" }\n";
        String bind = "transport-" + transport + ".bind";
        String chosen = transport.equals("grpc")
                ? spread + "own-server = true, quorate.transport-grpc.tls.plain = accepted"
                : spread.replace("db1", "localhost");

        List<String> outputs = run(
                file("member", transport, spread),
                file("joiner", transport, "quorate { address = \"db1:PORT\", join = [\"db2:PORT\"] }"),
                file("bound-by-name", transport, spread + "quorate." + bind + " = \"db1:PORT\""),
                file("bound", transport, spread + "quorate." + bind + " = \"127.0.0.1:PORT\""),
                file("one-machine", transport, spread.replace("db2:PORT", "same-machine:1")),
                file("unknown-peer", transport, spread.replace("db2", "db3")),
                file("chosen", transport, chosen));

        for (String output : outputs.subList(0, 3)) {
            assertThat(output.lines().filter(line -> line.contains(CAUSE)))
                    .as(output)
                    .allSatisfy(line -> assertThat(line).contains("/etc/hosts", bind))
                    .satisfiesExactly(
                            check -> assertThat(check).startsWith("warning: "),
                            log -> assertThat(log).contains("WARN"),
                            health -> assertThat(health).startsWith("health: "));
        }
        assertThat(outputs.subList(3, outputs.size()))
                .allSatisfy(output -> assertThat(output).contains("health: ").doesNotContain("/etc/hosts"));
    }
}
