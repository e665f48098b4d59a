package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Client;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Takes an order book through every way in which a replica loads a state. {@link ExchangeKillsTest} does so with real processes. */
@Tag("slow")
class ExchangeSimulationTest {
    private static final SnapshotPolicy SHORT_LOGS = new SnapshotPolicy(30, 1 << 20, 30, 0, 1 << 30, 40, 1 << 30);
    private static final long TIMEOUT_MILLIS = 60_000;
    private static final int BATCH = 25;

    private Exchange exchange;
    private SimCluster cluster;
    private Traders traders;
    private List<String> members = List.of("n1", "n2", "n3");

    @ParameterizedTest
    @EnumSource
    void anOrderBookStaysRightThroughCrashesDownloadsAReplacementAndARestore(Exchange chosen, @TempDir Path directory)
            throws IOException {
        start(chosen);
        tradeAndCompare();

        crashAndRestart(List.of("n1"));
        crashAndRestart(members);
        letFallBehind("n2");
        restoreFrom(directory.resolve("backup"));
        replaceThirdNode();
    }

    private void start(Exchange chosen) {
        exchange = chosen;
        SimSetup setup = SimSetup.of(Quorate.with().protocol(exchange.protocol()), Long.getLong("quorate.seed", 1))
                .withSnapshots(SHORT_LOGS, TransferSettings.DEFAULT);
        cluster = new SimCluster(setup, Optional.of(exchange.machine));
        traders = new Traders(exchange, this::await);
        awaitServing();
        traders.connect(newClient());
    }

    private void crashAndRestart(List<String> nodes) throws IOException {
        nodes.forEach(node ->
                assertThat(status(node).base()).as("the start of the log").isPositive());
        nodes.forEach(cluster::crash);
        nodes.forEach(cluster::restart);
        tradeAndCompare();
    }

    private void letFallBehind(String node) throws IOException {
        long last = status(node).last();
        long fetched = cluster.snapshotsFetched();
        cluster.crash(node);
        for (int i = 0; i < 5; i++) {
            traders.trade(BATCH);
        }
        await(
                "the logs are compacted",
                () -> cluster.others(node).stream().allMatch(one -> status(one).base() > last));
        cluster.restart(node);
        tradeAndCompare();
        assertThat(cluster.snapshotsFetched()).as("downloads").isGreaterThan(fetched);
    }

    private void restoreFrom(Path backup) throws IOException {
        SimDisasters disasters = new SimDisasters(cluster);
        int saved = traders.acknowledged();
        disasters.backUp("n2", backup);
        traders.trade(BATCH);
        disasters.restore(backup, "copy");
        awaitServing();
        traders.connectAfterRestore(newClient(), saved);
        tradeAndCompare();
    }

    private void replaceThirdNode() throws IOException {
        cluster.crash("n3");
        cluster.join("n4");
        await(
                "n4 waits to join",
                () -> status("n1").canServe() && !status("n1").waiting().isEmpty());
        members = List.of("n1", "n2", "n4");
        Replica<?> replica = cluster.replica("n1").orElseThrow();
        CompletableFuture<Change.Result> result = replica.reconfigure(
                        status("n1").configuration().orElseThrow().withVoters("n1", "n2", "n4"))
                .result()
                .toCompletableFuture();
        traders.trade(BATCH);
        await(result);
        assertThat(result.join()).isInstanceOf(Change.Result.Done.class);
        tradeAndCompare();
    }

    /** The model judges the node that answers, and the comparison judges the others. */
    private void tradeAndCompare() throws IOException {
        awaitServing();
        traders.trade(BATCH);
        traders.trade(BATCH);
        traders.proposeFailure();
        traders.trade(BATCH);
        traders.assertSameBook();
        awaitServing();
        StateCheck check = SimOperator.at(cluster, "n1").check();
        assertThat(check.isComplete() && check.isEqual()).as("%s", check).isTrue();
        assertThat(check.digests()).hasSameSizeAs(members);
    }

    private Client<?> newClient() {
        return new SimClient<>(cluster, exchange.machine, members).client();
    }

    private ReplicaStatus status(String node) {
        return cluster.replicaStatus(node).orElseThrow();
    }

    private void awaitServing() {
        await(
                "all members serve",
                () -> members.stream()
                        .allMatch(node -> cluster.replicaStatus(node)
                                .filter(ReplicaStatus::canServe)
                                .isPresent()));
    }

    private void await(CompletableFuture<?> future) {
        await("an answer", future::isDone);
    }

    private void await(String what, BooleanSupplier condition) {
        cluster.await(() -> what, condition, TIMEOUT_MILLIS);
    }
}
