package io.quorate.transport.grpc;

import io.grpc.Attributes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * One end of a gRPC call as a blocking channel. Both directions are bounded: a write waits until gRPC has room, and messages are
 * requested only as they are read, so the flow control of HTTP/2 stops the other end. The callbacks of gRPC never wait.
 */
abstract class CallChannel implements ByteChannel {
    /** The window of HTTP/2, which limits the bytes per round trip. */
    static final int WINDOW_BYTES = 4 << 20;

    static final int MAX_UNSENT_BYTES = 256 << 10;
    static final int MAX_UNREAD_MESSAGES = 16;

    /** The messages; empty after the last one. */
    private final BlockingQueue<Optional<ByteBuffer>> arrived = new LinkedBlockingQueue<>();
    /** A call is not thread-safe. Callbacks never take this lock. */
    private final Object sending = new Object();

    private ByteBuffer current = ByteBuffer.allocate(0);
    private int readSinceRequest;
    private volatile IOException end;
    private volatile boolean isClosed;

    abstract Attributes attributes();

    abstract boolean isReady();

    abstract void request(int messages);

    abstract void send(byte[] message);

    /** Ends the call after the messages that were sent. Called once. */
    abstract void finish();

    final void received(byte[] message) {
        arrived.add(Optional.of(ByteBuffer.wrap(message)));
    }

    final synchronized void wakeWriter() {
        notifyAll();
    }

    /** Keeps the first reason, because the later ones are its consequences. */
    final synchronized void ended(IOException reason) {
        if (end == null) {
            end = reason;
            arrived.add(Optional.empty());
            notifyAll();
        }
    }

    @Override
    public final int read(ByteBuffer target) throws IOException {
        while (!current.hasRemaining()) {
            current = next();
            // Each request wakes a thread of gRPC, so it asks for several messages.
            if (++readSinceRequest == MAX_UNREAD_MESSAGES / 2) {
                request(readSinceRequest);
                readSinceRequest = 0;
            }
        }
        int count = Math.min(current.remaining(), target.remaining());
        target.put(current.array(), current.position(), count);
        current.position(current.position() + count);
        return count;
    }

    private ByteBuffer next() throws IOException {
        try {
            Optional<ByteBuffer> next = arrived.take();
            if (next.isEmpty() || isClosed) {
                arrived.add(Optional.empty());
                throw end;
            }
            return next.get();
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    @Override
    public final int write(ByteBuffer source) throws IOException {
        byte[] message = new byte[Math.min(source.remaining(), ConnectMethod.MAX_MESSAGE_BYTES)];
        source.get(message);
        awaitRoom();
        synchronized (sending) {
            if (end != null) {
                throw end;
            }
            send(message);
        }
        return message.length;
    }

    private synchronized void awaitRoom() throws IOException {
        try {
            while (end == null && !isReady()) {
                wait();
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Ends the channel, as in the JDK, because a frame may be incomplete. */
    final IOException interrupted() {
        Thread.currentThread().interrupt();
        IOException reason = new InterruptedIOException("interrupted");
        ended(reason);
        return reason;
    }

    @Override
    public final boolean isOpen() {
        return !isClosed;
    }

    @Override
    public final void close() {
        ended(new ClosedChannelException());
        synchronized (sending) {
            if (!isClosed) {
                isClosed = true;
                finish();
            }
        }
    }
}
