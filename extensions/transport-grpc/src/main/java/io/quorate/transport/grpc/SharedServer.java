package io.quorate.transport.grpc;

import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.quorate.spi.stream.Streams;
import io.quorate.spi.support.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** The transport's own server at one port. The first group of this process starts it, and the last one stops it. */
final class SharedServer {
    private static final int TIMEOUT_SECONDS = 10;
    /** Guarded by the class. */
    private static final Map<InetSocketAddress, SharedServer> RUNNING = new HashMap<>();

    private final GrpcService service = new GrpcService();
    /** One element for each group. Handshakes use the first, because only a running group renews its certificate. */
    private final List<Optional<GrpcTls>> users = new CopyOnWriteArrayList<>();

    private Server server;

    private SharedServer() {}

    static synchronized Streams.Listener listen(InetSocketAddress place, String address, Optional<GrpcTls> tls)
            throws IOException {
        SharedServer shared = RUNNING.getOrDefault(place, new SharedServer());
        if (shared.users.stream().anyMatch(other -> !isAlike(other, tls))) {
            throw new BindException("cannot listen at " + address + ": another replica of this process uses the port;"
                    + " all groups of a port need the same node name and the same transport-grpc.tls.directory");
        }
        Streams.Listener listener = shared.service.listen(address, () -> release(place, tls));
        shared.users.add(tls);
        if (shared.server == null) {
            shared.start(place);
            RUNNING.put(place, shared);
        }
        return listener;
    }

    private static boolean isAlike(Optional<GrpcTls> one, Optional<GrpcTls> other) {
        return (one.isPresent() && other.isPresent()) ? one.get().isLike(other.get()) : one.equals(other);
    }

    private void start(InetSocketAddress place) throws BindException {
        HostPort name = new HostPort(place.getHostString(), place.getPort());
        Optional<SSLContext> tls = users.get(0)
                .map(any -> RenewingContext.of(() -> users.get(0).orElseThrow().server()));
        ServerBuilder<?> builder = NettyVariant.present()
                .server(place, tls)
                .addService(service)
                .maxInboundMessageSize(ConnectMethod.MAX_COMPRESSED_BYTES)
                .handshakeTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .maxConnectionIdle(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .keepAliveTime(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .directExecutor();
        server = builder.build();
        try {
            server.start();
        } catch (IOException e) {
            server.shutdownNow();
            throw new BindException("cannot listen at " + name + ": "
                    + Objects.requireNonNullElse(e.getCause(), e).getMessage()
                    + "; free the port, or set transport-grpc.bind to an address of this machine");
        }
    }

    private static synchronized void release(InetSocketAddress place, Optional<GrpcTls> tls) {
        SharedServer shared = RUNNING.get(place);
        if (shared.users.size() > 1) {
            shared.users.remove(tls);
            return;
        }
        RUNNING.remove(place);
        try {
            shared.server.shutdownNow().awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
