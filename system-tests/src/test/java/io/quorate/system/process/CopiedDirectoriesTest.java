package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.system.sim.Level;
import io.quorate.testkit.internal.platform.Child;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/**
 * Tests copied and outdated directories with real processes. The simulator tests more cases in {@code
 * DirectoryScenarios}.
 */
@Order(1)
@Timeout(600)
@Tag("process")
class CopiedDirectoriesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final int KEYS = 200;

    @TempDir
    Path root;

    private static void startAll(KvCluster cluster) {
        cluster.startAll();
        cluster.awaitServing(TIMEOUT);
    }

    /** Checks that the process ends, and that the next start, for instance by a supervisor, ends the same way. */
    private static void isRefused(KvCluster cluster, String node, String reason) throws Exception {
        endsWith(reason, cluster.process(node));
        cluster.start(node);
        endsWith(reason, cluster.process(node));
    }

    private static void endsWith(String reason, Child process) throws Exception {
        assertThat(process.exitCode()).as(process.output()).isEqualTo(3);
        assertThat(process.output()).contains(reason);
    }

    private static List<String> write(KvCluster cluster, String node) {
        List<String> keys = new ArrayList<>();
        await().atMost(TIMEOUT).until(() -> cluster.serves(node));
        try (Jedis client = cluster.client(node)) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(client.set("k" + i, "v-k" + i)).isEqualTo("OK");
                keys.add("k" + i);
            }
        }
        return keys;
    }

    static List<String> protocols() {
        return Level.protocols("omnipaxos");
    }

    /** Starts a second cluster from copied directories on other ports. The first cluster must keep running. */
    @ParameterizedTest
    @MethodSource("protocols")
    void copiesOfAllNodesAreRefusedAndTheOriginalsGoOn(String protocol) throws Exception {
        Path staging = root.resolve("staging");
        try (KvCluster cluster = new KvCluster(root, protocol);
                KvCluster copies = new KvCluster(staging, protocol)) {
            startAll(cluster);
            for (String node : KvCluster.NODES) {
                cluster.copy(node, staging.resolve(node));
            }
            copies.startAll();
            for (String node : KvCluster.NODES) {
                isRefused(copies, node, "this directory of " + node + " is");
            }
            assertThat(KvCluster.NODES).allMatch(cluster::isUp);
            for (String node : KvCluster.NODES) {
                assertThat(cluster.outputs())
                        .contains("refuses a copy of the directory of " + node)
                        .containsPattern("n\\d refuses start \\d+ of " + node + " at .*delete the copy");
            }
            cluster.awaitServing(TIMEOUT);
            cluster.kill("n1");
            startAll(cluster);
        }
    }

    /** After the restore of n1, only n2 still has the acknowledged writes. n3 was down when they were written. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    @Tag("search")
    void anImageThatLacksAcknowledgedWritesIsRefusedByOneLiveWitness(String protocol) throws Exception {
        try (KvCluster cluster = new KvCluster(root, protocol)) {
            startAll(cluster);
            Path image = root.resolve("image");
            cluster.copy("n1", image);
            cluster.kill("n3");
            List<String> keys = write(cluster, "n2");
            cluster.kill("n1");
            cluster.restore("n1", image);
            cluster.start("n1");
            cluster.start("n3");
            isRefused(cluster, "n1", "this directory of n1 is outdated");
            await().atMost(TIMEOUT).until(() -> cluster.serves("n3"));
            assertThat(cluster.missing("n3", keys)).isEmpty();
            cluster.restore("n1", root.resolve("n1-before-image"));
            startAll(cluster);
            assertThat(cluster.missing("n1", keys)).isEmpty();
        }
    }

    /**
     * Copies the directory of n1 while it is stopped. First, the copy starts on another port, while n3 is down. Later,
     * it replaces the directory of n1, while both others are up.
     */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    @Tag("search")
    void aCopyOfAStoppedNodeIsRefusedBesideItAndInItsPlace(String protocol) throws Exception {
        Path staging = root.resolve("staging");
        try (KvCluster cluster = new KvCluster(root, protocol);
                KvCluster copies = new KvCluster(staging, protocol)) {
            startAll(cluster);
            cluster.kill("n1");
            cluster.copy("n1", staging.resolve("n1"));
            Path image = root.resolve("image");
            cluster.copy("n1", image);
            startAll(cluster);
            List<String> keys = write(cluster, "n1");
            cluster.kill("n3");
            copies.start("n1");
            isRefused(copies, "n1", "this directory of n1 is a copy");
            assertThat(cluster.missing("n1", keys)).isEmpty();

            startAll(cluster);
            cluster.kill("n1");
            cluster.restore("n1", image);
            cluster.start("n1");
            isRefused(cluster, "n1", "this directory of n1 is outdated");
            assertThat(cluster.missing("n2", keys)).isEmpty();
        }
    }
}
