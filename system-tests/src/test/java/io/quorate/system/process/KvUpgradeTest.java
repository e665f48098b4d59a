package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.OnlyRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;

/** Replaces the processes of a release one by one. Release 0.1.0 has no transactions. */
@Tag("search")
@Tag(Baseline.TAG)
@Timeout(600)
class KvUpgradeTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    @OnlyRelease("0.1.0")
    void theDataStaysAndTransactionsWaitForTheLastNode(@TempDir Path directory) throws IOException {
        List<Path> release = Baseline.named("0.1.0").classPathWithExamples();
        try (KvCluster cluster = new KvCluster(directory, "omnipaxos")) {
            for (String node : KvCluster.NODES) {
                cluster.start(node, release);
            }
            awaitAll(cluster);
            try (Jedis old = cluster.client("n3")) {
                old.mset("text", "old", "n", "10");
                old.append("text", "!");

                upgrade(cluster, "n1");
                upgrade(cluster, "n2");
                assertThatThrownBy(() -> transaction(cluster))
                        .hasMessageStartingWith("CLUSTERDOWN not applied: the command needs version 2")
                        .hasMessageContaining("n3");
                try (Jedis upgraded = cluster.client("n1")) {
                    assertThat(upgraded.decr("n")).isEqualTo(9);
                }
                assertThat(old.get("n")).isEqualTo("9");
            }

            upgrade(cluster, "n3");
            await().atMost(PATIENCE)
                    .until(() -> cluster.process("n1").output().contains("version 2 of the application is in force"));
            assertThat(transaction(cluster)).containsExactly(10L, "old!");

            KvCluster.NODES.forEach(cluster::kill);
            cluster.startAll();
            awaitAll(cluster);
            for (String node : KvCluster.NODES) {
                try (Jedis client = cluster.client(node)) {
                    assertThat(client.mget("text", "n")).containsExactly("old!", "10");
                }
            }
        }
    }

    static List<Baseline> releasesWithTransactions() {
        return Baseline.selectedSince("0.2.0");
    }

    @ParameterizedTest(name = "from {0}", allowZeroInvocations = true)
    @MethodSource("releasesWithTransactions")
    void theDataStaysAndTransactionsWorkThroughout(Baseline release, @TempDir Path directory) throws IOException {
        try (KvCluster cluster = new KvCluster(directory, "raft")) {
            for (String node : KvCluster.NODES) {
                cluster.start(node, release.classPathWithExamples());
            }
            awaitAll(cluster);
            await().atMost(PATIENCE)
                    .until(() -> cluster.process("n1").output().contains("version 2 of the application is in force"));
            long count = 10;
            try (Jedis old = cluster.client("n3")) {
                old.mset("text", "old", "n", "10");
            }
            assertThat(transaction(cluster)).containsExactly(++count, "old");

            for (String node : KvCluster.NODES) {
                upgrade(cluster, node);
                assertThat(transaction(cluster)).containsExactly(++count, "old");
                try (Jedis last = cluster.client("n3")) {
                    assertThat(last.get("n")).isEqualTo(String.valueOf(count));
                }
            }
        }
    }

    private static void upgrade(KvCluster cluster, String node) {
        cluster.kill(node);
        cluster.start(node);
        awaitAll(cluster);
    }

    private static void awaitAll(KvCluster cluster) {
        cluster.awaitServing(PATIENCE);
    }

    private static List<Object> transaction(KvCluster cluster) {
        try (Jedis client = cluster.client("n1")) {
            Transaction transaction = client.multi();
            transaction.incr("n");
            transaction.get("text");
            return transaction.exec();
        }
    }
}
