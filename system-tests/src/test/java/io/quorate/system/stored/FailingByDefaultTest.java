package io.quorate.system.stored;

import static io.quorate.system.stored.BankFiles.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.Session;
import io.quorate.benchmarks.stored.Database;
import io.quorate.client.Clients;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.system.sim.Level;
import io.quorate.system.stored.OrdersNode.Later;
import io.quorate.system.stored.OrdersNode.Order;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three processes with the default settings meet a bug under load, and get its correction node by node. */
@Tag("process")
@Timeout(600)
class FailingByDefaultTest {
    /** The number of new orders that show that the cluster serves. */
    private static final int PROOF = 100;

    /** The ids of these orders meet the bug, and the load never reaches them. */
    private static final long OF_COMMAND = 1_000_000_010;

    private static final long OF_SESSION = OF_COMMAND + 20;
    private static final long OF_TIMER = OF_SESSION + 20;
    private static final long AFTER_CORRECTION = OF_TIMER + 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Set<String> corrected = new HashSet<>();
    private final Map<String, String> monitoring = new HashMap<>();
    private BankFiles files;
    private BankProcesses cluster;
    private Buyers buyers;

    static List<String> protocols() {
        return Level.protocols("raft");
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void otherCallersLoseNothingAndTheCorrectionRestoresTheFullSpeed(String protocol) throws Exception {
        files = new BankFiles(directory.resolve("orders"), protocol, 3, "clients.allow.anonymous = [Order, Later]");
        try (BankProcesses processes = new BankProcesses(Database.SQLITE, files, this::program)) {
            cluster = processes;
            cluster.start();
            cluster.awaitServing();
            try (Buyers load = new Buyers(files, false);
                    Client<Sql> client =
                            Clients.to(files.addresses()).deadline(TIMEOUT).connect(OrdersNode.MACHINE)) {
                buyers = load;
                awaitOrders();
                awaitOnAllNodes(Metric.VERDICTS_NEEDED, 0);
                meetTheBug(client);
                rollOutTheCorrection(client);
                client.propose(new Order(AFTER_CORRECTION)).join().orThrow();
                buyers.stop();
                cluster.await("all orders are answered", buyers::hasAllAnswers);
            }
            cluster.compareAndKill();
        }
        assertThat(buyers.lost()).as("%s", buyers).isZero();
        for (String node : files.nodes()) {
            try (SqliteStore store = SqliteStore.open(files.state(node))) {
                Sql db = store.readOnlyState();
                buyers.assertFits(node, db.list(Long.class, "select id from orders where id < ?", OF_COMMAND));
                assertThat(db.list(Long.class, "select id from orders where id >= ? or times > 1", OF_COMMAND))
                        .containsExactly(OF_TIMER, AFTER_CORRECTION);
            }
        }
    }

    private void meetTheBug(Client<Sql> client) throws IOException {
        assertFails(client.propose(new Order(OF_COMMAND)));
        try (Session<Sql> session = client.session().join()) {
            assertFails(session.propose(new Order(OF_SESSION)));
        }
        client.propose(new Later(OF_TIMER)).join().orThrow();
        awaitOnAllNodes(Metric.COMMANDS_THROWN, 3);
        awaitOnAllNodes(Metric.VERDICTS_NEEDED, 1);
        awaitOrders();
    }

    private void rollOutTheCorrection(Client<Sql> client) throws IOException {
        for (String node : files.nodes()) {
            assertNoNodeIsDegraded();
            cluster.stop(node);
            corrected.add(node);
            cluster.start();
            cluster.awaitServing();
            awaitOrders();
            if (corrected.size() == 1) {
                assertFails(client.propose(new Order(OF_COMMAND)));
                awaitOnAllNodes(Metric.VERDICTS_NEEDED, 1);
            }
        }
        // A leader that has seen the last failure would first let a quiet minute pass.
        cluster.await("n3 leads", () -> {
            files.admin("n3").change(new ChangeRequest.TransferLeadership(NodeId.of("n3")), step -> {});
            return cluster.status("n3").leader().filter(NodeId.of("n3")::equals).isPresent();
        });
        awaitOnAllNodes(Metric.VERDICTS_NEEDED, 0); // The failed timer has run again before this.
        awaitOrders();
        assertNoNodeIsDegraded();
    }

    private List<String> program(String node) {
        String address = FreePorts.address();
        monitoring.put(node, address);
        return List.of(
                OrdersNode.class.getName(),
                files.file(node).toString(),
                String.valueOf(corrected.contains(node)),
                "false",
                address.substring(address.indexOf(':') + 1));
    }

    private static void assertFails(CompletableFuture<?> answer) {
        assertThatThrownBy(answer::join)
                .hasCauseInstanceOf(CommandFailedException.class)
                .hasMessageContaining("cannot handle order");
    }

    /** A node stays degraded until it restarts. */
    private void assertNoNodeIsDegraded() throws IOException {
        for (String node : files.nodes()) {
            Health health = cluster.status(node).health();
            assertThat(health.state()).as("%s: %s", node, health).isNotEqualTo(Health.State.DEGRADED);
        }
    }

    private void awaitOrders() throws IOException {
        long before = buyers.sent();
        cluster.await("more orders", () -> buyers.acknowledgedAfter(before).size() >= PROOF);
    }

    private void awaitOnAllNodes(Metric metric, int value) throws IOException {
        for (String node : files.nodes()) {
            cluster.await(metric + " is " + value + " on " + node, () -> value(node, metric) == value);
        }
    }

    private double value(String node, Metric metric) throws IOException {
        try (InputStream in = URI.create("http://" + monitoring.get(node) + "/metrics")
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(metric.fullName()))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
