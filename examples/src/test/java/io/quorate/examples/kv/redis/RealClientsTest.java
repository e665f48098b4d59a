package io.quorate.examples.kv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Outcome;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("search")
@Timeout(120)
class RealClientsTest {
    private final InProcessReplica replica = new InProcessReplica();

    @ParameterizedTest
    @EnumSource
    void commandsPipelinesAndTransactionsWork(RealClient client, @TempDir Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            assertThat(client.run("tour", node.port())).isEqualTo(RealClient.TOUR);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anUnknownOutcomeReachesTheApplicationWithoutARetry(RealClient client) throws Exception {
        replica.hideNextResult(() -> CompletableFuture.completedFuture(new Outcome.Unknown<>("no quorum")));
        assertThat(increment(client)).isEqualTo("UNKNOWN may have been applied: no quorum");
        assertThat(replica.seen()).hasSize(1);
    }

    /** The source of the table of clients in examples/README.md. */
    @ParameterizedTest
    @CsvSource({"REDIS_CLI, 1", "REDIS_PY, 2", "JEDIS, 1", "LETTUCE, 2", "IOREDIS, 2", "NODE_REDIS, 1"})
    void someClientsSendAWriteAgainAfterALostConnection(RealClient client, int applied) throws Exception {
        replica.hideNextResult(() -> {
            throw new IllegalStateException("this test lets the server close the connection without a reply");
        });
        String result = increment(client);
        assertThat(replica.seen()).as(result).hasSize(applied);
    }

    /** The clients that speak RESP3 send the password with HELLO, and the others with AUTH. */
    @Test
    void clientsLogIn() throws IOException {
        try (RedisServer server = new RedisServer(replica, RedisServer.Limits.DEFAULT, Optional.of("hunter2"))) {
            int port = server.listen(new InetSocketAddress("127.0.0.1", 0)).getPort();
            String url = "redis://default:hunter2@127.0.0.1:" + port;
            try (var jedis = redis.clients.jedis.RedisClient.create(URI.create(url));
                    var lettuce = io.lettuce.core.RedisClient.create(url)) {
                assertThat(jedis.incr("n")).isOne();
                assertThat(lettuce.connect().sync().incr("n")).isEqualTo(2);
            }
            assertThat(RealClient.cli(port, "", "get", "n")).startsWith("NOAUTH");
            assertThat(RealClient.cli(port, "", "--no-auth-warning", "-a", "hunter2", "get", "n"))
                    .isEqualTo("2");
            assertThat(RealClient.cli(port, "", "--no-auth-warning", "-3", "-u", url, "get", "n"))
                    .isEqualTo("2");
        }
    }

    private String increment(RealClient client) throws IOException, InterruptedException {
        try (RedisServer server = new RedisServer(replica, RedisServer.Limits.DEFAULT)) {
            return client.run(
                    "incr", server.listen(new InetSocketAddress("127.0.0.1", 0)).getPort());
        }
    }
}
