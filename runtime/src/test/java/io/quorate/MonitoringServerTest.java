package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Metric;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.internal.config.ConfCase;
import io.quorate.internal.config.FakePlugin;
import io.quorate.internal.config.NoTransport;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.log.FakeStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MonitoringServerTest extends ConfCase {
    private final List<Socket> sockets = new ArrayList<>();
    private MonitoringServer server;

    private void serve(Replica<?> replica) throws IOException {
        server = MonitoringServer.start(replica, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void closeTheServer() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        if (server != null) {
            server.close();
        }
    }

    private String get(String path) throws Exception {
        URI place = URI.create("http://127.0.0.1:" + server.address().getPort() + path);
        HttpResponse<String> answer =
                HttpClient.newHttpClient().send(HttpRequest.newBuilder(place).build(), BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }

    private static void await(Replica<?> replica, String state) {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        Replica.StatusListener listener = status -> {
            if (status.health().state().name().equals(state)) {
                reached.complete(null);
            }
        };
        replica.onChange(listener);
        listener.changed(replica.status());
        reached.join();
    }

    @Test
    void showsAllMetricsInTheTextFormat() throws Exception {
        try (Replica<Sum> replica = start(withLines())) {
            serve(replica);
            replica.propose(new Add(1)).join().orThrow();
            replica.propose(new Add(2)).join().orThrow();
            replica.propose(new Add(Add.FILLS_HEAP)).join();
            List<String> lines = get("/metrics").lines().toList();
            assertThat(lines.get(0)).startsWith("200 # HELP quorate_has_leader 1 if");
            assertThat(lines)
                    .allSatisfy(line -> assertThat(line)
                            .matches("(200 )?# (HELP|TYPE) .*|[a-z_]+(\\{[a-z]+=\"[^\"]+\"})? -?[0-9.E-]+"));
            assertThat(lines)
                    .contains(
                            "# TYPE quorate_has_leader gauge",
                            "quorate_has_leader 1.0",
                            "quorate_leader_changes_total 1.0",
                            "quorate_proposals_pending 0.0",
                            "quorate_proposals_applied_total 2.0",
                            "quorate_proposals_failed_total{outcome=\"unknown\"} 1.0",
                            "quorate_proposals_failed_total{outcome=\"dropped\"} 0.0",
                            "# TYPE quorate_commit_duration_seconds histogram",
                            "quorate_commit_duration_seconds_bucket{le=\"+Inf\"} 2.0",
                            "quorate_commit_duration_seconds_count 2.0",
                            "quorate_queue_bytes{queue=\"proposals\"} 0.0",
                            "quorate_queue_limit_bytes{queue=\"proposals\"} "
                                    + (double) ReplicaLimits.DEFAULT.pendingBytes());
            for (Metric metric : Metric.values()) {
                assertThat(lines).anyMatch(line -> line.startsWith("# TYPE " + metric.fullName() + " "));
            }
        }
    }

    @Test
    void tellsTheTimeUntilTheCertificateExpires() {
        Instant end = Instant.now().plus(Duration.ofHours(36));
        plugins.set(1, FakePlugin.none(new NoTransport() {
            @Override
            public Optional<Instant> certifiedUntil() {
                return Optional.of(end);
            }
        }));
        try (Replica<Sum> replica = start(withLines())) {
            assertThat(replica.metrics().value(Metric.CERTIFICATE)).isBetween(1.4, 1.5);
            assertThat(replica.metrics().value(Metric.CERTIFICATE_REMAINING)).isBetween(35 * 3600.0, 36 * 3600.0);
        }
    }

    /** A restart would not help, and the replica still votes. */
    @Test
    void aReplicaThatCannotServeIsStillAlive() throws Exception {
        try (Replica<Sum> replica = start(withLines())) {
            serve(replica);
            Outcome<Long> first = replica.propose(new Add(1)).join();
            assertThat(first).isInstanceOf(Outcome.Decided.class);
            await(replica, "SERVING");
            assertThat(get("/health/ready")).isEqualTo("200 serving\n");
            assertThat(get("/health/live")).isEqualTo("200 serving\n");
            replica.propose(new Add(Add.FILLS_HEAP)).join();
            await(replica, "DEGRADED");
            assertThat(get("/health/ready")).isEqualTo("503 degraded\n");
            assertThat(get("/health/live")).isEqualTo("200 degraded\n");
            assertThat(replica.status().health().detail()).contains("Java heap space");
        }
    }

    @Test
    void aHaltedReplicaMustBeRestarted() throws Exception {
        BreakingStorage storage = new BreakingStorage();
        plugins.set(0, FakePlugin.memory(storage));
        try (Replica<Sum> replica = start(withLines())) {
            serve(replica);
            replica.propose(new Add(1)).join().orThrow();
            storage.broken = true;
            replica.propose(new Add(1)).join();
            await(replica, "HALTED");
            assertThat(get("/health/ready")).isEqualTo("503 halted\n");
            assertThat(get("/health/live")).isEqualTo("503 halted\n");
            assertThat(replica.status().health().detail()).contains("the disk is broken");
            assertThat(get("/")).startsWith("404 ");
        }
    }

    private Socket send(String text) throws IOException {
        Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort());
        sockets.add(socket);
        socket.setSoTimeout(8_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private String answer(String request) throws IOException {
        return new String(send(request).getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Kubernetes kills a node that does not answer, and a replica without file descriptors halts. */
    @Test
    void slowClientsNeitherBlockTheProbesNorKeepTheirSockets() throws IOException {
        try (Replica<Sum> replica = start(withLines())) {
            serve(replica);
            Socket silent = send("");
            for (int i = 0; i < 40; i++) {
                send("GET /metr");
            }
            assertThat(answer("GET /health/live HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 200 ");
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void unusualRequestsAreAnswered() throws IOException {
        try (Replica<Sum> replica = start(withLines())) {
            serve(replica);
            assertThat(answer("HEAD /health/live?verbose HTTP/1.0\r\n\r\n"))
                    .startsWith("HTTP/1.1 200 ")
                    .endsWith("\r\n\r\n");
            assertThat(answer("GET http://n1:9401/metrics HTTP/1.0\n\n")).startsWith("HTTP/1.1 200 ");
            assertThat(answer("nonsense\r\n\r\n")).startsWith("HTTP/1.1 400 ");
            assertThat(answer("x".repeat(16 << 10))).startsWith("HTTP/1.1 400 ");
        }
    }

    private static final class BreakingStorage extends FakeStorage {
        private volatile boolean broken;

        @Override
        public void write(LogWrite write) throws IOException {
            if (broken) {
                throw new IOException("the disk is broken");
            }
            super.write(write);
        }
    }
}
