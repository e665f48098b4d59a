package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * Tests every {@link Transport}. The test of a transport extends this class and creates the transport.
 *
 * <pre>{@code
 * final class TcpTransportContractTest extends TransportContract {
 *     @Override
 *     protected Transport transport() {
 *         return new TcpTransport(TcpSettings.defaults());
 *     }
 *
 *     @Override
 *     protected Optional<Dialer> dialer() {
 *         return Optional.of(new TcpDialer());
 *     }
 * }
 * }</pre>
 *
 * <p>The contract sends up to 16,000 small frames at once and expects all of them to arrive, so bound your queues by bytes.
 * If your maximum frame size is not 16 MiB, override {@code maxFrameBytes()}.
 *
 * <p>Four optional features need more than frames, either from your {@code Streams} or from your own {@code Transport}:
 *
 * <dl>
 *   <dt>TLS
 *   <dd>Streams require a certificate in every handshake, and implement {@code credentials}, {@code certificates} and
 *       {@code certified}. For a secret, they ask a {@code CredentialSource} in {@code prepare} and {@code forVisit}. A
 *       transport compares the {@code CertifiedName} with the other end's role and {@code Hello}, and implements
 *       {@code Visitor.client}, {@code Visitor.administrator} and {@code Dialer.certified}.
 *   <dt>Clients
 *   <dd>Streams implement {@code isLocal} if clients and administrators on the node's machine should not need a
 *       certificate. A transport implements {@code Dialer.forClients}, {@code Visitor.isClient} and
 *       {@code Conversation.isDuplex}, and leaves the client limit to the {@code Reception}.
 *   <dt>Failover after a crash
 *   <dd>Streams throw a {@code ConnectException} from {@code connect} if, and only if, it is certain that no replica is
 *       listening. A transport reports a lost connection immediately, and fails {@code probe} and its dialer with this
 *       exception.
 *   <dt>Groups on one port
 *   <dd>Both accept addresses such as {@code host:port/7} ({@code HostPort.group}), and pass each connection to its
 *       group's listener.
 * </dl>
 */
public abstract class TransportContract extends ConnectionContract {
    /** Frames arrive complete and in order, with the name and incarnation of the sender. */
    @Test
    public void framesArriveInOrderWithTheHelloOfTheirSender() throws IOException {
        connect(a, b);
        List<String> sent =
                IntStream.range(0, 2_000).mapToObj(i -> "frame " + i).toList();
        sent.forEach(text -> a.send(N2, text));
        List<TransportNode.Arrival> arrived = b.awaitArrivals(sent.size());
        Sequences.assertEqual("the frames at n2", b.texts(), sent);
        Sequences.assertEqual(
                "the senders of the frames",
                arrived.stream().map(TransportNode.Arrival::from).toList(),
                Collections.nCopies(arrived.size(), a.hello()));
    }

    /** The dialer receives the introduction of its peer. */
    @Test
    public void theDialerLearnsTheHelloOfItsPeer() throws IOException {
        a.dial(b);
        assertThat(a.awaitConnected(N2))
                .as("the hello that n1 received from n2")
                .isEqualTo(b.hello());
    }

    /** Two nodes that dial each other at the same time can both send. */
    @Test
    public void bothEndsCanDialAndSend() throws IOException {
        a.dial(b);
        b.dial(a);
        a.awaitConnected(N2);
        b.awaitConnected(N1);
        a.send(N2, "from a");
        b.send(N1, "from b");
        b.awaitText("from a");
        a.awaitText("from b");
    }

    /** The receiver may send to a peer as soon as the transport reports it as connected. */
    @Test
    public void aFrameCanBeSentAsSoonAsThePeerIsConnected() throws IOException {
        a.greet("welcome");
        a.dial(b);
        b.awaitText("welcome");
    }

    /** The parts of a frame arrive as one frame. Parts and frames may be empty. Parts may be any kind of buffer. */
    @Test
    public void aFrameOfSeveralPartsArrivesAsOne() throws IOException {
        connect(a, b);
        a.send(N2, List.of(buffer("one "), buffer(""), buffer("two "), buffer("three")));
        a.send(N2, List.of(buffer("")));
        a.send(N2, List.of());
        ByteBuffer direct = ByteBuffer.allocateDirect(6).put(buffer("direct")).flip();
        ByteBuffer middle = buffer("in the middle").position(3).limit(6).slice();
        a.send(N2, List.of(direct, buffer(" read-only ").asReadOnlyBuffer(), middle));
        b.awaitArrivals(4);
        assertThat(b.texts()).as("the frames at n2").containsExactly("one two three", "", "", "direct read-only the");
    }

    /** Some operating systems take at most 1,024 buffers in one call. Parts that were sent use no memory any more. */
    @Test
    public void aFrameOfThousandsOfPartsArrivesWhole() throws IOException {
        connect(a, b);
        int count = Math.min(5_000, maxFrameBytes() / 3);
        byte[] whole = pattern(3 * count);
        List<ByteBuffer> parts = IntStream.range(0, count)
                .mapToObj(i -> ByteBuffer.wrap(whole, 3 * i, 3))
                .toList();
        for (int i = 0; i < 200; i++) {
            a.send(N2, parts);
            assertThat(b.awaitArrivals(i + 1).get(i).frame())
                    .as("the frame at n2, compared with its parts")
                    .isEqualTo(ByteBuffer.wrap(whole));
        }
    }

    /** Frames just below, at and above the usual buffer sizes arrive complete. */
    @Test
    public void framesOfAllSizesArriveWhole() throws IOException {
        connect(a, b);
        int arrived = 0;
        for (int power = 4; power < maxFrameBytes(); power *= 4) {
            for (int size = power - 1; size <= power + 1; size++) {
                ByteBuffer frame = ByteBuffer.wrap(pattern(size));
                a.send(N2, List.of(frame));
                assertThat(b.awaitArrivals(++arrived).get(arrived - 1).frame().equals(frame))
                        .as("%d bytes arrive as they were", size)
                        .isTrue();
            }
        }
    }

    /**
     * The transport reports its real limit, even before its start. If it reports none, it also carries a frame above the
     * size that this test uses as the largest.
     */
    @Test
    public void theLimitIsKnown() {
        if (hasNoLimit()) {
            connect(a, b);
            a.send(N2, List.of(ByteBuffer.allocate(maxFrameBytes()), ByteBuffer.allocate(1)));
            a.send(N2, "behind it");
            assertThat(b.awaitArrivals(1).get(0).frame().remaining())
                    .as("the size of the first frame that arrives. Transport.maxFrameBytes reports no limit")
                    .isEqualTo(maxFrameBytes() + 1);
            return;
        }
        assertThat(transport().maxFrameBytes())
                .as("Transport.maxFrameBytes, compared with maxFrameBytes of this test")
                .isEqualTo(maxFrameBytes());
    }

    private boolean hasNoLimit() {
        return a.transport().maxFrameBytes() == Integer.MAX_VALUE;
    }

    /** A frame of the maximum size arrives. */
    @Test
    public void theLargestFrameArrives() throws IOException {
        connect(a, b);
        byte[] large = pattern(maxFrameBytes());
        a.send(N2, List.of(ByteBuffer.wrap(large)));
        a.send(N2, "behind it");
        List<TransportNode.Arrival> arrived = b.awaitArrivals(2);
        assertThat(arrived.get(0).frame().equals(ByteBuffer.wrap(large)))
                .as("%d bytes arrive as they were", large.length)
                .isTrue();
    }

    /** A frame over the limit is lost, but no other frame. */
    @Test
    public void aFrameOverTheLimitIsLostWithoutHarm() throws IOException {
        assumeFalse(hasNoLimit(), "this transport has no limit: Transport.maxFrameBytes is Integer.MAX_VALUE");
        connect(a, b);
        a.send(N2, "before");
        a.send(N2, List.of(ByteBuffer.allocate(maxFrameBytes()), ByteBuffer.allocate(1)));
        int overflow = (int) ((1L << 32) / maxFrameBytes()); // The length of this frame does not fit in an int.
        a.send(N2, Collections.nCopies(overflow, ByteBuffer.wrap(pattern(maxFrameBytes()))));
        a.send(N2, "after");
        b.awaitText("after");
        connect(b, a);
        b.send(N1, "whatever a was told of came before this");
        a.awaitText("whatever a was told of came before this");
        assertThat(b.arrivals()).as("frames of small size").hasSize(2);
        assertThat(a.events()).as("connections").containsExactly("+n2");
    }

    /** The transport does not move the positions of the sender's buffers. One frame can go to several peers. */
    @Test
    public void oneFrameCanGoToSeveralPeers() throws IOException {
        TransportNode c = start(N3);
        connect(a, b, c);
        List<ByteBuffer> frame = List.of(buffer("for "), buffer("all"));
        a.send(N2, frame);
        a.send(N3, frame);
        b.awaitText("for all");
        c.awaitText("for all");
        assertThat(frame)
                .as("the remaining bytes in the sender's buffers")
                .extracting(ByteBuffer::remaining)
                .containsExactly(4, 3);
    }

    /** The receiver may write to the buffer of a frame. */
    @Test
    public void whatArrivesBelongsToTheReceiver() throws IOException {
        connect(a, b);
        ByteBuffer sent = buffer("same");
        a.send(N2, List.of(sent));
        a.send(N2, List.of(sent));
        List<TransportNode.Arrival> arrived = b.awaitArrivals(2);
        ByteBuffer first = arrived.get(0).frame();
        assertThat(first.isReadOnly()).as("the frame is read-only").isFalse();
        first.put(first.position(), (byte) 'X');
        assertThat(b.texts()).as("the frames at n2").containsExactly("Xame", "same");
        assertThat(sent)
                .as("the sender's buffer, after the receiver changed its frame")
                .isEqualTo(buffer("same"));
        chat(a, b, () -> {});
        assertThat(b.texts())
                .as("the first frames, after the connection has carried 100 others")
                .startsWith("Xame", "same", "chat 0", "chat 1", "chat 2");
    }

    /** Frames to unknown nodes are lost silently. A peer that starts late is connected. */
    @Test
    public void framesToUnknownOrAbsentPeersAreLostSilently() throws IOException {
        TransportNode absent = node(N3, "orders", freeAddress(), 1);
        a.send(N2, "too early");
        a.dial(b, absent);
        a.awaitConnected(N2);
        a.send(NodeId.of("never-heard-of"), "lost");
        a.send(N3, "lost");
        a.send(N2, "kept");
        b.awaitArrivals(1);
        assertThat(b.texts()).as("the frames at n2").containsExactly("kept");
        chat(a, b, () -> {}); // Meanwhile, the first attempt to reach the absent peer fails.
        absent.start();
        a.awaitConnected(N3);
        a.send(N3, "in time");
        absent.awaitText("in time");
        assertThat(absent.texts())
                .as("the frames at the node that started late")
                .containsExactly("in time");
    }

    /** Nodes of different clusters are never connected. */
    @Test
    public void anotherClusterIsRefused() throws IOException {
        TransportNode stranger = node(N2, "billing", freeAddress(), 1).start();
        TransportNode c = start(N3);
        a.dial(stranger, c);
        a.awaitConnected(N3);
        chat(a, c, () -> a.send(N2, "not for you"));
        assertThat(a.events())
                .as("the connections (+) and disconnections (-) of n1")
                .containsExactly("+n3");
        assertThat(stranger.arrivals())
                .as("frames at the node of another cluster")
                .isEmpty();
        TransportNode fellow = node(N1, "billing", freeAddress(), 1).start();
        connect(fellow, stranger); // A refusal has no effect on other nodes.
    }

    /** An address does not identify a node. A node that answers with another name is not the peer. */
    @Test
    public void anotherNodeAtTheAddressIsRefused() throws IOException {
        TransportNode c = start(N3);
        a.transport().dial(Map.of(N2, c.hello().address(), N3, c.hello().address()));
        a.awaitConnected(N3);
        chat(a, c, () -> a.send(N2, "not for you"));
        assertThat(a.events())
                .as("the connections (+) and disconnections (-) of n1")
                .containsExactly("+n3");
        assertThat(c.texts())
                .as("frames at a node with another name than the dialed one")
                .doesNotContain("not for you");
    }

    /** A directory and its copy can both be connected. A reply reaches the process that sent the request. */
    @Test
    public void aReplyReachesTheStartThatSpokeAndNoOther() throws IOException {
        TransportNode copy = node(N1, "orders", freeAddress(), 2).start();
        for (TransportNode one : List.of(a, copy)) {
            connect(one, b);
            one.send(N2, one.hello().address());
            b.awaitText(one.hello().address());
        }
        b.arrivals().forEach(arrival -> b.reply(arrival.from(), List.of(arrival.frame())));
        assertThat(a.awaitArrivals(1).get(0).text())
                .as("the reply, which names the address of its receiver")
                .isEqualTo(a.hello().address());
        assertThat(copy.awaitArrivals(1).get(0).text())
                .as("the reply, which names the address of its receiver")
                .isEqualTo(copy.hello().address());
        ByteBuffer largest = ByteBuffer.wrap(pattern(Transport.MAX_REPLY_BYTES));
        b.reply(a.hello(), List.of(largest, buffer("too large")));
        b.reply(a.hello(), List.of(largest));
        assertThat(a.awaitArrivals(2).get(1))
                .as("the largest reply, after a larger one")
                .isEqualTo(new TransportNode.Arrival(b.hello(), largest));
        chat(a, b, () -> copy.send(N2, "still here"));
    }

    /** A reply uses the newest connection of a node, even if this node has not noticed the end of the previous one. */
    @Test
    public void aReplyReachesANodeThatHasReconnected() throws IOException {
        connect(a, b);
        b.stall();
        a.send(N2, "over the first connection");
        b.awaitStalled();
        a.dial();
        a.awaitDisconnected(N2);
        a.greet("while the first connection seems open");
        a.dial(b);
        b.allowSecondStalledCall(Duration.ofSeconds(1));
        b.release();
        a.awaitConnected(N2);
        a.send(N2, "over the second connection");
        b.awaitText("over the second connection");
        b.reply(a.hello(), List.of(buffer("reply")));
        a.awaitText("reply");
    }

    /** The node at the address introduces itself, even if it is the node that probes. */
    @Test
    public void aProbeTellsWhoAnswers() throws Exception {
        assertThat(probed(a, b.hello().address()))
                .as("the answer to a probe of n2")
                .isEqualTo(b.hello());
        assertThat(probed(a, a.hello().address()))
                .as("the answer to a probe of the own address")
                .isEqualTo(a.hello());
        assertThat(a.events()).as("a probe is no connection").isEmpty();
    }

    /** Existing connections stay as they are, at both ends. */
    @Test
    public void aProbeDisturbsNoConnection() throws Exception {
        connect(a, b);
        connect(b, a);
        assertThat(probed(a, b.hello().address()))
                .as("the answer to a probe of n2")
                .isEqualTo(b.hello());
        chat(a, b, () -> {});
        chat(b, a, () -> {});
        assertThat(a.events())
                .as("the connections (+) and disconnections (-) of n1")
                .containsExactly("+n2");
        assertThat(b.events())
                .as("the connections (+) and disconnections (-) of n2")
                .containsExactly("+n1");
    }

    /** A probe fails where no node listens. */
    @Test
    public void aProbeOfNobodyFails() throws Exception {
        String nobody = freeAddress();
        assertThatThrownBy(() -> probed(a, nobody), "a probe of an address without a listener")
                .hasCauseInstanceOf(IOException.class);
    }

    /**
     * A probe and a dialer report a closed port as a {@link ConnectException}. A transport also works without that, so this
     * clause then skips itself, and says what the transport loses.
     */
    @Test
    public void aClosedPortIsReportedAsRefused() throws IOException {
        String nobody = freeAddress();
        assumeRefused(
                "Transport.probe",
                () -> probed(a, nobody),
                "a crashed leader is replaced only after the election timeout");
        Optional<Dialer> visitor = dialer();
        if (visitor.isPresent()) {
            assumeRefused(
                    "Dialer.dial",
                    () -> visitor.get().dial(nobody, Duration.ofSeconds(3)).close(),
                    "the command recover needs --force");
        }
    }

    private static void assumeRefused(String method, ThrowingCallable call, String loss) {
        Throwable failure = catchThrowable(call);
        assertThat(failure)
                .as("the failure of %s at an address without a listener", method)
                .isNotNull();
        assumeTrue(
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(ConnectException.class::isInstance),
                method + " reports a closed port without a java.net.ConnectException among the causes, so " + loss
                        + ": " + failure);
    }

    /** A silent listener neither blocks a probe for ever nor ends a connection. After a close, no probe completes. */
    @Test
    public void aProbeOfASilentListenerEnds() throws Exception {
        TransportNode impatient =
                node(N1, "orders", freeAddress(), 1, impatientTransport()).start();
        String silent = silentAddress();
        CompletableFuture<Hello> probe = a.transport().probe(silent).toCompletableFuture();
        boolean isDone = probe.isDone();
        a.close();
        long begin = System.nanoTime();
        connect(impatient, b);
        chat(impatient, b, () -> {});
        assertThat(probe.isDone()).as("a probe completes after the close").isEqualTo(isDone);
        // Two probes take longer than a transport waits for a sign of life from an idle node.
        assertThatThrownBy(() -> probed(impatient, silent), "a probe of a listener that never answers")
                .hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(() -> probed(impatient, silent), "a probe of a listener that never answers")
                .hasCauseInstanceOf(IOException.class);
        sendUntilItArrives(impatient, b, "still here");
        assertStillConnected(impatient, begin, 14);
    }

    /** Nodes of other clusters do not answer a probe. */
    @Test
    public void aProbeOfAnotherClusterFails() throws Exception {
        TransportNode stranger = node(N2, "billing", freeAddress(), 1).start();
        assertThatThrownBy(() -> probed(a, stranger.hello().address()), "a probe of another cluster")
                .hasCauseInstanceOf(IOException.class);
    }

    /** A frame that was sent uses no memory any more. Otherwise, the limit would end the use of a long connection. */
    @Test
    public void framesThatWereSentTakeNoRoom() {
        connect(a, b);
        List<ByteBuffer> frame = List.of(ByteBuffer.wrap(pattern(Math.min(maxFrameBytes(), 1 << 20))));
        long frames = maxWaitingBytes() / frame.get(0).remaining() + 1;
        for (long i = 0; i < frames; i++) {
            a.send(N2, frame);
            b.awaitArrivals(1);
            b.forget();
        }
    }

    /** Memory for a peer that does not read is limited. The sender never waits, and the connection stays open. */
    @Test
    public void aPeerThatDoesNotReadCostsBoundedMemory() throws Exception {
        connect(b, a);
        b.send(N1, "now a can reply");
        a.awaitText("now a can reply");
        long begin = System.nanoTime();
        connect(a, b);
        b.stall();
        ByteBuffer part = ByteBuffer.allocate(Math.min(maxFrameBytes(), 1 << 20));
        long frames = 2 * maxWaitingBytes() / part.capacity();
        within("send does not block", () -> {
            for (long i = 0; i < frames; i++) {
                a.send(N2, List.of(part));
            }
        });
        ByteBuffer reply = ByteBuffer.allocate(Transport.MAX_REPLY_BYTES);
        within("reply does not block", () -> {
            for (int i = 0; i < 10_000; i++) {
                a.reply(b.hello(), List.of(reply));
            }
        });
        b.release();
        sendUntilItArrives(a, b, "after the jam");
        long arrived = b.arrivals().stream()
                .mapToLong(arrival -> arrival.frame().remaining())
                .sum();
        assertThat(arrived).as("bytes that waited").isLessThanOrEqualTo(maxWaitingBytes());
        assertStillConnected(a, begin, 4);
    }

    /** Any thread may send. The frames of each thread stay in order and are never mixed. */
    @Test
    public void manyThreadsCanSend() throws Exception {
        int threads = 8;
        int each = 2_000;
        connect(a, b);
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        for (int t = 0; t < threads; t++) {
            String prefix = t + ":";
            pool.execute(() -> IntStream.range(0, each).forEach(i -> a.send(N2, prefix + i)));
        }
        pool.shutdown();
        b.awaitArrivals(threads * each);
        for (int t = 0; t < threads; t++) {
            String prefix = t + ":";
            Sequences.assertEqual(
                    "frames of thread " + t,
                    b.texts().stream().filter(text -> text.startsWith(prefix)).toList(),
                    IntStream.range(0, each).mapToObj(i -> prefix + i).toList());
        }
    }

    /** The receiver may use all methods except close, also while it is called. */
    @Test
    public void theReceiverMayUseTheTransport() throws Exception {
        CompletableFuture<Hello> probe = new CompletableFuture<>();
        b.react(arrival -> {
            b.dial(a);
            b.reply(arrival.from(), List.of(buffer("reply")));
            var unused = b.transport().probe(a.hello().address()).thenAccept(probe::complete);
        });
        connect(a, b);
        a.send(N2, "question");
        b.awaitConnected(N1);
        a.awaitText("reply");
        assertThat(probe.get(patience().toMillis(), TimeUnit.MILLISECONDS))
                .as("the answer to a probe that the receiver began")
                .isEqualTo(a.hello());
    }
}
