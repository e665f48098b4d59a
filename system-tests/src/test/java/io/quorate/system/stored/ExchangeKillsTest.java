package io.quorate.system.stored;

import static io.quorate.system.stored.BankFiles.TIMEOUT;
import static io.quorate.system.stored.Operator.quorate;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.benchmarks.stored.Database;
import io.quorate.client.Clients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills, replaces, backs up and restores the processes of an order book while traders use it. Its logs are so short that a node which
 * starts has loaded a snapshot. {@code -Dexchange=MAPPED} runs one case.
 */
@Tag("process")
@Tag("search")
class ExchangeKillsTest {
    private static final String SETTINGS = """
            clients.allow.anonymous = [RIGHTS]
            storage-file { segment-bytes = 64KiB, spare-bytes = 0 }
            snapshots { entries = 100, step = 100, margin-entries = 20, max-log-entries = 300 }
            """;
    private static final int BATCH = 40;
    private static final long PAUSE_MILLIS = 30;
    /** The number of right results that show that the cluster serves. It includes several snapshots. */
    private static final int PROOF = 400;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private Exchange exchange;
    private Traders traders;
    private BankFiles files;
    private BankProcesses cluster;
    private Future<?> load;

    @TempDir
    private Path directory;

    static List<Exchange> exchanges() {
        String chosen = System.getProperty("exchange");
        return chosen == null ? List.of(Exchange.values()) : List.of(Exchange.valueOf(chosen));
    }

    @AfterEach
    void endTheLoad() {
        thread.shutdownNow();
    }

    @ParameterizedTest
    @MethodSource("exchanges")
    void anOrderBookStaysRightThroughKillsAReplacementAndARestore(Exchange chosen) throws Exception {
        exchange = chosen;
        traders = new Traders(exchange, future -> Tellers.get(future.handle((result, failure) -> null)));
        Path backup = directory.resolve("exchange.backup");
        int saved;

        writeFiles("first");
        try (BankProcesses processes = start();
                Client<?> client = connect()) {
            traders.connect(client);
            startTheLoad();
            killTheLeaderUntilItNeedsADownload();
            killAll();
            replace("n3", "n4");
            saved = traders.acknowledged();
            quorate("admin", "--connect", files.address("n4"), "backup", backup);
            tradeAndCompare();
            finish();
        }

        writeFiles("restored");
        for (String node : files.nodes()) {
            quorate("restore", backup, "--config", files.file(node));
        }
        try (BankProcesses processes = start();
                Client<?> client = connect()) {
            traders.connectAfterRestore(client, saved);
            startTheLoad();
            finish();
        }
    }

    private void writeFiles(String name) throws IOException {
        String book = exchange.emptyBook.get().getClass().getSimpleName().toLowerCase(Locale.ROOT);
        String rights = exchange.hasDatabase ? "database, " + book : book;
        String settings = SETTINGS.replace("RIGHTS", rights) + (exchange.hasDatabase ? "" : "state.directory = null");
        files = new BankFiles(directory.resolve(name), exchange.protocol(), 3, settings);
    }

    private BankProcesses start() throws IOException {
        cluster = new BankProcesses(
                Database.SQLITE,
                files,
                node -> List.of(
                        Exchange.class.getName(),
                        exchange.name(),
                        files.file(node).toString()));
        cluster.start();
        return cluster;
    }

    private Client<?> connect() throws IOException {
        cluster.awaitServing();
        return Clients.to(files.addresses()).deadline(TIMEOUT).connect(exchange.machine);
    }

    private void startTheLoad() throws Exception {
        load = thread.scheduleWithFixedDelay(() -> traders.trade(BATCH), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        tradeAndCompare();
    }

    private void killTheLeaderUntilItNeedsADownload() throws Exception {
        String leader = cluster.status("n1").leader().orElseThrow().text();
        cluster.kill(List.of(leader));
        List<String> others =
                files.nodes().stream().filter(node -> !node.equals(leader)).toList();
        awaitTrades();
        long beyond = cluster.status(others.get(0)).last();
        for (String other : others) {
            cluster.await(
                    other + " compacts its log",
                    () -> checkedLoad() && cluster.status(other).base() > beyond);
        }
        cluster.start();
        tradeAndCompare();
    }

    private void killAll() throws Exception {
        cluster.kill(files.nodes());
        cluster.start();
        tradeAndCompare();
    }

    private void replace(String old, String fresh) throws Exception {
        cluster.kill(List.of(old));
        files.remove(old);
        files.add(fresh);
        cluster.start();
        cluster.await(
                fresh + " waits to join", () -> !cluster.status("n1").waiting().isEmpty());
        awaitTrades();
        quorate("admin", "--connect", files.address("n1"), "reconfigure", "--voters", String.join(",", files.nodes()));
        tradeAndCompare();
    }

    /** The model judges the node that answers, and {@code admin check} judges the others. */
    private void tradeAndCompare() throws Exception {
        cluster.awaitServing();
        awaitTrades();
        thread.submit(traders::proposeFailure).get();
        awaitTrades();
        cluster.awaitServing();
        quorate("admin", "--connect", files.address("n1"), "check");
    }

    private void awaitTrades() throws IOException {
        int before = traders.acknowledged();
        cluster.await("more trades", () -> checkedLoad() && traders.acknowledged() >= before + PROOF);
    }

    /** Throws if a result was wrong. */
    private boolean checkedLoad() throws Exception {
        if (load.isDone()) {
            load.get();
        }
        return true;
    }

    /** The last batch runs on the same thread, and so it ends before the comparison. */
    private void finish() throws Exception {
        assertThat(thread.submit(() -> checkedLoad() && load.cancel(false)).get())
                .isTrue();
        traders.assertSameBook();
        cluster.compareAndKill();
    }
}
