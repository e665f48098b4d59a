package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.cli.Main;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.SharedCounter;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.platform.Linux;
import io.quorate.transport.grpc.GrpcDialer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real processes with mutual TLS live through the same events on each published transport. */
@Tag("process")
@Tag("search")
final class TransportsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, Child> nodes = new TreeMap<>();
    private String transport;

    @AfterEach
    void endProcesses() {
        nodes.values().forEach(Child::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "grpc"})
    void aClusterKeepsItsDataAndItsRules(String name) throws Exception {
        transport = name;
        Linux.assume("the program touch");
        makeCertificates();
        Stream.of("n1", "n2", "n3", "n4").forEach(node -> addresses.put(node, FreePorts.address()));
        for (String node : List.of("n1", "n2", "n3")) {
            start(node);
        }
        try (Client<?> client = client("till");
                Coordination till = Coordination.of(client)) {
            SharedCounter sold = till.counter("sold");
            for (int i = 1; i <= 50; i++) {
                assertThat(sold.add(1).join().orThrow()).isEqualTo(i);
            }
            assertThat(sold.get().join()).as("a query without its right").isInstanceOf(Outcome.Dropped.class);

            await().atMost(TIMEOUT).until(() -> run("admin", "anna", "transfer", "n1") == 0);
            nodes.get("n1").kill();
            assertThat(sold.add(1).join().orThrow()).isEqualTo(51);

            start("n4");
            await().atMost(TIMEOUT).until(() -> run("admin", "anna", "add-learner", "n4") == 0);
            assertThat(nodes.get("n4").output()).contains("fetches the snapshot");
            assertThat(run("admin", "anna", "reconfigure", "--voters=n2,n3,n4", "--protocol=omnipaxos"))
                    .isZero();
            assertThat(sold.add(1).join().orThrow()).isEqualTo(52);
        }
        assertThat(run("lock", "worker", "stock", "--", "touch", file("locked")))
                .isZero();
        assertThat(directory.resolve("locked")).exists();
        assertThat(run("locks", "worker")).isZero();

        assertThat(run("admin", "worker", "backup", file("backup"))).isNotZero();
        assertThat(directory.resolve("backup")).doesNotExist();
        assertThat(run("admin", "anna", "backup", file("backup"))).isZero();
        assertThat(directory.resolve("backup")).isNotEmptyFile();
        assertThat(run("admin", "anna", "check")).isZero();
    }

    /** Follows "Change the transport" in docs/grpc.md, there and back. */
    @Test
    void aStoppedClusterContinuesOnAnotherTransport() throws IOException {
        makeCertificates();
        List<String> members = List.of("n1", "n2", "n3");
        members.forEach(node -> addresses.put(node, FreePorts.address()));
        long expected = 0;
        for (String name : List.of("tcp", "grpc", "tcp")) {
            transport = name;
            for (String node : members) {
                start(node);
            }
            try (Client<?> client = client("till");
                    Coordination till = Coordination.of(client)) {
                assertThat(till.counter("sold").add(1).join().orThrow()).isEqualTo(++expected);
            }
            await().atMost(TIMEOUT).until(() -> run("admin", "anna", "check") == 0);
            nodes.values().forEach(Child::terminate);
            await().atMost(TIMEOUT).until(() -> nodes.values().stream().noneMatch(Child::isAlive));
        }
    }

    private void makeCertificates() {
        assertThat(quorate(
                        "certs",
                        file("certs"),
                        "n1",
                        "n2",
                        "n3",
                        "n4",
                        "--cluster=shop",
                        "--admin=anna",
                        "--client=worker,till"))
                .isZero();
    }

    private void start(String node) throws IOException {
        String text = String.format(
                Locale.ROOT,
                """
                quorate {
                  cluster = shop, protocol = raft, node = %1$s, transport = %2$s, address = "%3$s"
                  members { n1 = "%4$s", n2 = "%5$s", n3 = "%6$s" }
                  storage-file.directory = %1$s
                  transport-%2$s.tls.directory = certs/%1$s
                  snapshots { entries = 10, step = 1, margin-entries = 0, margin-bytes = 0 }
                  clients.allow { worker = [coordination], till = [Add] }
                }
                """,
                node,
                transport,
                addresses.get(node),
                addresses.get("n1"),
                addresses.get("n2"),
                addresses.get("n3"));
        Files.writeString(directory.resolve(node + ".conf"), text);
        Files.deleteIfExists(directory.resolve(node + ".log"));
        Child child = Child.java(Main.class, "-Dquorate.log=INFO")
                .add("serve", node + ".conf")
                .in(directory)
                .start(directory.resolve(node + ".log"));
        nodes.put(node, child);
        await().atMost(TIMEOUT).until(() -> !child.isAlive() || child.output().contains("has started"));
        assertThat(child.isAlive()).as(child.output()).isTrue();
    }

    private Client<?> client(String name) {
        Clients clients = Clients.to(addresses.get("n2"))
                .tls(Path.of(file("certs"), name))
                .deadline(TIMEOUT);
        return (transport.equals("grpc") ? clients.dialer(new GrpcDialer()) : clients).connect(Coordination.MACHINE);
    }

    /** Runs a command against n2 with the certificate of a user, and returns its exit code. */
    private int run(String command, String user, String... more) {
        Stream<String> connection = Stream.of(
                command, "--connect", addresses.get("n2"), "--config", file("n2.conf"), "--tls", file("certs/" + user));
        return quorate(Stream.concat(connection, Stream.of(more)).toArray(String[]::new));
    }

    private static int quorate(String... words) {
        return Main.execute(Quorate.builder(), words);
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }
}
