package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.system.sim.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kills and restarts processes under load. {@code tools/scripts/kill-cycles} runs this test for a long time. */
@Tag("smoke")
class KillCyclesTest {
    private static final int CYCLES = Integer.getInteger("kill.cycles", 1);
    private static final long SEED = Long.getLong("quorate.seed", 1);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** All processes are killed together in every cycle that is a multiple of this number. */
    private static final int ALL = 5;

    private static final int PROGRESS = 10;

    static Stream<String> protocols() {
        String usual = String.join(",", Level.protocols("omnipaxos"));
        return Stream.of(System.getProperty("kill.protocols", usual).split(","));
    }

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource("protocols")
    void nothingAcknowledgedIsLost(String protocol) throws InterruptedException {
        Random random = new Random(SEED);
        try (KvCluster cluster = new KvCluster(directory, protocol)) {
            startAll(cluster);
            Writers writers = new Writers(cluster, "w");
            writers.start();
            int kills = 0;
            for (int cycle = 1; cycle <= CYCLES; cycle++) {
                int before = writers.count();
                int more = 1 + random.nextInt(200);
                await().atMost(TIMEOUT).until(() -> writers.count() >= before + more);
                String one = KvCluster.NODES.get(random.nextInt(KvCluster.NODES.size()));
                List<String> victims = cycle % ALL == 0 ? KvCluster.NODES : List.of(one);
                victims.forEach(cluster::kill);
                kills += victims.size();
                startAll(cluster);
                if (cycle % PROGRESS == 0) {
                    System.out.printf(Locale.ROOT, "%s: %d cycles, %d writes%n", protocol, cycle, writers.count());
                }
            }
            Set<String> acknowledged = writers.stop();
            for (String node : KvCluster.NODES) {
                assertThat(cluster.missing(node, acknowledged)).as(node).isEmpty();
            }
            System.out.printf(
                    Locale.ROOT,
                    "%s: %d cycles of kill -9, %d processes killed: 0 of %d acknowledged writes lost, 0 failed restarts%n",
                    protocol,
                    CYCLES,
                    kills,
                    acknowledged.size());
        }
    }

    /** Starts all stopped processes. Fails if a process ends or does not serve clients in time. */
    private static void startAll(KvCluster cluster) {
        cluster.startAll();
        try {
            cluster.awaitServing(TIMEOUT);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("not all serve after " + TIMEOUT + ":\n" + cluster.outputs(), e);
        }
    }
}
