package io.quorate.transport.grpc;

import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.stream.StreamDialer;
import io.quorate.spi.tls.CredentialSource;
import java.util.Optional;

/**
 * Connects a remote client to nodes with the transport {@code grpc}: {@code Clients.to(address).dialer(new GrpcDialer())}.
 * Thread-safe.
 */
public final class GrpcDialer extends StreamDialer {
    private final CredentialSource source;

    /** Creates a dialer, which finds the secret as any client does unless {@code Clients.tls} names a directory. */
    public GrpcDialer() {
        this(CredentialSource.of(Optional.empty()));
    }

    /**
     * Creates a dialer.
     *
     * @param source finds the credentials; {@link CredentialSource#none} for nodes with {@code tls.plain = accepted}
     */
    public GrpcDialer(CredentialSource source) {
        super(GrpcStreams.ofClient(source));
        this.source = source;
    }

    @Override
    public Dialer forClients() {
        source.readAhead();
        return super.forClients();
    }
}
