package io.quorate.testkit;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Reception;
import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Passes all calls to another transport. A subclass overrides the methods that it observes or disturbs. */
public abstract class ForwardingTransport implements Transport {
    private final Transport transport;

    /**
     * Wraps a transport.
     *
     * @param transport a transport that has not started yet
     */
    protected ForwardingTransport(Transport transport) {
        this.transport = transport;
    }

    @Override
    public void start(Hello self, Receiver receiver) throws IOException {
        transport.start(self, receiver);
    }

    @Override
    public void receive(Reception reception) {
        transport.receive(reception);
    }

    @Override
    public Optional<Poll> polled() {
        return transport.polled();
    }

    @Override
    public void dial(Map<NodeId, String> peers) {
        transport.dial(peers);
    }

    @Override
    public void send(NodeId to, List<ByteBuffer> frame) {
        transport.send(to, frame);
    }

    @Override
    public void reply(Hello to, List<ByteBuffer> frame) {
        transport.reply(to, frame);
    }

    @Override
    public CompletionStage<Hello> probe(String address) {
        return transport.probe(address);
    }

    @Override
    public int maxFrameBytes() {
        return transport.maxFrameBytes();
    }

    @Override
    public long maxBufferedBytes(int peers) {
        return transport.maxBufferedBytes(peers);
    }

    @Override
    public Optional<Instant> certifiedUntil() {
        return transport.certifiedUntil();
    }

    @Override
    public List<NodeId> peersWithoutTls() {
        return transport.peersWithoutTls();
    }

    @Override
    public boolean isTlsOptional() {
        return transport.isTlsOptional();
    }

    @Override
    public Optional<Dialer> dialer() {
        return transport.dialer();
    }

    @Override
    public void close() {
        transport.close();
    }
}
