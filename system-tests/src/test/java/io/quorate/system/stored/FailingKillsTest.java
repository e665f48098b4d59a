package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.benchmarks.stored.Database;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.system.stored.OrdersNode.Order;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills, replaces and upgrades processes with SQLite, while a tenth of the commands throws. No operator helps. {@code
 * -Dkills=6 -Dkills.protocols=raft} gives a short run: a replacement follows every sixth kill.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@Tag("process")
@Tag("search")
class FailingKillsTest {
    private static final int KILLS = Integer.getInteger("kills", 30);
    private static final List<String> PROTOCOLS =
            List.of(System.getProperty("kills.protocols", "omnipaxos,raft").split(",", -1));
    private static final int KILLS_PER_REPLACEMENT = 6;

    /** The number of new orders that show that the cluster serves. */
    private static final int PROOF = 300;

    private final Random random = new Random(Long.getLong("quorate.seed", 1));
    private final Set<String> corrected = new HashSet<>();
    private BankFiles files;
    private BankProcesses cluster;
    private Buyers buyers;
    private boolean callsFailingAlone;

    static Stream<Arguments> protocolsAndModes() {
        return PROTOCOLS.stream()
                .flatMap(protocol -> Stream.of(Arguments.of(protocol, false), Arguments.of(protocol, true)));
    }

    @ParameterizedTest(name = "{0}, failingAlone: {1}")
    @MethodSource("protocolsAndModes")
    void theClusterServesAgainByItselfAndHasTheAcknowledgedRows(
            String protocol, boolean failingAlone, @TempDir Path directory) throws Exception {
        callsFailingAlone = failingAlone;
        files = new BankFiles(directory.resolve("orders"), protocol, 3, "clients.allow.anonymous = [Order]");
        try (BankProcesses processes = new BankProcesses(Database.SQLITE, files, this::program)) {
            cluster = processes;
            cluster.start();
            cluster.awaitServing();
            try (Buyers load = new Buyers(files, true)) {
                buyers = load;
                awaitService("the start");
                killAndReplace();
                rollOutTheCorrection();
                buyers.stop();
                cluster.await("all orders are answered", buyers::hasAllAnswers);
            }
            cluster.compareAndKill();
        }
        for (String node : files.nodes()) {
            try (SqliteStore store = SqliteStore.open(files.state(node))) {
                Sql db = store.readOnlyState();
                buyers.assertFits(node, db.list(Long.class, "select id from orders"));
                assertThat(db.list(Long.class, "select id from orders where times > 1"))
                        .as("orders that %s has applied twice", node)
                        .isEmpty();
            }
        }
        System.out.println(protocol + ": " + KILLS + " kills, " + buyers);
    }

    private List<String> program(String node) {
        return List.of(
                OrdersNode.class.getName(),
                files.file(node).toString(),
                String.valueOf(corrected.contains(node)),
                String.valueOf(callsFailingAlone));
    }

    private void killAndReplace() throws IOException {
        for (int kill = 1; kill <= KILLS; kill++) {
            String node = victim();
            cluster.kill(List.of(node));
            awaitService("kill " + kill + ", of " + node);
            cluster.start();
            cluster.awaitServing();
            awaitService("the return of " + node);
            if (kill % KILLS_PER_REPLACEMENT == 0) {
                replace(victim(), "n" + (3 + kill / KILLS_PER_REPLACEMENT));
            }
        }
    }

    /** Returns the leader or any node. */
    private String victim() throws IOException {
        String any = files.nodes().get(random.nextInt(files.nodes().size()));
        return random.nextBoolean()
                ? any
                : cluster.status(any).leader().map(NodeId::text).orElse(any);
    }

    /** The removed node runs on until the others have shown that they serve without it. */
    private void replace(String old, String fresh) throws IOException {
        files.add(fresh);
        cluster.start();
        List<String> voters =
                files.nodes().stream().filter(node -> !node.equals(old)).toList();
        String stays = voters.get(0);
        cluster.await(
                fresh + " waits to join",
                () -> cluster.status(stays).waiting().stream()
                        .anyMatch(member -> member.id().text().equals(fresh)));
        cluster.await(fresh + " replaces " + old, () -> {
            Configuration next = cluster.status(stays).configuration().orElseThrow();
            Change.Result result = files.admin(stays)
                    .change(new ChangeRequest.Reconfigure(next.withVoters(voters.toArray(String[]::new))), step -> {});
            assertThat(result).matches(any -> !(any instanceof Change.Result.Refused refused) || refused.retry());
            return result instanceof Change.Result.Done;
        });
        awaitService("the replacement of " + old);
        cluster.stop(old);
        files.remove(old);
        cluster.awaitServing();
    }

    /** A node without the correction may be degraded until its turn comes. */
    private void rollOutTheCorrection() throws IOException {
        for (String node : files.nodes()) {
            cluster.stop(node);
            corrected.add(node);
            cluster.start();
            cluster.await(
                    node + " serves with the correction",
                    () -> cluster.status(node).canServe());
            awaitService("the upgrade of " + node);
        }
        long before = buyers.sent();
        cluster.await(
                "the correction works",
                () -> buyers.acknowledgedAfter(before).stream().anyMatch(id -> new Order(id).meetsTheBug()));
    }

    private void awaitService(String event) throws IOException {
        long before = buyers.sent();
        cluster.await(
                "service after " + event, () -> buyers.acknowledgedAfter(before).size() >= PROOF);
    }
}
