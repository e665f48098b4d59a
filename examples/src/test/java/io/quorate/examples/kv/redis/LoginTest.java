package io.quorate.examples.kv.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.examples.kv.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;

@Timeout(30)
class LoginTest {
    private static final String PASSWORD = "hunter2";
    private static final String NOAUTH = "-NOAUTH Authentication required.";
    private static final String TOO_MUCH = "-ERR Protocol error: too much input before authentication; send AUTH first";

    private final InProcessReplica replica = new InProcessReplica();
    private final RedisServer server = new RedisServer(replica, RedisServer.Limits.DEFAULT, Optional.of(PASSWORD));
    private int port;
    private Wire wire;

    @BeforeEach
    void connect() throws IOException {
        port = listen(server);
        wire = new Wire(port);
    }

    private static int listen(RedisServer server) throws IOException {
        return server.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .getPort();
    }

    @AfterEach
    void close() throws IOException {
        wire.close();
        server.close();
    }

    @Test
    void everyOtherCommandNeedsThePassword() throws IOException {
        for (String name : new CommandTable(replica::status).commands().keySet()) {
            if (!List.of("auth", "hello", "quit").contains(name)) {
                assertThat(wire.ask(name + " k 1")).as(name).isEqualTo(NOAUTH);
            }
        }
        assertThat(wire.ask("AUHT " + PASSWORD)).isEqualTo(NOAUTH);
        assertThat(wire.ask("HELLO 3 SETNAME me")).startsWith("-NOAUTH ");
        assertThat(replica.seen()).isEmpty();

        assertThat(wire.ask("AUTH " + PASSWORD)).isEqualTo("+OK");
        assertThat(wire.ask("CLIENT GETNAME")).as("no name, and still RESP2").isEqualTo("$-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"AUTH hunter2", "auth default hunter2", "HELLO 2 SETNAME me auth default hunter2"})
    void thePasswordAdmitsOnlyItsOwnConnection(String login) throws IOException {
        assertThat(wire.ask(login)).doesNotStartWith("-");
        assertThat(wire.ask("AUTH wrong")).startsWith("-WRONGPASS ");
        assertThat(wire.ask("SET k v")).isEqualTo("+OK");
        assertThat(wire.ask("CONFIG GET requirepass") + wire.ask("INFO")).doesNotContain(PASSWORD);
        try (Wire other = new Wire(port)) {
            assertThat(other.ask("GET k")).isEqualTo(NOAUTH);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AUTH hunter",
                "AUTH hunter22",
                "AUTH ''",
                "AUTH",
                "AUTH anna hunter2",
                "AUTH default hunter2 more",
                "HELLO 3 AUTH default wrong",
                "HELLO 3 AUTH hunter2",
                "HELLO 3 AUTH default hunter2 OTHER",
                "HELLO 4 AUTH default hunter2"
            })
    void aWrongLoginAdmitsNobody(String login) throws IOException {
        assertThat(wire.ask(login)).startsWith("-").doesNotContain("hunter");
        assertThat(wire.ask("GET k")).isEqualTo(NOAUTH);
    }

    @Test
    void aLargeRequestMayFollowTheLoginInOnePipeline() throws IOException {
        wire.send(Wire.request(List.of("AUTH", PASSWORD)) + Wire.request(List.of("SET", "k", "v".repeat(100_000))));

        assertThat(wire.lines(2)).containsExactly("+OK", "+OK");
    }

    @Test
    void aLargeValueIsRefusedBeforeItArrives() throws IOException {
        assertThat(wire.ask("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + Login.MAX_INPUT))
                .isEqualTo(TOO_MUCH);
        assertThat(wire.line()).isNull();
    }

    @Test
    void aLineWithoutAnEndIsRefusedEarly() throws IOException {
        wire.send("x".repeat(Login.MAX_INPUT + 1));

        assertThat(wire.line()).isEqualTo(TOO_MUCH);
    }

    @Test
    void manySmallRequestsEndTheConnection() throws IOException {
        wire.send("a\n".repeat(200));

        assertThat(wire.lines(200)).startsWith(NOAUTH).contains(TOO_MUCH).endsWith((String) null);
    }

    @Test
    void aConnectionThatDoesNotLogInFreesItsPlace() {
        for (boolean logsIn : List.of(false, true)) {
            EmbeddedChannel channel = new EmbeddedChannel();
            channel.freezeTime();
            Login login = new Login(Optional.of(PASSWORD));
            login.closeIfLate(channel);
            if (logsIn) {
                assertThat(login.auth(new Request(List.of(new byte[0], PASSWORD.getBytes(StandardCharsets.UTF_8)))))
                        .isEqualTo(Reply.OK);
            }
            channel.advanceTimeBy(Login.MAX_SECONDS, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();

            assertThat(channel.isOpen()).isEqualTo(logsIn);
        }
    }

    @Test
    void aServerWithoutAPasswordAnswersLikeRedis() throws IOException {
        try (RedisServer open = new RedisServer(replica, RedisServer.Limits.DEFAULT);
                Wire client = new Wire(listen(open))) {
            assertThat(client.ask("AUTH any")).startsWith("-ERR AUTH <password> called without any password");
            assertThat(client.ask("AUTH default any")).isEqualTo("+OK");
            assertThat(client.ask("SET k v")).isEqualTo("+OK");
        }
    }

    @Test
    void jedisLogsIn() {
        try (Jedis jedis = new Jedis("127.0.0.1", port)) {
            assertThatThrownBy(() -> jedis.get("k")).isInstanceOf(JedisAccessControlException.class);
            jedis.auth(PASSWORD);
            assertThat(jedis.incr("n")).isOne();
        }
    }
}
