package io.quorate.internal.config;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Delivers no messages. */
public class NoTransport implements Transport {
    public Optional<Hello> self = Optional.empty();
    public Optional<Receiver> receiver = Optional.empty();
    public Optional<IOException> trouble = Optional.empty();
    public boolean closed;

    @Override
    public void start(Hello self, Receiver receiver) throws IOException {
        if (trouble.isPresent()) {
            throw trouble.get();
        }
        this.self = Optional.of(self);
        this.receiver = Optional.of(receiver);
    }

    @Override
    public void dial(Map<NodeId, String> peers) {}

    @Override
    public void send(NodeId to, List<ByteBuffer> frame) {}

    @Override
    public void reply(Hello to, List<ByteBuffer> frame) {}

    @Override
    public CompletionStage<Hello> probe(String address) {
        return CompletableFuture.failedFuture(new IOException("reaches nobody"));
    }

    @Override
    public int maxFrameBytes() {
        return 16 << 20;
    }

    @Override
    public void close() {
        closed = true;
    }
}
