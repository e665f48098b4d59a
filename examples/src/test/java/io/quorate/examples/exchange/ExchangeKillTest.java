package io.quorate.examples.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.client.Clients;
import io.quorate.examples.cli.AllCommands;
import io.quorate.examples.exchange.Exchange.GetTotals;
import io.quorate.examples.exchange.Exchange.Side;
import io.quorate.examples.exchange.Exchange.Totals;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills the recorder and the nodes, which are real processes, while orders are in flight. */
@Tag("search")
class ExchangeKillTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String RECORDER = "recorder";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /** Each call of {@link #placeOrders} spans several snapshots, and the log keeps few entries before the newest one. */
    private static final int ORDERS = 1_000;

    private static final Config TEST_SETTINGS = ConfigFactory.parseString("""
            quorate.snapshots { entries = 200, step = 100, margin-entries = 10 }
            quorate.clients.allow.anonymous = [Trade, Place, GetTotals]""");

    private final ConditionFactory soon = await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10));
    private final String addresses = String.join(",", FreePorts.address(), FreePorts.address(), FreePorts.address());
    private final Map<String, Child> processes = new HashMap<>();
    private final Random random = new Random(1);

    @TempDir
    private Path directory;

    /** A node's process. The arguments are its name, the three addresses, and the data directory. */
    static final class Node {
        public static void main(String[] args) throws InterruptedException {
            String[] all = args[1].split(",");
            var members = Map.of("n1", all[0], "n2", all[1], "n3", all[2]);
            Config config = ExchangeExample.config(args[0], members, Path.of(args[2]));
            Quorate.start(TEST_SETTINGS.withFallback(config), Exchange.MACHINE);
            Thread.currentThread().join();
        }
    }

    @AfterEach
    void endProcesses() {
        processes.values().forEach(Child::close);
    }

    @Test
    void theFileHasEachTradeOnce() throws Exception {
        start(NODES);
        try (Client<Exchange> client = Clients.to(addresses).deadline(TIMEOUT).connect(Exchange.MACHINE)) {
            start(List.of(RECORDER));
            placeOrders(client).join();
            awaitEqualTotals(client);

            // The recorder dies in mid-stream, and is several snapshots behind when all nodes die.
            long recorded = recorded().trades();
            CompletableFuture<Void> orders = placeOrders(client);
            soon.until(() -> recorded().trades() > recorded);
            kill(List.of(RECORDER));
            orders.join();
            placeOrders(client).join();
            orders = placeOrders(client);
            kill(NODES);
            start(NODES);
            orders.join();
            start(List.of(RECORDER));
            awaitEqualTotals(client);

            // The recorder survives the loss of each node, including its own, and then of all.
            for (List<String> victims : List.of(List.of("n1"), List.of("n2"), List.of("n3"), NODES)) {
                orders = placeOrders(client);
                kill(victims);
                start(victims);
                orders.join();
                awaitEqualTotals(client);
            }
        }
        assertThat(recorded().trades()).isGreaterThan(ORDERS);
        assertThat(ExchangeTest.select(file(), "select count(*) from gap")).isZero();
        for (String node : NODES) {
            assertThat(directory.resolve(node)).isDirectoryRecursivelyContaining("glob:**snapshot*");
        }
    }

    private CompletableFuture<Void> placeOrders(Client<Exchange> client) {
        return CompletableFuture.allOf(IntStream.range(0, ORDERS)
                .mapToObj(i -> client.propose(ExchangeExample.randomOrder(Side.values()[i % 2], random)))
                .toArray(CompletableFuture[]::new));
    }

    private void awaitEqualTotals(Client<Exchange> client) {
        soon.ignoreExceptions()
                .untilAsserted(() -> assertThat(recorded())
                        .as(() -> processes.get(RECORDER).output())
                        .isEqualTo(client.query(new GetTotals()).join().orThrow()));
    }

    private Totals recorded() throws Exception {
        return ExchangeTest.recorded(file());
    }

    private Path file() {
        return directory.resolve("trades.db");
    }

    private void start(List<String> names) throws IOException {
        for (String name : names) {
            Child.Command command = name.equals(RECORDER)
                    ? Child.java(AllCommands.class).add("trades", "--connect", addresses, "--file", file().toString())
                    : Child.java(Node.class).add(name, addresses, directory.toString());
            processes.put(name, command.start(directory.resolve(name + ".log")));
        }
    }

    private void kill(List<String> names) {
        names.forEach(name -> processes.get(name).kill());
    }
}
