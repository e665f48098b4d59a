package io.quorate.transport.grpc;

import io.quorate.spi.stream.StreamDialer;

/**
 * Connects a remote client to nodes with the transport {@code grpc}: {@code Clients.to(address).dialer(new GrpcDialer())}.
 * Thread-safe.
 */
public final class GrpcDialer extends StreamDialer {
    /** Creates a dialer, which finds the secret as any client does unless {@code Clients.tls} names a directory. */
    public GrpcDialer() {
        super(GrpcStreams.ofClient());
    }
}
