package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.spi.Hello;
import io.quorate.spi.tls.Credentials;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program without a certificate begins one handshake after the other. Members must still connect and send. */
@Tag("slow")
final class HandshakeStormTest extends TcpCase {
    @TempDir
    private Path directory;

    /** Records a ClientHello, which costs the attacker nothing to repeat. */
    private static byte[] clientHello(Credentials stranger) throws IOException {
        var engine = stranger.engine(true);
        var target = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), target);
        byte[] hello = new byte[target.flip().remaining()];
        target.get(hello);
        return hello;
    }

    @Test
    void membersConnectDuringAStorm() throws Exception {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        TlsCase certificates = new TlsCase(directory);
        Settings settings = new Settings();
        settings.maxHandshakes = 8;
        TransportNode node = node(
                N1,
                FreePorts.address(),
                settings.tls(certificates.node("n1"), false).build());
        node.start();
        byte[] hello = clientHello(Credentials.read(new TlsCase(directory).node("n2")));
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicInteger begun = new AtomicInteger();
        Thread storm = new Thread(() -> attack(node.hello().address(), hello, isOver, begun), "storm");
        storm.start();
        try {
            await("the storm has begun", () -> begun.get() > 100);
            for (int i = 0; i < 3; i++) {
                TransportNode peer = node(
                        N2,
                        FreePorts.address(),
                        new Settings().tls(certificates.node("n2"), false).build());
                peer.start();
                peer.dial(node);
                peer.awaitConnected(N1);
                peer.send(N1, "peer " + i);
                node.awaitText("peer " + i);
                peer.close();
            }
        } finally {
            isOver.set(true);
            storm.join();
        }
        assertThat(begun.get()).isGreaterThan(100);
    }

    /** If each new connection replaced the oldest one, a crowd that keeps retrying would never get in. */
    @Test
    void aCrowdDoesNotInterruptTheOldestHandshakesWithTls() throws IOException {
        TlsCase certificates = new TlsCase(directory);
        Settings settings = new Settings();
        settings.maxHandshakes = 4;
        TransportNode node = start(N1, settings.tls(certificates.node("n1"), false));
        byte[] hello = clientHello(Credentials.read(certificates.node("n2")));
        List<RawSocket> crowd = new ArrayList<>();
        try {
            for (int i = 0; i < 10; i++) {
                crowd.add(RawSocket.dial(node.hello().address()).send(hello));
                crowd.get(i).read(1);
            }
            crowd.subList(2, 8).forEach(RawSocket::awaitClosed);
            assertThat(counters(node).broken.sum()).as("the closed connections").isEqualTo(6);
        } finally {
            crowd.forEach(HandshakeStormTest::close);
        }
    }

    /** A connection whose handshake waits for the worker. */
    private record Waiting(SSLEngine engine, EmbeddedChannel channel, Runnable task) {
        void close() {
            var unused = channel.pipeline().firstContext().close();
            channel.runPendingTasks();
        }

        /** Throws the errors that no handler takes. Netty would log each of them. */
        void finishTask() {
            task.run();
            channel.runPendingTasks();
            channel.checkException();
        }
    }

    private Waiting waitingHandshake() throws IOException {
        Credentials own = Credentials.read(new TlsCase(directory).node("n1"));
        SSLEngine engine = own.engine(false);
        List<Runnable> tasks = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel(new BoundedTlsHandler(engine, tasks::add));
        channel.writeInbound(Unpooled.wrappedBuffer(clientHello(own)));
        return new Waiting(engine, channel, tasks.get(0));
    }

    @Test
    void aWaitingHandshakeKeepsFewBytes() throws IOException {
        Waiting waiting = waitingHandshake();
        byte[] more = new byte[BoundedTlsHandler.MAX_HANDSHAKE_BYTES];
        assertThatThrownBy(() -> waiting.channel.writeInbound(Unpooled.wrappedBuffer(more)))
                .hasMessageContaining("the handshake exceeds");
        waiting.close();
        waiting.finishTask();
    }

    /** The worker holds the lock of the engine while it computes, so the event loop would wait for it. */
    @Test
    void theEndOfAnUnfinishedHandshakeDoesNotUseTheEngine() throws IOException {
        Waiting waiting = waitingHandshake();
        waiting.close();
        assertThat(waiting.engine.isInboundDone()).isFalse();
        waiting.finishTask();
    }

    @Test
    void aBusyWorkerForgetsClosedConnectionsAndPrefersLowRanks() {
        CompletableFuture<Void> busy = new CompletableFuture<>();
        List<Integer> done = new CopyOnWriteArrayList<>();
        try (TlsWorker worker = new TlsWorker("busy")) {
            worker.execute(TlsWorker.FIRST, new EmbeddedChannel(), busy::join);
            for (int i = 0; i < 10; i++) {
                EmbeddedChannel closed = new EmbeddedChannel();
                worker.execute(64, closed, () -> {});
                closed.finish();
            }
            List.of(2, 1).forEach(rank -> worker.execute(rank, new EmbeddedChannel(), () -> done.add(rank)));
            assertThat(worker.waiting()).isEqualTo(2);
            busy.complete(null);
            await("both tasks", () -> done.size() == 2);
            assertThat(done).containsExactly(1, 2);
        }
    }

    /** Each address of the attacker has only one handshake, and that of the peer is the oldest. */
    @Test
    void manyHostsDoNotInterruptTheHandshakeOfAPeer() throws IOException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        Settings settings = new Settings();
        settings.maxHandshakes = 2;
        TransportNode node = start(N1, settings);
        node.dial(start(N2, new Settings()));
        node.awaitConnected(N2);
        String address = node.hello().address();
        List<RawSocket> strangers = new ArrayList<>();
        try (RawSocket peer = RawSocket.dial(address)) {
            for (int host = 2; host < 6; host++) {
                strangers.add(RawSocket.dial(address, "127.0.0." + host));
            }
            strangers.get(1).awaitClosed();
            peer.enter(RawSocket.hello("orders", "n2", 1), "n1");
        } finally {
            strangers.forEach(HandshakeStormTest::close);
        }
    }

    /** Each connection that this node opens costs a handshake and two log lines. */
    @Test
    void aNodeThatConnectsAllTheTimeIsNotDialedAllTheTime() throws IOException {
        Settings settings = new Settings();
        settings.redialMin = LONG;
        settings.redialMax = LONG;
        TransportNode node = start(N1, settings);
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(300);
            node.transport().dial(Map.of(N2, "127.0.0.1:" + server.getLocalPort()));
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 20; i++) {
                            closeAndConnectBack(server, node);
                        }
                    })
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    private static void closeAndConnectBack(ServerSocket server, TransportNode node) throws IOException {
        Hello n2 = RawSocket.hello("orders", "n2", 1);
        try (RawSocket dialed = new RawSocket(server.accept())) {
            dialed.welcome(n2).finish();
        }
        RawSocket.dial(node.hello().address()).enter(n2, "n1").close();
    }

    /** Keeps the last connections open, so that the node must choose. */
    private static void attack(String address, byte[] hello, AtomicBoolean isOver, AtomicInteger begun) {
        List<RawSocket> open = new ArrayList<>();
        while (!isOver.get()) {
            try {
                open.add(RawSocket.dial(address, "127.0.0.2").send(hello));
                begun.incrementAndGet();
                if (open.size() > 20) {
                    open.remove(0).close();
                }
            } catch (IOException e) {
                // The node has closed this connection already.
                begun.incrementAndGet();
            }
        }
        open.forEach(HandshakeStormTest::close);
    }

    private static void close(RawSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
