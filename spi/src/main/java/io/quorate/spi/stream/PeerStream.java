package io.quorate.spi.stream;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Release;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Keeps a connection to one peer at one address. */
final class PeerStream {
    private static final long SHORTEST_PAUSE_MILLIS = 50;
    private static final long LONGEST_PAUSE_MILLIS = 1_000;

    private final StreamTransport transport;
    private final NodeId node;
    private final String address;
    /** Opens when the end of the previous connection has been reported. This one begins later. */
    private final CountDownLatch before;

    private final CountDownLatch ended = new CountDownLatch(1);
    private Optional<FrameChannel> channel = Optional.empty();
    private boolean isOver;

    /** A connection after the greetings. */
    record Connection(FrameChannel channel, Hello hello) {}

    PeerStream(StreamTransport transport, NodeId node, String address, CountDownLatch before) {
        this.transport = transport;
        this.node = node;
        this.address = address;
        this.before = before;
    }

    String address() {
        return address;
    }

    /** Returns a latch that opens when the end of the last connection has been reported. */
    CountDownLatch ended() {
        return ended;
    }

    void send(List<ByteBuffer> frame) {
        Optional<FrameChannel> now;
        synchronized (this) {
            now = channel;
        }
        now.ifPresent(open -> open.send(frame));
    }

    /** Connects again and again, until {@link #end}. */
    void run(long maxWaitingBytes, int maxReplyBytes) {
        try {
            before.await();
            for (long pause = SHORTEST_PAUSE_MILLIS; !isOver(); pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
                if (serve(maxWaitingBytes, maxReplyBytes)) {
                    pause = SHORTEST_PAUSE_MILLIS;
                }
                rest(pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ended.countDown();
        }
    }

    private synchronized boolean isOver() {
        return isOver || transport.isClosed();
    }

    private synchronized void rest(long millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!isOver() && System.nanoTime() - end < 0) {
            wait(millis);
        }
    }

    /** Uses one connection until its end. Returns false if there was none. */
    private boolean serve(long maxWaitingBytes, int maxReplyBytes) {
        Connection there;
        try {
            there = transport.connect(address, Greeting.of(transport.self(), node));
        } catch (IOException e) {
            String reason = "cannot connect to " + node + " at " + address + ": " + e.getMessage();
            transport.warn("connect " + node, reason);
            if (e instanceof RefusedGreetingException) {
                // Every release compares the clusters before the formats, so a stranger gives another reason.
                Release.ofMismatch(node, e.getMessage())
                        .ifPresent(theirs ->
                                transport.call(() -> transport.receiver().incompatible(node, theirs)));
            } else if (e.getCause() instanceof CertificateException) {
                transport.call(() -> transport.receiver().untrusted(node, reason));
            }
            return false;
        }
        try {
            there.channel().start("stream-" + transport.self().node() + "-to-" + node, maxWaitingBytes);
            if (begin(there.channel())) {
                transport.call(() -> transport.receiver().connected(there.hello()));
                receive(there, maxReplyBytes);
                transport.call(() -> transport.receiver().disconnected(node));
            }
        } finally {
            begin(null);
            transport.ended(there.channel());
        }
        return true;
    }

    /** Sets the channel for frames; null for none. Returns false if this peer is not wanted any more. */
    private synchronized boolean begin(FrameChannel next) {
        channel = Optional.ofNullable(next).filter(open -> !isOver);
        return channel.isPresent();
    }

    private void receive(Connection there, int maxReplyBytes) {
        try {
            while (true) {
                ByteBuffer reply = there.channel().read(maxReplyBytes);
                transport.call(() -> transport.receiver().received(there.hello(), reply));
            }
        } catch (IOException e) {
            transport.warn("lost " + node, "has lost its connection to " + node + ": " + e);
        }
    }

    /** Ends the connection, because this node does not dial the peer there any more. */
    synchronized void end() {
        isOver = true;
        notifyAll();
        channel.ifPresent(FrameChannel::close);
    }
}
