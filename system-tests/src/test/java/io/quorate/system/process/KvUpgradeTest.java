package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;

/** Replaces the processes of the baseline one by one. */
@Tag("search")
@Tag(Baseline.TAG)
@Timeout(600)
class KvUpgradeTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void theDataStaysAndTransactionsWorkThroughout(@TempDir Path directory) throws IOException {
        Baseline release = Baseline.newest();
        try (KvCluster cluster = new KvCluster(directory, "raft")) {
            for (String node : KvCluster.NODES) {
                cluster.start(node, release.classPathWithExamples());
            }
            awaitAll(cluster);
            await().atMost(TIMEOUT)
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
        cluster.start(node, "");
        awaitAll(cluster);
    }

    private static void awaitAll(KvCluster cluster) {
        cluster.awaitServing(TIMEOUT);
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
