package io.quorate.examples.kv.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Outcome;
import io.quorate.examples.kv.KvStore;
import io.quorate.examples.kv.KvTransaction;
import io.quorate.internal.format.Application;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class TransactionTest {
    private static final String ABORTED = "-EXECABORT Transaction discarded because of previous errors.";

    private final InProcessReplica replica = new InProcessReplica();
    /** A transaction may be larger than the limit for the open requests of a client. */
    private final RedisServer server = new RedisServer(replica, new RedisServer.Limits(9, 4, 1_000, 1_800_000));

    private int port;
    private Wire wire;

    @BeforeEach
    void connect() throws IOException {
        port = server.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .getPort();
        wire = new Wire(port);
    }

    @AfterEach
    void close() throws IOException {
        wire.close();
        server.close();
    }

    private void begin(String... commands) throws IOException {
        assertThat(wire.ask("MULTI")).isEqualTo("+OK");
        for (String command : commands) {
            assertThat(wire.ask(command)).isEqualTo("+QUEUED");
        }
    }

    private static String largeSet() {
        return Wire.request(List.of("SET", "k", "x".repeat(KvStore.MAX_VALUE)));
    }

    @Test
    void allCommandsAreOneProposal() throws IOException {
        begin("SET k 1", "PING", "INCR k", "GET k");
        assertThat(replica.seen()).isEmpty();
        assertThat(wire.ask("EXEC")).isEqualTo("*4 +OK +PONG :2 $1 2");
        assertThat(replica.seen()).containsExactly("propose transaction");
        assertThat(wire.ask("INCR k")).isEqualTo(":3");
    }

    @Test
    void aTransactionWaitsForTheReadsBeforeIt() throws IOException {
        replica.hold();
        wire.send("GET k\r\nMULTI\r\nSET k v\r\nEXEC\r\n");
        await().until(() -> !replica.seen().isEmpty());
        assertThat(replica.seen()).containsExactly("read GET");
        replica.release();
        assertThat(wire.lines(5)).containsExactly("$-1", "+OK", "+QUEUED", "*1", "+OK");
    }

    @Test
    void anErrorAmongTheRepliesSaysThatTheOtherCommandsWereApplied() throws IOException {
        begin("SET k text", "INCR k", "INCR n");
        assertThat(wire.ask("EXEC"))
                .isEqualTo("*3 +OK -ERR value is not an integer or out of range"
                        + " (the transaction was applied, except for its commands with an error) :1");
    }

    @Test
    void discardAppliesNothing() throws IOException {
        begin("INCR n");
        assertThat(wire.ask("DISCARD")).isEqualTo("+OK");
        begin();
        assertThat(wire.ask("EXEC")).isEqualTo("*0");
        assertThat(replica.seen()).isEmpty();
    }

    @Test
    void aConnectionThatEndsBeforeExecAppliesNothing() throws IOException {
        begin("INCR n");
        wire.closeOutput();
        assertThat(wire.line()).isNull();
        assertThat(replica.seen()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NOPE",
                "GET",
                "SET n 1 ex 9",
                "KEYS *",
                "SCAN 0",
                "WATCH n",
                "HELLO 3",
                "CONFIG GET save",
                "CLIENT ID"
            })
    void aRefusedCommandAbortsOnlyItsTransaction(String refused) throws IOException {
        begin("INCR n");
        assertThat(wire.ask(refused)).startsWith("-ERR ");
        assertThat(wire.ask("UNWATCH")).isEqualTo("+QUEUED");
        assertThat(wire.ask("INCR n")).isEqualTo("+QUEUED");
        assertThat(wire.ask("EXEC")).isEqualTo(ABORTED);
        begin("INCR n");
        assertThat(wire.ask("EXEC")).isEqualTo("*1 :1");
    }

    @Test
    void aTransactionAfterWatchAppliesNothing() throws IOException {
        assertThat(wire.ask("WATCH n")).startsWith("-ERR WATCH is not supported");
        begin("UNWATCH", "INCR n");
        assertThat(wire.ask("EXEC")).startsWith("-EXECABORT").contains("WATCH");
        wire.ask("WATCH n");
        assertThat(wire.ask("UNWATCH")).isEqualTo("+OK");
        begin("INCR n");
        assertThat(wire.ask("EXEC")).isEqualTo("*1 :1");
    }

    @Test
    void tooManyBytesAbortATransaction() throws IOException {
        begin();
        wire.send(largeSet() + largeSet());
        assertThat(wire.reply()).isEqualTo("+QUEUED");
        assertThat(wire.reply()).startsWith("-ERR the transaction is too large and will not be applied");
        assertThat(wire.ask("EXEC")).isEqualTo(ABORTED);
        assertThat(replica.seen()).isEmpty();
    }

    @Test
    void tooManyAppendsAbortATransaction() throws IOException {
        begin(Stream.generate(() -> "APPEND k v").limit(Transaction.MAX_APPENDS).toArray(String[]::new));
        assertThat(wire.ask("APPEND k v")).startsWith("-ERR the transaction is too large");
        assertThat(wire.ask("EXEC")).isEqualTo(ABORTED);
    }

    @Test
    void openTransactionsCountTowardsTheMemoryOfAllClients() throws IOException {
        try (Wire second = new Wire(port);
                Wire third = new Wire(port);
                Wire fourth = new Wire(port)) {
            for (Wire client : List.of(wire, second, third)) {
                client.send("MULTI\r\n" + largeSet());
                assertThat(client.lines(2)).containsExactly("+OK", "+QUEUED");
            }
            fourth.send(largeSet());
            assertThat(fourth.line()).contains("too many requests are open");
        }
    }

    /** DECR grows most on its way to the log, where it is an INCRBY with a second argument. */
    @ParameterizedTest
    @ValueSource(ints = {0, 200, 20_000})
    void theLargestTransactionFitsIntoALogEntry(int keyLength) {
        CommandTable table = new CommandTable(replica::status);
        ClientInfo client = new ClientInfo(1, new Login(Optional.empty()));
        Request request = new Request(List.of("DECR".getBytes(StandardCharsets.US_ASCII), new byte[keyLength]));
        client.transaction().begin();
        for (long left = Transaction.MAX_BYTES; left >= request.weight(); left -= request.weight()) {
            table.call(request, client);
        }
        KvTransaction largest = ((Call.Exec) client.transaction().exec()).transaction();
        assertThat(new Application<>(KvTransaction.MACHINE).commands().encode(largest).length)
                .isBetween(1 << 19, 1 << 20);
    }

    @Test
    void execSaysWhetherTheTransactionMayHaveBeenApplied() throws IOException {
        replica.failWith(new Outcome.Unknown<>("no quorum"));
        begin("INCR n");
        assertThat(wire.ask("EXEC")).isEqualTo("-UNKNOWN may have been applied: no quorum");
        replica.failWith(new Outcome.Dropped<>("no leader"));
        begin("INCR n");
        assertThat(wire.ask("EXEC")).isEqualTo("-CLUSTERDOWN not applied: no leader");
    }
}
