package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a transport that a thread of the caller polls. Here, this is the thread of the test. */
@Timeout(30)
final class PolledTransportTest {
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");

    private final TcpTransport transport =
            new TcpTransport(TcpSettings.defaults().withoutTls());
    private final Transport.Poll poll = transport.polled().orElseThrow();
    private final List<Thread> seen = new ArrayList<>();
    private Runnable onFrame = () -> {};

    private final class Listener implements Transport.Receiver {
        @Override
        public void connected(Hello peer) {
            seen.add(Thread.currentThread());
        }

        @Override
        public void disconnected(NodeId peer) {
            seen.add(Thread.currentThread());
        }

        @Override
        public void received(Hello from, ByteBuffer frame) {
            seen.add(Thread.currentThread());
            onFrame.run();
        }
    }

    /** Starts the transport in the thread that polls. The thread works while it waits for the port. */
    private Hello start() throws IOException {
        assertThat(poll.poll(0)).isTrue();
        Hello self = hello(A);
        transport.start(self, new Listener());
        return self;
    }

    private static Hello hello(NodeId node) throws IOException {
        return new Hello(
                "orders", node, new UUID(0, 1), new Hello.Start(1, 1, 1), FreePorts.address(), List.of("raft"));
    }

    /** Only the polling thread makes calls, and it can close the transport. */
    @Test
    void everythingHappensOnTheThreadThatPolls() throws IOException {
        Hello self = start();
        Hello peer = hello(B);
        try (TcpTransport other = new TcpTransport(TcpSettings.defaults().withoutTls())) {
            other.start(peer, new Deaf());
            other.dial(Map.of(A, self.address()));
            transport.dial(Map.of(B, peer.address()));
            while (seen.isEmpty()) {
                poll.poll(1_000_000);
            }
            int before = seen.size();
            while (seen.size() < before + 3) {
                other.send(A, List.of(ByteBuffer.allocate(10)));
                poll.poll(1_000_000);
            }
        }
        assertThat(seen).containsOnly(Thread.currentThread());
        transport.close();
        assertThat(poll.poll(1_000_000_000)).isFalse();
    }

    /** A slow machine only lowers the count. */
    @Test
    void aLoopWithNioDoesNotSpinBeforeADeadline() {
        int deadlines = 100;
        int polls = 0;
        try (PolledLoop loop = new PolledLoop(SocketTypes.NIO)) {
            for (int i = 0; i < deadlines; i++) {
                long deadline = System.nanoTime() + 400_000;
                for (long left = 400_000; left > 0; left = deadline - System.nanoTime()) {
                    loop.poll(left);
                    polls++;
                }
            }
        }
        assertThat(polls).isLessThanOrEqualTo(2 * deadlines);
    }

    /** A sender of many tiny frames must not block the thread, which has other work. */
    @Test
    void eachTurnHandlesALimitedNumberOfFramesOfOneConnection() throws IOException {
        int count = 3_000;
        Hello self = hello(A);
        List<Integer> arrived = new ArrayList<>();
        poll.poll(0);
        transport.start(self, new Deaf() {
            @Override
            public void received(Hello from, ByteBuffer frame) {
                arrived.add(frame.getInt());
            }
        });
        ByteArrayOutputStream flood = new ByteArrayOutputStream();
        flood.writeBytes(RawSocket.greeting(hello(B), A.text()));
        for (int i = 0; i < count; i++) {
            flood.writeBytes(RawSocket.frame(
                    OutgoingFrame.DATA, ByteBuffer.allocate(4).putInt(i).array()));
        }
        try (RawSocket sender = RawSocket.dial(self.address()).send(flood.toByteArray())) {
            while (arrived.size() < count) {
                int before = arrived.size();
                poll.poll(1_000_000);
                assertThat(arrived.size() - before).isLessThanOrEqualTo(16);
            }
            assertThat(arrived).isEqualTo(IntStream.range(0, count).boxed().toList());
            assertThat(sender.answer()).isInstanceOf(Handshake.Welcome.class);
        }
        transport.close();
    }

    /** The thread has work of its own when frames have arrived. It must not wait for more of them. */
    @Test
    void aTurnThatHandlesPostponedFramesDoesNotWait() throws IOException {
        poll.poll(0);
        transport.start(hello(A), new Deaf());
        ((TransportLoop) poll).postpone(() -> {});
        long before = System.nanoTime();
        poll.poll(Duration.ofSeconds(20).toNanos());
        assertThat(System.nanoTime() - before).isLessThan(Duration.ofSeconds(20).toNanos());
        transport.close();
    }

    /** Frames can arrive before {@code start} returns. The runtime then probes the address of their sender. */
    @Test
    void theReceiverCanProbeAsSoonAsThePortIsOpen() throws IOException {
        Hello self = hello(A);
        TransportLoop loop = (TransportLoop) poll;
        List<CompletableFuture<Hello>> probes = new ArrayList<>();
        poll.poll(0);
        loop.postpone(() ->
                loop.execute(() -> probes.add(transport.probe(self.address()).toCompletableFuture())));
        transport.start(self, new Deaf());
        assertThat(probes).hasSize(1);
        while (!probes.get(0).isDone()) {
            poll.poll(1_000_000);
        }
        assertThat(probes.get(0)).isCompletedWithValue(self);
        transport.close();
    }

    /** For instance, memory for a large frame can be missing. This must not end the thread that polls. */
    @Test
    void anErrorInAPostponedFrameClosesOnlyItsConnection() throws IOException {
        Hello self = start();
        onFrame = () -> {
            if (seen.size() == 100) {
                throw new AssertionError("thrown by a test");
            }
        };
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        frames.writeBytes(RawSocket.greeting(hello(B), A.text()));
        for (int i = 0; i < 200; i++) {
            frames.writeBytes(RawSocket.frame(OutgoingFrame.DATA, new byte[1]));
        }
        try (RawSocket sender = RawSocket.dial(self.address()).send(frames.toByteArray())) {
            while (seen.size() < 100) {
                poll.poll(1_000_000);
            }
            poll.poll(0);
            sender.awaitClosed();
        }
        assertThat(seen).hasSize(100);
        transport.close();
    }

    /** The receiver would wait for itself. */
    @Test
    void aReceiverDoesNotCloseItsOwnTransport() throws IOException {
        Hello self = start();
        CompletableFuture<Throwable> refusal = new CompletableFuture<>();
        onFrame = () -> {
            try {
                transport.close();
            } catch (Invariant.Violation e) {
                refusal.complete(e);
            }
        };
        try (TcpTransport other = new TcpTransport(TcpSettings.defaults().withoutTls())) {
            other.start(hello(B), new Deaf());
            other.dial(Map.of(A, self.address()));
            while (!refusal.isDone()) {
                other.send(A, List.of(ByteBuffer.allocate(10)));
                poll.poll(1_000_000);
            }
        }
        assertThat(refusal.join()).hasMessageContaining("wait for itself");
        transport.close();
    }

    /** A call to {@code wake} ends a long wait. */
    @Test
    void wakingEndsTheWait() throws IOException {
        start();
        Thread waker = new Thread(poll::wake);
        waker.start();
        assertThat(poll.poll(Long.MAX_VALUE / 2)).isTrue();
        transport.close();
        assertThatThrownBy(() -> transport.start(hello(A), new Deaf())).hasMessageContaining("once");
    }

    /** A call to {@code wake} before the wait begins must not be lost. */
    @Test
    void wakingEndsAWaitThatHasNotBegun() throws IOException, InterruptedException {
        start();
        Thread waker = new Thread(poll::wake);
        waker.start();
        waker.join();
        assertThat(poll.poll(Long.MAX_VALUE / 2)).isTrue();
        transport.close();
    }

    /** The polling thread may wait for the thread that closes. Without a limit, both would wait forever. */
    @Test
    @Tag("search")
    void closingDoesNotWaitForEverForOneThatPollsNoMore() throws IOException, InterruptedException {
        start();
        Thread closer = new Thread(transport::close);
        closer.start();
        closer.join();
        assertThat(poll.poll(Long.MAX_VALUE / 2)).isTrue();
        assertThat(poll.poll(Long.MAX_VALUE / 2)).isFalse();
    }

    /** A transport can be closed before it is started. */
    @Test
    void itIsClosedBeforeItBegan() {
        transport.close();
        assertThat(poll.poll(1_000_000_000)).isFalse();
    }

    private static class Deaf implements Transport.Receiver {
        @Override
        public void connected(Hello peer) {}

        @Override
        public void disconnected(NodeId peer) {}

        @Override
        public void received(Hello from, ByteBuffer frame) {}
    }
}
