package io.quorate.transport.tcp;

import io.quorate.spi.Hello;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.plugin.Dialer.RefusedException;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.Credentials;
import io.quorate.transport.tcp.Handshake.Knock;
import io.quorate.transport.tcp.TcpConversation.TlsFailedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds out which node listens at an address. The event loop completes the answer, so never after its end. */
record Probe(TransportContext transport, Supplier<VisitorSocket> sockets, CompletableFuture<Hello> answer) {
    /** Any thread may call it. */
    static CompletionStage<Hello> of(TransportContext transport, String address) {
        OptionalInt group = HostPort.group(address);
        return of(transport, address, () -> new VisitorSocket(group));
    }

    static CompletionStage<Hello> of(TransportContext transport, String address, Supplier<VisitorSocket> sockets) {
        Probe probe = new Probe(transport, sockets, new CompletableFuture<>());
        try {
            HostPort place = HostPort.ofNode(address);
            transport.resolver().lookUp(place, found -> probe.ask(place, found));
        } catch (IllegalArgumentException e) {
            probe.answer.completeExceptionally(new IOException(e.getMessage(), e));
        }
        return probe.answer;
    }

    /**
     * Dials the addresses of a name, until a node answers. Blocks. The order is random, because the first address may always be
     * that of this node, or of another one that waits to join.
     */
    private void ask(HostPort place, List<InetSocketAddress> addresses) {
        List<InetSocketAddress> shuffled = new ArrayList<>(addresses);
        Collections.shuffle(shuffled);
        List<IOException> failures = new ArrayList<>();
        for (InetSocketAddress address : shuffled) {
            try {
                Hello hello = ask(address);
                transport.loop().execute(() -> answer.complete(hello));
                return;
            } catch (IOException e) {
                failures.add(e);
            }
        }
        IOException failure = failures.isEmpty()
                ? new UnknownHostException("the name '" + ForeignText.cut(place.host()) + "' cannot be looked up")
                : summary(failures);
        transport.loop().execute(() -> answer.completeExceptionally(failure));
    }

    /** Advice on the address or on trust comes first. The port counts as closed only if all addresses with a route refuse. */
    private static IOException summary(List<IOException> failures) {
        IOException first = Collections.min(
                failures,
                Comparator.<IOException, Boolean>comparing(NoRouteToHostException.class::isInstance)
                        .thenComparing(ConnectException.class::isInstance)
                        .thenComparing(failure -> !(failure.getCause() instanceof MalformedURLException))
                        .thenComparing(failure -> !(failure.getCause() instanceof CertificateException)));
        String why = first instanceof RefusedException
                ? "it refuses: " + ForeignText.cut(first.getMessage())
                : SocketError.reason(first);
        return new IOException(why, first);
    }

    private Hello ask(InetSocketAddress address) throws IOException {
        String cluster = transport.self().cluster();
        Knock knock = new Knock(false, cluster);
        try (TcpConversation node = open(address, knock)) {
            if (!node.host().cluster().equals(cluster)) {
                throw new IOException("it belongs to cluster '" + node.host().cluster() + "'");
            }
            return node.host();
        }
    }

    private TcpConversation open(InetSocketAddress address, Knock knock) throws IOException {
        Duration timeout = transport.settings().handshakeTimeout();
        VisitorSocket socket = sockets.get();
        try {
            return TcpConversation.open(
                    socket, address, knock, timeout, transport.tls().map(TransportTls::credentials));
        } catch (TlsFailedException e) {
            if (Credentials.isDistrust(e)) {
                throw untrusted(e.getMessage());
            }
            return openPlain(address, knock, e);
        } catch (SocketException e) {
            // The JDK has no exception of its own for an unreachable network, or for a machine without IPv6.
            throw socket.isConnected() || e instanceof ConnectException
                    ? e
                    : new NoRouteToHostException(e.getMessage());
        }
    }

    /** Even if plaintext is refused, the answer tells a running cluster from a proxy without a node, so that no second one forms. */
    private TcpConversation openPlain(InetSocketAddress address, Knock knock, TlsFailedException failure)
            throws IOException {
        Duration timeout = transport.settings().handshakeTimeout();
        if (transport.settings().acceptsPlain()) {
            return TcpConversation.open(sockets.get(), address, knock, timeout, Optional.empty());
        }
        try {
            TcpConversation.open(sockets.get(), address, knock, timeout, Optional.empty())
                    .close();
        } catch (IOException e) {
            throw failure;
        }
        throw untrusted(
                "it runs without TLS. To upgrade a running cluster, first set transport-tcp.tls.plain = accepted on this node"
                        + " (docs/tls.md)");
    }

    /** Returns the reason of a probe that has failed for the credentials. The failure may be null. */
    static Optional<String> distrust(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(CertificateException.class::isInstance)
                .findFirst()
                .map(Throwable::getMessage);
    }

    private static IOException untrusted(String why) {
        return new IOException(why, new CertificateException(why));
    }
}
