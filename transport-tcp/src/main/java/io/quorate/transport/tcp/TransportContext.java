package io.quorate.transport.tcp;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.logging.WarningLimiter;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The objects that all connections of one transport share. */
record TransportContext(
        TcpSettings settings,
        Hello self,
        TransportLoop loop,
        Resolver resolver,
        Map<NodeId, PeerLink> links,
        GuardedReceiver receiver,
        WarningLimiter warnings,
        TcpCounters counters,
        Optional<TransportTls> tls)
        implements AutoCloseable {
    /**
     * True for a node that this node also dials. Once a directory has answered at the address of a peer, no other
     * directory counts as that peer.
     */
    boolean isPeer(Hello hello) {
        PeerLink link = links.get(hello.node());
        return link != null
                && (link.confirmed().isEmpty()
                        || hello.isSameDirectory(link.confirmed().get()));
    }

    /** True if exactly this process has answered at the address of the peer, and not a copy of its directory. */
    boolean isConfirmed(Hello hello) {
        PeerLink link = links.get(hello.node());
        return link != null && link.confirmed().filter(hello::isSameStart).isPresent();
    }

    /** Returns the cluster that the certificates of all others must name: the one in this node's own certificate. */
    String certifiedCluster() {
        return tls.map(own -> own.credentials().name().cluster()).orElse(self.cluster());
    }

    /** Logs a warning, at most one line a minute for each kind. */
    void warn(String kind, Supplier<String> line) {
        warnings.warn(kind, line);
    }

    /** Waits for the end of the loop. All sockets are then closed, and the receiver gets no more calls. */
    @Override
    public void close() {
        resolver.close();
        tls.ifPresent(TransportTls::close);
        loop.close();
    }
}
