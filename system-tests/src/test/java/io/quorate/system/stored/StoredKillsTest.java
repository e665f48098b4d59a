package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.benchmarks.stored.Database;
import io.quorate.benchmarks.stored.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills the processes of a bank under load, also during exports and imports. {@code -Dkills} is the least number of kills
 * for each database, half of them under each protocol. {@code -Dkills.stores=sqlite} leaves the other database out.
 * A long run also needs {@code -Djunit.jupiter.execution.timeout.mode=disabled}.
 */
@Tag("process")
@Tag("search")
class StoredKillsTest {
    private static final int KILLS = Integer.getInteger("kills", 12);
    private static final String STORES = System.getProperty("kills.stores", "sqlite,rocksdb");

    /** The number of nodes that each cycle kills together; 0 stands for the kills around a snapshot. */
    private static final List<Integer> CYCLES = List.of(0, 3, 2, 3, 1, 3, 2, 3);

    private final Random random = new Random(Long.getLong("quorate.seed", 1));
    private final Map<Trap, Integer> caught = new EnumMap<>(Trap.class);
    private BankFiles files;
    private BankProcesses cluster;
    private int kills;

    static Stream<Arguments> databasesAndProtocols() {
        return Stream.of(STORES.split(",", -1))
                .map(name -> Database.valueOf(name.toUpperCase(Locale.ROOT)))
                .flatMap(database -> Stream.of(Arguments.of(database, "omnipaxos"), Arguments.of(database, "raft")));
    }

    @ParameterizedTest
    @MethodSource("databasesAndProtocols")
    void eachCommandAndEachTimerIsAppliedOnce(Database database, String protocol, @TempDir Path directory)
            throws Exception {
        files = new BankFiles(directory.resolve("bank"), protocol, 3);
        try (BankProcesses processes = new BankProcesses(database, files)) {
            cluster = processes;
            cluster.start();
            cluster.awaitServing();
            Tellers tellers = killUnderLoad(database + ", " + protocol);
            cluster.assertAllDatabasesHave(tellers.balances());
            assertThat(caught).containsKeys(Trap.values());
            System.out.printf(
                    Locale.ROOT,
                    "%s, %s: %d kills, of these %s: each of %d deposits and its timer applied once on each replica%n",
                    database,
                    protocol,
                    kills,
                    caught,
                    tellers.deposits());
        }
    }

    private Tellers killUnderLoad(String title) throws Exception {
        try (Client<Table> client = cluster.connect();
                Customers customers = new Customers(client)) {
            for (int cycle = 0; 2 * kills < KILLS; cycle++) {
                long wanted = customers.deposits() + 1 + random.nextInt(150);
                cluster.await("more deposits are acknowledged", () -> customers.deposits() >= wanted);
                List<String> nodes = new ArrayList<>(files.nodes());
                Collections.shuffle(nodes, random);
                int count = CYCLES.get(cycle % CYCLES.size());
                if (count == 0) {
                    killAroundASnapshot(nodes.get(0), nodes.subList(1, 3), customers);
                } else {
                    kill(nodes.subList(0, count));
                    cluster.start();
                }
                cluster.awaitServing();
                if ((cycle + 1) % CYCLES.size() == 0) {
                    System.out.println(title + ": " + kills + " kills, " + customers.deposits() + " deposits");
                }
            }
            return customers.finish();
        }
    }

    /** Lets a node fall behind the logs of the others. Then kills a donor in its export, and a receiver in its import. */
    private void killAroundASnapshot(String laggard, List<String> others, Customers customers) throws Exception {
        kill(List.of(laggard));
        long before = customers.deposits();
        cluster.await("the others go on", () -> customers.deposits() > before);
        for (String other : others) {
            long last = cluster.status(other).last();
            cluster.await(
                    other + " truncates its log", () -> cluster.status(other).base() > last);
        }
        int imports = caught.getOrDefault(Trap.IMPORT, 0);
        for (Trap trap : Trap.values()) {
            trap.set(files.directory());
        }
        cluster.start();
        cluster.await("a node is killed in its import", () -> {
            killCaughtNodes();
            return caught.getOrDefault(Trap.IMPORT, 0) > imports;
        });
        // A donor may have had a snapshot already.
        Trap.EXPORT.remove(files.directory());
        killCaughtNodes();
    }

    /** Kills and restarts the nodes that are caught in any trap. */
    private void killCaughtNodes() throws IOException {
        for (Trap trap : Trap.values()) {
            for (String node : files.nodes()) {
                if (trap.hasCaught(files.directory(), node)) {
                    caught.merge(trap, 1, Integer::sum);
                    kill(List.of(node));
                    cluster.start();
                }
            }
        }
    }

    private void kill(List<String> nodes) {
        cluster.kill(nodes);
        kills += nodes.size();
    }
}
