package io.quorate.transport.tcp;

import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.spi.tls.CredentialSource;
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
    private final CredentialSource source;

    /** For the service loader. Uses the secret in {@code QUORATE_SECRET}, or on loopback the one in the home directory. */
    public TcpDialer() {
        this(CredentialSource.of(Optional.empty()));
    }

    /**
     * Creates a dialer.
     *
     * @param source finds the administrator's credentials
     */
    public TcpDialer(CredentialSource source) {
        this.source = source;
    }

    @Override
    public Dialer certified(Path directory) throws IOException {
        return new TcpDialer(CredentialSource.readNow(directory, Role.ADMIN));
    }

    @Override
    public Conversation dial(String address, Duration timeout) throws IOException {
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
        Optional<Credentials> credentials =
                source.ofVisitor(Role.ADMIN, there.getAddress().isLoopbackAddress());
        try {
            VisitorSocket socket = new VisitorSocket(HostPort.group(address));
            return TcpConversation.open(socket, there, Handshake.Knock.VISIT, timeout, credentials);
        } catch (TlsFailedException e) {
            // A secret applies unasked, so a connection that has only ended may have met another transport, or a proxy
            // without a node.
            if (!Credentials.isDistrust(e) && !source.hasCertificate()) {
                throw e;
            }
            // The cause tells a refused certificate from a connection that has only ended, which may work next time.
            RefusedException refusal = new RefusedException(e.getMessage());
            refusal.initCause(e.getCause());
            throw refusal;
        }
    }
}
