package io.quorate.spi.stream;

import io.quorate.spi.Hello;
import io.quorate.spi.Reception;
import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Connects visitors to nodes with a {@link StreamTransport}. A plugin offers a subclass with a public constructor to {@link
 * java.util.ServiceLoader}.
 */
public class StreamDialer implements Dialer {
    private static final long MAX_REQUESTS_BYTES = 1 << 20;

    private final Streams streams;

    /**
     * Creates a dialer.
     *
     * @param streams the same as for the transport
     */
    protected StreamDialer(Streams streams) {
        this.streams = streams;
    }

    @Override
    public final Conversation dial(String address, Duration patience) throws IOException {
        AtomicBoolean isConnected = new AtomicBoolean();
        FutureTask<Visit> task = new FutureTask<>(() -> {
            FrameChannel opened = new FrameChannel(streams.connect(address));
            isConnected.set(true);
            return new Visit(opened);
        });
        FrameChannel.startThread("visit", task);
        try {
            return task.get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RefusedGreetingException refused) {
                throw new RefusedException(refused.getMessage());
            }
            throw new IOException(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            task.cancel(true); // Ends the blocked call of the channel.
            String text = "no node at " + address + " answers in time";
            throw isConnected.get() ? new SocketTimeoutException(text) : new IOException(text, e);
        } catch (InterruptedException e) {
            task.cancel(true);
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static final class Visit implements Conversation {
        private final FrameChannel channel;
        private final Hello host;
        /** The answers; empty after the end of the connection. */
        private final BlockingQueue<Optional<ByteBuffer>> heard = new LinkedBlockingQueue<>();

        Visit(FrameChannel channel) throws IOException {
            this.channel = channel;
            try {
                this.host = Greeting.visit().send(channel);
            } catch (IOException e) {
                channel.close();
                throw e;
            }
            channel.start("visit-writer", MAX_REQUESTS_BYTES);
            FrameChannel.startThread("visit", this::read);
        }

        private void read() {
            try {
                while (true) {
                    heard.add(Optional.of(channel.read(Reception.MAX_ANSWER_BYTES)));
                }
            } catch (IOException e) {
                heard.add(Optional.empty());
            }
        }

        @Override
        public Hello host() {
            return host;
        }

        @Override
        public void say(ByteBuffer request) throws IOException {
            if (!channel.send(List.of(request))) {
                throw new IOException("the connection is lost, or the node does not read");
            }
        }

        @Override
        public Optional<ByteBuffer> hear(Duration patience) throws IOException {
            try {
                Optional<ByteBuffer> next = heard.poll(patience.toNanos(), TimeUnit.NANOSECONDS);
                if (next == null) {
                    return Optional.empty();
                } else if (next.isEmpty()) {
                    heard.add(next);
                    throw new IOException("the node has closed the connection");
                }
                return next;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }

        @Override
        public void close() {
            channel.close();
        }
    }
}
