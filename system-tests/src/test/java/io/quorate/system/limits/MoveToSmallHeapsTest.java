package io.quorate.system.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.cli.Main;
import io.quorate.client.Clients;
import io.quorate.internal.admin.AdminClient;
import io.quorate.system.limits.TenantNode.Count;
import io.quorate.system.limits.TenantNode.Import;
import io.quorate.system.limits.TenantNode.Layout;
import io.quorate.system.limits.TenantNode.Tenants;
import io.quorate.system.sim.Level;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.transport.tcp.TcpDialer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An operator moves a serving cluster to three processes whose heap is too small for the state. */
@Tag("process")
class MoveToSmallHeapsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final List<String> NEW = List.of("n4", "n5", "n6");
    private static final String SMALL_HEAP = "-Xmx48m";
    private static final String LARGE_HEAP = "-Xmx256m";
    private static final int MEGABYTES = 56;

    private static final String SETTINGS = """
            quorate {
              cluster = tenants, protocol = %s, node = %s, address = "%s", members { %s }
              storage-file.directory = "%s"
              clients.allow.anonymous = [tenants]
              snapshots { margin-entries = 0, margin-bytes = 0, transfer-rate = 1GiB }
            }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, Child> running = new TreeMap<>();
    private String protocol;
    private List<String> old;
    private Client<Tenants> client;
    private int documents;

    static List<String> protocols() {
        return Level.protocols("raft");
    }

    @AfterEach
    void stop() {
        if (client != null) {
            client.close();
        }
        running.values().forEach(Child::close);
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void nodesThatStayUpGetNoVoteUntilTheirHeapIsRaised(String protocol) throws IOException {
        startCluster(protocol, "n1");
        startNewNodes(SMALL_HEAP);

        assertMoveIsRefused();
        // The full heap degrades or halts a replica, depending on the thread that meets it first.
        assertThat(running.get("n4").isAlive()).isTrue();

        assertMoveSucceedsWithLargeHeaps();
    }

    @ParameterizedTest
    @MethodSource("protocols")
    @Tag("search")
    void nodesThatExitGetNoVoteUntilTheirHeapIsRaised(String protocol) throws IOException {
        startCluster(protocol, "n1", "n2", "n3");
        startNewNodes(SMALL_HEAP, "-XX:+ExitOnOutOfMemoryError");

        assertMoveIsRefused();
        await(() -> !running.get("n4").isAlive());
        assertThat(running.get("n4").output()).contains("OutOfMemoryError");

        assertMoveSucceedsWithLargeHeaps();
    }

    private void startCluster(String protocol, String... voters) throws IOException {
        this.protocol = protocol;
        old = List.of(voters);
        old.forEach(node -> addresses.put(node, FreePorts.address()));
        NEW.forEach(node -> addresses.put(node, FreePorts.address()));
        for (String node : old) {
            start(node, LARGE_HEAP);
        }
        await(() -> status("n1").canServe());
        client = Clients.to(addresses.get("n1")).connect(TenantNode.TENANTS);
        for (int i = 0; i < MEGABYTES; i++) {
            write(1_000, 1_000);
        }
        for (String node : old) {
            await(() -> status(node).canServe());
            admin(node).snapshot();
        }
    }

    private void startNewNodes(String... options) throws IOException {
        for (String node : NEW) {
            start(node, options);
        }
        await(() -> status("n1").waiting().size() == NEW.size());
    }

    private void assertMoveIsRefused() throws IOException {
        Child.Result move = moveWhileWriting();

        assertThat(move.exitCode()).as(move.output()).isEqualTo(1);
        assertThat(move.output()).containsPattern("quorate: refused: .*n[456]");
        assertThat(status("n1").configuration().orElseThrow().voterIds())
                .map(NodeId::text)
                .isEqualTo(old);
    }

    private void assertMoveSucceedsWithLargeHeaps() throws IOException {
        for (String node : NEW) {
            running.remove(node).close();
            start(node, LARGE_HEAP);
        }
        for (String node : NEW) {
            await(() -> status(node).canServe());
        }

        Child.Result move = moveWhileWriting();

        assertThat(move.exitCode()).as(move.output()).isZero();
        assertThat(move.output()).contains("voters [n4, n5, n6], learners []");
        old.forEach(node -> running.remove(node).close());
        write(1, 1);
        assertThat(client.query(new Count()).join().orThrow()).isEqualTo(documents);
    }

    /** Runs the operator's command. Fails if one of the client's writes fails meanwhile. */
    private Child.Result moveWhileWriting() throws IOException {
        try (Child command = Child.java(Main.class)
                .add("admin", "--connect", addresses.get("n1"), "reconfigure")
                .add("--add", String.join(",", NEW), "--remove", String.join(",", old))
                .start(Files.createTempFile(directory, "admin", ".log"))) {
            CompletableFuture<Process> exit = command.process().onExit();
            Awaitility.await().atMost(TIMEOUT).pollInSameThread().until(() -> {
                write(1, 1);
                return exit.isDone();
            });
            write(1, 1);
            return new Child.Result(exit.join().exitValue(), command.output());
        }
    }

    private void write(int count, int bytes) {
        client.propose(new Import(count, bytes, false)).join().orThrow();
        documents += count;
    }

    private void start(String node, String... options) throws IOException {
        String members = old.stream()
                .map(voter -> voter + " = \"" + addresses.get(voter) + "\"")
                .collect(Collectors.joining(", "));
        Path settings = Files.writeString(
                directory.resolve(node + ".conf"),
                String.format(
                        Locale.ROOT, SETTINGS, protocol, node, addresses.get(node), members, directory.resolve(node)));
        running.put(
                node,
                Child.java(TenantNode.class, options)
                        .add(settings.toString(), Layout.DOCUMENTS.name())
                        .start(Files.createTempFile(directory, node + "-", ".log")));
    }

    private AdminClient admin(String node) {
        return new AdminClient(new TcpDialer(), addresses.get(node), TIMEOUT);
    }

    private ReplicaStatus status(String node) throws IOException {
        return admin(node).status().status();
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(condition);
    }
}
