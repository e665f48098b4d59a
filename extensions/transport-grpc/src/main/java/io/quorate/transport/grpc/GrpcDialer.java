package io.quorate.transport.grpc;

import io.quorate.spi.stream.StreamDialer;

/**
 * Connects a remote client to nodes with the transport {@code grpc}: {@code Clients.to(address).dialer(new GrpcDialer())}.
 * Thread-safe.
 */
public final class GrpcDialer extends StreamDialer {
    /** Creates a dialer without a certificate, which {@code Clients.tls} adds. */
    public GrpcDialer() {
        super(GrpcStreams.ofClient());
    }
}
