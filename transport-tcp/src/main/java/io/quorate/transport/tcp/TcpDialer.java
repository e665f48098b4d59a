package io.quorate.transport.tcp;

import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.Credentials;
import io.quorate.transport.tcp.TcpConversation.TlsFailedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Connects visitors to nodes with the {@code tcp} transport. Thread-safe. */
public final class TcpDialer implements Dialer {
    private final Optional<Credentials> credentials;

    /** For the service loader. Connects without TLS. */
    public TcpDialer() {
        this(Optional.empty());
    }

    private TcpDialer(Optional<Credentials> credentials) {
        this.credentials = credentials;
    }

    @Override
    public Dialer certified(Path directory) throws IOException {
        return new TcpDialer(Optional.of(Credentials.read(directory)));
    }

    @Override
    public Conversation dial(String address, Duration patience) throws IOException {
        HostPort place;
        try {
            place = HostPort.ofNode(address);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        InetSocketAddress there = new InetSocketAddress(place.host(), place.port());
        if (there.isUnresolved()) {
            throw new UnknownHostException("the name '" + ForeignText.cut(place.host()) + "' cannot be looked up");
        }
        try {
            VisitorSocket socket = new VisitorSocket(HostPort.group(address));
            return TcpConversation.open(socket, there, Handshake.Knock.VISIT, patience, credentials);
        } catch (TlsFailedException e) {
            // The cause tells a refused certificate from a connection that has only ended, which may work next time.
            RefusedException refusal = new RefusedException(e.getMessage());
            refusal.initCause(e.getCause());
            throw refusal;
        }
    }
}
