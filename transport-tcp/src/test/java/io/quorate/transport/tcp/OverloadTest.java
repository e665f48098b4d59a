package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.wire.WireOutput;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/**
 * One program uses too many connections, too much memory or too many log lines. The nodes of the cluster must not be
 * affected.
 */
@Tag("slow")
@Isolated("counts the lines of a logger that other tests use")
final class OverloadTest extends TcpCase {
    private static final int MIB = 1 << 20;

    private final Settings settings = new Settings();
    private final List<RawSocket> hostile = new ArrayList<>();

    private RawSocket attack(TransportNode node) throws IOException {
        return attack(node, "127.0.0.1");
    }

    private RawSocket attack(TransportNode node, String from) throws IOException {
        RawSocket socket = RawSocket.dial(node.hello().address(), from);
        hostile.add(socket);
        return socket;
    }

    @AfterEach
    void closeHostile() throws IOException {
        for (RawSocket socket : hostile) {
            socket.close();
        }
    }

    @Test
    void unfinishedFramesOfAllConnectionsShareOneLimit() throws IOException {
        settings.maxFrameBytes = MIB;
        TransportNode node = start(N1, settings);
        for (int i = 0; i < 30; i++) {
            attack(node)
                    .enter(RawSocket.hello("orders", "n" + (10 + i), 1), "n1")
                    .send(RawSocket.frame(MIB, 0, OutgoingFrame.DATA, new byte[MIB / 2 + 1]));
        }
        hostile.get(0).awaitClosed();
        TransportNode honest = start(N2, settings);
        honest.dial(node);
        honest.awaitConnected(N1);
        honest.transport().send(N1, List.of(ByteBuffer.allocate(MIB)));
        assertThat(node.awaitArrivals(1).get(0).frame().remaining()).isEqualTo(MIB);
        assertThat(counters(node).peakPartial.get()).isBetween(3L * MIB, 5L * MIB);
    }

    /** Otherwise, connections that break would soon leave no memory for other frames. */
    @Test
    void anUnfinishedFrameTakesNoMemoryAfterItsConnectionHasEnded() throws IOException {
        settings.maxFrameBytes = MIB;
        TransportNode node = start(N1, settings);
        for (int i = 0; i < 4; i++) {
            attack(node)
                    .enter(RawSocket.hello("orders", "n2", 1), "n1")
                    .send(RawSocket.frame(MIB, 0, OutgoingFrame.DATA, new byte[MIB / 2 + 1]))
                    .finish();
        }
        assertThat(counters(node).peakPartial.get()).isBetween(MIB - 1L, 2L * MIB);
    }

    /** Otherwise, peers with large frames could displace each other forever. */
    @Test
    void thePeerThatBeganFirstFinishesItsFrame() throws IOException {
        settings.maxFrameBytes = MIB;
        TransportNode node = start(N1, settings);
        List<String> peers = List.of("n2", "n3", "n4", "n5", "n6");
        Map<NodeId, String> addresses = new TreeMap<>();
        for (String peer : peers) {
            addresses.put(NodeId.of(peer), FreePorts.address());
        }
        node.transport().dial(addresses);
        byte[] frame = RawSocket.frame(OutgoingFrame.DATA, new byte[MIB]);
        for (String peer : peers) {
            attack(node).enter(RawSocket.hello("orders", peer, 1), "n1").sendUntilClosed(Arrays.copyOf(frame, MIB / 2));
            long held = Math.min(4L, hostile.size()) * MIB;
            await("half a frame is held", () -> counters(node).peakPartial.get() >= held);
        }
        hostile.get(4).awaitClosed();
        hostile.get(0).send(Arrays.copyOfRange(frame, MIB / 2, frame.length));
        assertThat(node.awaitArrivals(1).get(0).from().node()).isEqualTo(N2);
    }

    /** Refused frames must not permanently reduce the free space. */
    @Test
    void framesLeaveAgainAfterAnOverload() throws IOException {
        settings.maxFrameBytes = MIB;
        settings.queueBytes = 2 * MIB;
        TransportNode node = start(N1, settings);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            node.transport().dial(Map.of(N2, "127.0.0.1:" + server.getLocalPort()));
            try (RawSocket slow = new RawSocket(server.accept()).welcome(RawSocket.hello("orders", "n2", 1))) {
                node.awaitConnected(N2);
                int sent = 0;
                while (counters(node).lost.sum() < 100) {
                    node.transport().send(N2, List.of(ByteBuffer.allocate(MIB)));
                    sent++;
                }
                slow.readFrames(sent - 100);
                await("there is room again", () -> {
                    long lost = counters(node).lost.sum();
                    node.transport().send(N2, List.of(ByteBuffer.allocate(MIB)));
                    return counters(node).lost.sum() == lost;
                });
            }
        }
    }

    /** The buffer object of an empty part also uses memory, about 60 bytes. */
    @Test
    void thePartsOfWaitingFramesCount() {
        SendQueue queue = new SendQueue(new EmbeddedChannel(), MIB, new TcpCounters(), () -> {});
        List<ByteBuffer> parts = Collections.nCopies(1_000, ByteBuffer.allocate(0));
        int waiting = 0;
        while (queue.offer(OutgoingFrame.data(parts, 0))) {
            waiting++;
        }
        assertThat(waiting).as("waiting frames of 1,000 parts, in 1 MiB").isBetween(10, MIB / 60_000);
    }

    @Test
    void aQueueReportsRoomOnlyAfterARefusalAndOnlyOnce() {
        EmbeddedChannel channel = new EmbeddedChannel();
        AtomicInteger reports = new AtomicInteger();
        SendQueue queue = new SendQueue(channel, 1_500, new TcpCounters(), reports::incrementAndGet);
        Supplier<Boolean> offer = () -> queue.offer(OutgoingFrame.data(List.of(ByteBuffer.allocate(1_000)), 1_000));
        assertThat(offer.get()).isTrue();
        channel.runPendingTasks();
        assertThat(reports).hasValue(0);

        assertThat(List.of(offer.get(), offer.get(), offer.get())).containsExactly(true, false, false);
        assertThat(reports).hasValue(0);
        channel.runPendingTasks();
        assertThat(reports).hasValue(1);
        channel.finishAndReleaseAll();
    }

    @Test
    void anEmptyQueueTakesAFrameOfAnyNumberOfParts() {
        SendQueue queue = new SendQueue(new EmbeddedChannel(), MIB, new TcpCounters(), () -> {});
        List<ByteBuffer> parts = Collections.nCopies(100_000, ByteBuffer.allocate(0));
        assertThat(queue.offer(OutgoingFrame.data(parts, 0)))
                .as("the first frame")
                .isTrue();
        assertThat(queue.offer(OutgoingFrame.data(parts, 0)))
                .as("the second frame")
                .isFalse();
    }

    @Test
    void strangersTakeNoPlaceOfAPeer() throws IOException {
        settings.maxConnections = 2;
        TransportNode node = start(N1, settings);
        node.transport().dial(Map.of(N2, FreePorts.address()));
        for (String name : List.of("n8", "n9")) {
            attack(node).enter(RawSocket.hello("orders", name, 1), "n1");
        }
        attack(node).enter(RawSocket.hello("orders", "n2", 1), "n1").send(RawSocket.frame(1, new byte[] {'2'}));
        node.awaitText("2");
        assertThat(attack(node)
                        .send(RawSocket.greeting(RawSocket.hello("orders", "n7", 1), "n1"))
                        .answer())
                .isInstanceOf(Handshake.Refused.class);
    }

    @Test
    void strangersOfOneHostTakeNoPlaceOfAnother() throws IOException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        settings.maxConnections = 3;
        TransportNode node = start(N1, settings);
        for (String name : List.of("n7", "n8", "n9")) {
            attack(node).enter(RawSocket.hello("orders", name, 1), "n1");
        }
        attack(node, "127.0.0.2").enter(RawSocket.hello("orders", "n2", 1), "n1");
        hostile.get(0).awaitClosed();
        hostile.get(1).send(RawSocket.frame(1, new byte[] {'8'}));
        node.awaitText("8");
    }

    @Test
    void namesakesDoNotPushOutTheNodeThatAnswersAtTheAddress() throws IOException {
        TransportNode node = start(N1, settings);
        TransportNode real = start(N2, settings);
        node.dial(real);
        node.awaitConnected(N2);
        real.dial(node);
        real.awaitConnected(N1);
        for (int i = 0; i < 20; i++) {
            Hello namesake = RawSocket.hello("orders", "n2", 9, new UUID(7, i));
            attack(node).enter(namesake, "n1");
        }
        hostile.get(15).awaitClosed();
        hostile.get(19).send(RawSocket.frame(1, new byte[] {'x'}));
        node.awaitText("x");
        real.send(N1, "still here");
        node.awaitText("still here");
        assertThat(real.events()).containsExactly("+n1");
    }

    /** The connections of one host replace each other, and not one of another host that is slow. */
    @Test
    void aHostWithManyHandshakesInterruptsNoOther() throws IOException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        settings.maxHandshakes = 8;
        TransportNode node = start(N1, settings);
        RawSocket slow = attack(node);
        for (int i = 0; i < 30; i++) {
            attack(node, "127.0.0.2");
        }
        hostile.get(1).awaitClosed();
        slow.enter(RawSocket.hello("orders", "n2", 1), "n1");
    }

    @Test
    void strangersNeitherForgeNorFloodTheLog() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(TcpTransport.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            TransportNode node = start(N1, settings);
            for (int i = 0; i < 100; i++) {
                attack(node).send(greetingOf("x\n2026-12-17 ERROR forged " + i)).awaitClosed();
                attack(node)
                        .send(RawSocket.greeting(RawSocket.hello("a\nforged " + i, "n9", 1), "n1"))
                        .awaitClosed();
                attack(node)
                        .enter(RawSocket.hello("orders", "n9", 1), "n1")
                        .send(RawSocket.frame(100 + i, new byte[1]))
                        .awaitClosed();
            }
            assertUnharmed(node);
        } finally {
            logger.detachAppender(log);
        }
        List<String> lines =
                log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        assertThat(lines).hasSizeBetween(2, 10).noneMatch(line -> line.contains("\n"));
        assertThat(lines).anyMatch(line -> line.contains("not a node name: 'x?2026"));
    }

    /** Creates an introduction with a name that {@link NodeId} would refuse. */
    private static byte[] greetingOf(String node) {
        byte[] body = new WireOutput(1_000)
                .text("0.1.0")
                .number(1)
                .number(1)
                .text("orders")
                .text(node)
                .bits(1)
                .bits(2)
                .number(1)
                .text("127.0.0.1:1")
                .number(0)
                .text("n1")
                .toBytes();
        return ByteBuffer.allocate(Handshake.HEAD_BYTES + body.length)
                .putInt(Handshake.MAGIC)
                .putInt(Handshake.FORMAT)
                .putInt(body.length)
                .putInt(Handshake.crc(body))
                .put(body)
                .array();
    }
}
