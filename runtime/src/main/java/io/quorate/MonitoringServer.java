package io.quorate;

import io.quorate.PageServer.Page;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Locale;

/**
 * Serves a replica's metrics and health over HTTP, for Prometheus and Kubernetes.
 *
 * <ul>
 *   <li>{@code /metrics}: all {@linkplain io.quorate.api.Metric metrics} in the Prometheus text format
 *   <li>{@code /health/live}: status 200, or 503 once the replica has halted or closed
 *   <li>{@code /health/ready}: status 200 if the replica can serve clients, otherwise 503
 * </ul>
 *
 * <p>The server has no authentication, and changes nothing. A health response contains only the state, such as {@code degraded},
 * because the reason can quote application data.
 */
public final class MonitoringServer implements AutoCloseable {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;

    private final PageServer server;

    private MonitoringServer(PageServer server) {
        this.server = server;
    }

    /**
     * Starts a server.
     *
     * @param replica the replica, which the server does not close
     * @param address the address to listen on; port 0 for any free port
     * @return the running server
     * @throws IOException if it cannot listen there
     */
    public static MonitoringServer start(Replica<?> replica, InetSocketAddress address) throws IOException {
        return new MonitoringServer(new PageServer(address, path -> page(path, replica)));
    }

    private static Page page(String path, Replica<?> replica) {
        ReplicaStatus status = replica.status();
        return switch (path) {
            case "/metrics" -> new Page(OK, PrometheusText.TYPE, PrometheusText.of(replica.metrics()));
            case "/health/live" -> health(status.isAlive(), status);
            case "/health/ready" -> health(status.canServe(), status);
            default -> Page.plain(NOT_FOUND, "there are /metrics, /health/live and /health/ready");
        };
    }

    private static Page health(boolean good, ReplicaStatus status) {
        String state = status.health().state().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return Page.plain(good ? OK : UNAVAILABLE, state);
    }

    /**
     * Returns the address that this server listens on.
     *
     * @return the address with the port
     */
    public InetSocketAddress address() {
        return server.address();
    }

    /** Stops the server immediately. Idempotent. */
    @Override
    public void close() {
        server.close();
    }
}
