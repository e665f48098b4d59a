package io.quorate.transport.tcp;

import io.quorate.spi.Hello;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.plugin.Dialer.RefusedException;
import io.quorate.spi.support.HostPort;
import io.quorate.transport.tcp.Handshake.Knock;
import io.quorate.transport.tcp.TcpConversation.TlsFailedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds out which node listens at an address. The event loop completes the answer, so never after its end. */
record Probe(TransportContext transport, OptionalInt group, CompletableFuture<Hello> answer) {
    /** Any thread may call it. */
    static CompletionStage<Hello> of(TransportContext transport, String address) {
        Probe probe = new Probe(transport, HostPort.group(address), new CompletableFuture<>());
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
        String why = "the name '" + ForeignText.cut(place.host()) + "' cannot be looked up";
        List<InetSocketAddress> shuffled = new ArrayList<>(addresses);
        Collections.shuffle(shuffled);
        int closed = 0;
        for (InetSocketAddress address : shuffled) {
            try {
                Hello hello = ask(address);
                transport.loop().execute(() -> answer.complete(hello));
                return;
            } catch (RefusedException e) {
                why = "it refuses: " + ForeignText.cut(e.getMessage());
            } catch (IOException e) {
                why = SocketError.reason(e);
                closed += e instanceof ConnectException ? 1 : 0;
            }
        }
        IOException failure = addresses.isEmpty()
                ? new UnknownHostException(why)
                : new IOException(why, closed == addresses.size() ? new ConnectException(why) : null);
        transport.loop().execute(() -> answer.completeExceptionally(failure));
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
        Duration patience = transport.settings().handshakeTimeout();
        try {
            return TcpConversation.open(
                    new VisitorSocket(group),
                    address,
                    knock,
                    patience,
                    transport.tls().map(TransportTls::credentials));
        } catch (TlsFailedException e) {
            if (transport.acceptsPlain()) {
                return TcpConversation.open(new VisitorSocket(group), address, knock, patience, Optional.empty());
            }
            throw e;
        }
    }
}
