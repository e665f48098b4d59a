package io.quorate.examples.kv.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.internal.PlatformDependent;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.examples.kv.Glob;
import io.quorate.examples.kv.KvStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

@Timeout(30)
@Tag("slow")
class RedisServerTest {
    private final InProcessReplica replica = new InProcessReplica();
    private final RedisServer server = new RedisServer(replica, new RedisServer.Limits(3, 4, 1 << 20));
    private int port;

    @BeforeEach
    void listen() throws IOException {
        port = server.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .getPort();
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void aRealClientIsServed() {
        try (Jedis jedis = new Jedis("127.0.0.1", port)) {
            assertThat(jedis.ping()).isEqualTo("PONG");
            assertThat(jedis.set("k", "v")).isEqualTo("OK");
            assertThat(jedis.set("k", "w", SetParams.setParams().nx())).isNull();
            assertThat(jedis.get("k")).isEqualTo("v");
            assertThat(jedis.get("absent")).isNull();
            assertThat(jedis.incrBy("n", 41)).isEqualTo(41);
            assertThat(jedis.incr("n")).isEqualTo(42);
            assertThat(jedis.append("k", "!")).isEqualTo(2);
            assertThat(jedis.mset("a", "1", "b", "2")).isEqualTo("OK");
            assertThat(jedis.mget("a", "x", "b")).containsExactly("1", null, "2");
            assertThat(jedis.keys("[ab]")).containsExactly("a", "b");
            assertThat(jedis.del("a", "b", "c")).isEqualTo(2);
            assertThat(jedis.dbSize()).isEqualTo(2);
            assertThat(jedis.configGet("save")).containsEntry("save", "");
            assertThat(jedis.info("quorate")).isEqualTo("""
                    # Quorate\r
                    node:n1\r
                    role:follower\r
                    leader:n2\r
                    protocol:omnipaxos\r
                    epoch:0\r
                    decided:8\r
                    applied:7\r
                    """);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '`',
            value = {
                "nope a b => -ERR unknown command 'nope', with args beginning with: 'a' 'b'",
                "GET => -ERR wrong number of arguments for 'get' command",
                "get a b => -ERR wrong number of arguments for 'get' command",
                "MSET a 1 b => -ERR wrong number of arguments for 'mset' command",
                "PING a b => -ERR wrong number of arguments for 'ping' command",
                "SET k v NX XX => -ERR syntax error",
                "SET k v EX 10 => -ERR syntax error",
                "INCRBY k one => -ERR value is not an integer or out of range",
                "INCRBY k 9223372036854775808 => -ERR value is not an integer or out of range",
                "CLIENT WHAT => -ERR unknown subcommand 'WHAT'. Try CLIENT HELP.",
                "CONFIG SET a b => -ERR unknown subcommand 'SET'. Try CONFIG HELP.",
                "CONFIG GET => -ERR wrong number of arguments for 'config|get' command",
                "HELLO 4 => -NOPROTO unsupported protocol version",
                "HELLO 2 => *14",
                "HELLO 3 => %7",
                "SELECT 0 => +OK",
                "SELECT 1 => -ERR DB index is out of range",
                "DECR k => :-1",
                "DECRBY k -7 => :7",
                "DECRBY k -9223372036854775808 => -ERR decrement would overflow",
                "SCAN 7 => -ERR invalid cursor",
                "SCAN 0 MATCH => -ERR syntax error",
                "SCAN 0 COUNT 0 => -ERR syntax error",
                "EXEC => -ERR EXEC without MULTI",
                "DISCARD => -ERR DISCARD without MULTI",
                "CLIENT ID => :1",
                "COMMAND COUNT => :30",
                "echo 'a b' => $3",
                "echo \"\\x41\\n\" => $2",
                "quit => +OK"
            })
    void answersAsRedisDoes(String request, String answer) throws IOException {
        try (Wire wire = new Wire(port)) {
            wire.send(request + "\r\n");
            assertThat(wire.line().strip()).isEqualTo(answer);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '`',
            value = {
                "*1000000000\\r\\n => -ERR Protocol error: invalid multibulk length",
                "*2\\r\\n$4\\r\\nECHO\\r\\n$524289\\r\\n => -ERR Protocol error: invalid bulk length",
                "*2\\r\\n$4\\r\\nECHO\\r\\n$-1\\r\\n => -ERR Protocol error: invalid bulk length",
                "*2\\r\\n*1\\r\\n => -ERR Protocol error: expected '$', got '*'",
                "*1x\\r\\n => -ERR Protocol error: invalid multibulk length",
                "*-\\r\\n => -ERR Protocol error: invalid multibulk length",
                "*+1\\r\\n => -ERR Protocol error: invalid multibulk length",
                "*9999999999\\r\\n => -ERR Protocol error: invalid multibulk length",
                "*1\\r\\n:1\\r\\n => -ERR Protocol error: expected '$', got ':'",
                "$1\\r\\nx\\r\\n => -ERR Protocol error: expected '*' or an inline command",
                "echo \"a\\r\\n => -ERR Protocol error: unbalanced quotes in request"
            })
    void aViolationIsAnsweredAndEndsTheConnection(String request, String answer) throws IOException {
        try (Wire wire = new Wire(port)) {
            wire.send("PING\r\n" + request.replace("\\r\\n", "\r\n"));
            assertThat(wire.line()).isEqualTo("+PONG");
            assertThat(wire.line()).isEqualTo(answer);
            assertThat(wire.line()).isNull();
        }
    }

    @Test
    void aRequestOfManyLargeWordsIsRefusedBeforeItIsRead() throws IOException {
        String word = "$" + KvStore.MAX_VALUE + "\r\n" + "x".repeat(KvStore.MAX_VALUE) + "\r\n";
        try (Wire wire = new Wire(port)) {
            wire.send("*5\r\n$4\r\nMSET\r\n" + word + word.substring(0, word.length() / 2));
            assertThat(wire.line()).startsWith("-ERR Protocol error: too big request");
        }
    }

    @Test
    void emptyRequestsGetNoAnswer() throws IOException {
        try (Wire wire = new Wire(port)) {
            wire.send("\r\n*0\r\n*-1\r\n  \r\n\1\r\nPING\r\n");
            assertThat(wire.line()).isEqualTo("+PONG");
        }
    }

    @Test
    void whatGoesWrongSaysWhetherItWasApplied() {
        try (Jedis jedis = new Jedis("127.0.0.1", port)) {
            expect(jedis, new Outcome.Dropped<>("no leader is known"), "CLUSTERDOWN not applied: no leader is known");
            expect(jedis, new Outcome.Unknown<>("closed"), "UNKNOWN may have been applied: closed");
            expect(
                    jedis,
                    new Outcome.Overloaded<>(9, 8),
                    "TRYAGAIN not applied: too many commands are waiting, 9 of at most 8 bytes");
            expect(
                    jedis,
                    new Outcome.NotLeader<>(Optional.of(NodeId.of("n2"))),
                    "READONLY not applied: this node does not forward commands, ask n2");
            replica.recover();
            assertThat(jedis.get("k")).isNull();
        }
    }

    private void expect(Jedis jedis, Outcome<io.quorate.examples.kv.Reply> outcome, String text) {
        replica.failWith(outcome);
        assertThatThrownBy(() -> jedis.set("k", "v"))
                .isInstanceOf(JedisDataException.class)
                .hasMessage(text);
    }

    @Test
    void aPipelineIsAnsweredInOrder() {
        try (Jedis jedis = new Jedis("127.0.0.1", port)) {
            Pipeline pipeline = jedis.pipelined();
            List<Response<Long>> counts = new ArrayList<>();
            List<Response<String>> reads = new ArrayList<>();
            for (int i = 0; i < 1_000; i++) {
                counts.add(pipeline.incr("n"));
                reads.add(pipeline.get("n"));
            }
            pipeline.sync();
            for (int i = 0; i < 1_000; i++) {
                assertThat(counts.get(i).get()).isEqualTo(i + 1);
                assertThat(reads.get(i).get()).isEqualTo(Integer.toString(i + 1));
            }
        }
    }

    @Test
    void aReadWaitsForTheWritesBeforeItAndAWriteForTheReads() throws IOException {
        replica.hold();
        try (Wire wire = new Wire(port)) {
            wire.send("SET k a\r\nGET k\r\n");
            await().until(() -> replica.seen().size() == 1);
            replica.releaseOne();
            await().until(() -> replica.seen().size() == 2);
            replica.releaseOne();
            assertThat(wire.lines(3)).containsExactly("+OK", "$1", "a");
            wire.send("GET k\r\nSET k b\r\nGET k\r\nPING\r\n");
            await().until(() -> replica.seen().size() == 3);
            assertThat(replica.seen()).containsExactly("propose SET", "read GET", "read GET");
            replica.release();
            assertThat(wire.lines(6)).containsExactly("$1", "a", "+OK", "$1", "b", "+PONG");
        }
    }

    @Test
    void questionsNeverGoIntoTheLog() throws IOException {
        try (Wire wire = new Wire(port)) {
            wire.send("SET k a\r\nKEYS *\r\nMGET k\r\nKEYS " + "*".repeat(Glob.MAX_PATTERN + 1) + "\r\n");
            assertThat(wire.lines(7)).containsExactly("+OK", "*1", "$1", "k", "*1", "$1", "a");
            assertThat(wire.line()).isEqualTo("-ERR pattern of more than 1024 bytes");
            assertThat(replica.seen()).containsExactly("propose SET", "read KEYS", "read MGET");
        }
    }

    /** Unsent replies share the values in the store and do not copy them. */
    @Test
    void clientsThatReadNothingTakeLittleMemory() throws IOException {
        String value = "x".repeat(KvStore.MAX_VALUE);
        try (Jedis jedis = new Jedis("127.0.0.1", port);
                Wire slow = new Wire(port);
                Wire slower = new Wire(port)) {
            jedis.set("k", value);
            long before = PlatformDependent.usedDirectMemory();
            String question = "MGET" + " k".repeat(200) + "\r\n";
            slow.send(question + "PING\r\n");
            slower.send(question);
            await().until(() -> replica.seen().size() == 3);
            assertThat(jedis.get("k")).isEqualTo(value);
            assertThat(PlatformDependent.usedDirectMemory() - before).isLessThan(32 << 20);
            assertThat(slow.line()).isEqualTo("*200");
            for (int i = 0; i < 200; i++) {
                assertThat(slow.line()).isEqualTo("$" + value.length());
                assertThat(slow.line()).hasSize(value.length());
            }
            assertThat(slow.line()).isEqualTo("+PONG");
        }
    }

    @Test
    void unfinishedRequestsOfAllClientsShareOneLimit() {
        ByteBuf half = Unpooled.copiedBuffer(
                "*2\r\n$4\r\nECHO\r\n$524288\r\n" + "x".repeat(524_287), StandardCharsets.US_ASCII);
        RequestMemory memory = new RequestMemory(800_000);
        EmbeddedChannel first = new EmbeddedChannel(new RequestDecoder(memory, new Login(Optional.empty())));
        EmbeddedChannel second = new EmbeddedChannel(new RequestDecoder(memory, new Login(Optional.empty())));
        first.writeInbound(half.copy());
        assertThatThrownBy(() -> second.writeInbound(half.copy())).hasMessageContaining("too many requests are open");
        second.close();
        first.writeInbound(Unpooled.copiedBuffer("x\r\n", StandardCharsets.US_ASCII));
        assertThat(first.<Request>readInbound().size()).isEqualTo(2);
        EmbeddedChannel third = new EmbeddedChannel(new RequestDecoder(memory, new Login(Optional.empty())));
        third.writeInbound(half);
        assertThat(memory.isExhausted()).isFalse();
    }

    @Test
    void anAnnouncedLengthTakesNoMemory() {
        RequestDecoder requests = new RequestDecoder(new RequestMemory(1 << 20), new Login(Optional.empty()));
        EmbeddedChannel channel = new EmbeddedChannel(requests);
        channel.writeInbound(Unpooled.copiedBuffer("*2\r\n$4\r\nECHO\r\n$524288\r\nxyz", StandardCharsets.US_ASCII));
        assertThat(requests.heldBytes()).isLessThan(1_000);
        channel.writeInbound(Unpooled.copiedBuffer("x".repeat(524_285) + "\r\n", StandardCharsets.US_ASCII));
        Request request = channel.readInbound();
        assertThat(request.text(1)).startsWith("xyzx").hasSize(524_288);
    }

    @Test
    void decodingASmallRequestAllocatesLittle() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        ByteBuf requests = Unpooled.copiedBuffer(
                "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n".repeat(1_000), StandardCharsets.US_ASCII);
        EmbeddedChannel channel =
                new EmbeddedChannel(new RequestDecoder(new RequestMemory(1 << 20), new Login(Optional.empty())));
        channel.writeInbound(requests.copy()); // Loads the classes.
        long before = threads.getCurrentThreadAllocatedBytes();
        channel.writeInbound(requests);
        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / 1_000).isLessThan(1_500);
        assertThat(channel.inboundMessages()).hasSize(2_000);
    }

    @Test
    void noMoreIsReadFromAClientWithManyOpenRequests() throws IOException {
        replica.hold();
        try (Wire wire = new Wire(port)) {
            for (int i = 0; i < 4; i++) {
                wire.send("INCR n\r\n");
                int sent = i + 1;
                await().until(() -> replica.seen().size() == sent);
            }
            wire.send("INCR n\r\n");
            try (Wire other = new Wire(port)) {
                other.send("GET n\r\n");
                await().until(() -> replica.seen().contains("read GET"));
                other.send("PING\r\n");
                assertThat(replica.seen()).filteredOn("propose INCRBY"::equals).hasSize(4);
            }
            replica.release();
            assertThat(wire.lines(5)).containsExactly(":1", ":2", ":3", ":4", ":5");
        }
    }

    @Test
    void oneClientTooManyIsToldSo() throws IOException {
        try (Wire first = new Wire(port);
                Wire second = new Wire(port);
                Wire third = new Wire(port)) {
            for (Wire wire : List.of(first, second, third)) {
                wire.send("PING\r\n");
                assertThat(wire.line()).isEqualTo("+PONG");
            }
            try (Wire fourth = new Wire(port)) {
                assertThat(fourth.line()).isEqualTo("-ERR max number of clients reached");
                assertThat(fourth.line()).isNull();
            }
        }
    }

    @Test
    void quitAnswersWhatCameBefore() throws IOException {
        replica.hold();
        try (Wire wire = new Wire(port)) {
            wire.send("INCR n\r\nQUIT\r\nINCR n\r\n");
            await().until(() -> replica.seen().size() == 1);
            replica.release();
            assertThat(wire.lines(3)).containsExactly(":1", "+OK", null);
            assertThat(replica.seen()).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST / HTTP/1.1", "host: 127.0.0.1"})
    void anHttpRequestEndsTheConnectionBeforeItsBody(String line) throws IOException {
        try (Wire wire = new Wire(port)) {
            wire.send("PING\r\n" + line + "\r\n\r\nSET k v\r\n");
            assertThat(wire.lines(2)).containsExactly("+PONG", null);
            assertThat(replica.seen()).isEmpty();
        }
    }

    @Test
    void aClientThatClosesItsOutputGetsItsReplies() throws IOException {
        replica.hold();
        try (Wire wire = new Wire(port)) {
            wire.send("INCR n\r\nGET n\r\nINCR n");
            wire.closeOutput();
            await().until(() -> replica.seen().size() == 1);
            replica.release();
            assertThat(wire.lines(4)).containsExactly(":1", "$1", "1", null);
        }
    }

    @Test
    void aLastReplyThatFillsTheSocketArrivesWhole() throws IOException {
        String large = "x".repeat(70_000);
        try (Wire wire = new Wire(port)) {
            wire.send(Wire.request(List.of("SET", "k", large)));
            assertThat(wire.line()).isEqualTo("+OK");
            replica.hold();
            wire.send("GETSET k small\r\n");
            wire.closeOutput();
            await().until(() -> replica.seen().size() == 2);
            replica.release();
            assertThat(wire.lines(3)).containsExactly("$70000", large, null);
        }
    }

    /** Most clients send a whole pipeline before they read, and some send it again if that fails. */
    @Test
    void aClientCanFinishARefusedRequestAndReadItsReplies() throws IOException {
        try (Wire wire = new Wire(port)) {
            int length = 16 << 20;
            wire.send("INCR n\r\n*2\r\n$4\r\nECHO\r\n$" + length + "\r\n" + "x".repeat(length) + "\r\nINCR n\r\n");
            assertThat(wire.lines(3)).containsExactly(":1", "-ERR Protocol error: invalid bulk length", null);
            assertThat(replica.seen()).hasSize(1);
        }
    }

    @Test
    void aClosingServerAnswersItsOpenRequests() throws Exception {
        replica.hold();
        try (Wire busy = new Wire(port);
                Wire idle = new Wire(port)) {
            assertThat(idle.ask("PING")).isEqualTo("+PONG");
            busy.send("INCR n\r\n");
            await().until(() -> replica.seen().size() == 1);
            FutureTask<Void> closed = new FutureTask<>(server::close, null);
            Thread closing = new Thread(closed);
            closing.start();
            assertThat(idle.line()).isNull();
            // An earlier reply could overtake a close that does not wait for it.
            await().until(() -> closing.getState() == Thread.State.TIMED_WAITING || closed.isDone());
            replica.release();
            assertThat(busy.lines(2)).containsExactly(":1", null);
            closed.get();
        }
    }

    @Test
    void anExceptionInsteadOfAnOutcomeLeavesAWriteUnknown() throws IOException {
        replica.hideNextResult(() -> CompletableFuture.failedFuture(new IllegalStateException("broken")));
        try (Wire wire = new Wire(port)) {
            assertThat(wire.ask("INCR n")).startsWith("-UNKNOWN may have been applied: internal error");
        }
    }

    @Test
    void eachReplyUsesTheProtocolOfItsRequest() throws IOException {
        replica.hold();
        try (Wire wire = new Wire(port)) {
            wire.send("GET k\r\nHELLO 3\r\nHELLO 2 WHAT\r\nMGET k\r\nCONFIG GET maxmemory\r\n");
            await().until(() -> replica.seen().size() == 2);
            replica.release();
            assertThat(wire.reply()).isEqualTo("$-1");
            assertThat(wire.reply()).startsWith("%7 ").contains("proto :3");
            assertThat(wire.reply()).startsWith("-ERR Syntax error");
            assertThat(wire.reply()).isEqualTo("*1 _");
            assertThat(wire.reply()).isEqualTo("%1 $9 maxmemory $1 0");
        }
    }

    @Test
    void scanReturnsAllMatchingKeysAtOnce() throws IOException {
        try (Wire wire = new Wire(port)) {
            wire.ask("MSET a1 v a2 v b v");
            assertThat(wire.ask("SCAN 0 COUNT 1 MATCH a* TYPE string")).isEqualTo("*2 $1 0 *2 $2 a1 $2 a2");
            assertThat(wire.ask("SCAN 0 TYPE list")).isEqualTo("*2 $1 0 *0");
        }
    }

    @Test
    void anInlineCommandKeepsBytesThatAreNoText() throws IOException {
        try (Wire wire = new Wire(port)) {
            assertThat(wire.ask("ECHO \377\205")).isEqualTo("$2 \377\205");
        }
    }

    @Test
    void anAddressInUseIsRefused() {
        try (RedisServer second = new RedisServer(replica, RedisServer.Limits.DEFAULT)) {
            assertThatThrownBy(() -> second.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("Address already in use");
        }
    }
}
