package io.quorate.system.compatibility.programs;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.MonitoringServer;
import io.quorate.api.Metric;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.micrometer.ReplicaMeters;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lists the metrics of a running replica in each form, and the answers of its HTTP routes in each state of health. */
final class MonitoringItems {
    private static final Pattern ROUTE = Pattern.compile("(/[\\w-]+)+");

    private record Page(int status, String type, String text) {}

    private final Set<String> items = new TreeSet<>();

    private MonitoringItems() {}

    static Set<String> collect(Replica<?> replica) throws IOException {
        MonitoringItems monitoring = new MonitoringItems();
        for (Metric metric : Metric.values()) {
            monitoring.items.add(("metric " + metric + " " + metric.kind() + " " + metric.fullName() + "{"
                            + metric.label() + "} " + metric.unit())
                    .strip());
        }
        monitoring.addMeters(replica);
        for (Health.State state : Health.State.values()) {
            InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            try (MonitoringServer server = MonitoringServer.start(inState(replica, state), anyPort)) {
                monitoring.addRoutes(server, state);
            }
        }
        return monitoring.items;
    }

    private void addMeters(Replica<?> replica) {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new ReplicaMeters(replica).bindTo(registry);
        for (Meter meter : registry.getMeters()) {
            Meter.Id id = meter.getId();
            String tags = id.getTags().stream()
                    .map(tag -> tag.getKey() + "=" + tag.getValue())
                    .collect(Collectors.joining(",", "{", "}"));
            items.add("micrometer " + id.getType() + " " + id.getName() + tags
                    + (id.getBaseUnit() == null ? "" : " " + id.getBaseUnit()));
        }
    }

    private void addRoutes(MonitoringServer server, Health.State state) throws IOException {
        // The answer to an unknown route names all routes.
        Page unknown = request(server, "GET", "/unknown");
        items.add("http GET /unknown: " + unknown.status());
        for (String route :
                ROUTE.matcher(unknown.text()).results().map(MatchResult::group).toList()) {
            Page page = request(server, "GET", route);
            if (route.startsWith("/health/")) {
                items.add("http GET " + route + " when " + state + ": " + page.status() + " "
                        + page.text().strip());
            } else {
                items.add("http GET " + route + ": " + page.status() + " " + page.type());
            }
            if (state == Health.State.SERVING) {
                items.add("http HEAD " + route + ": "
                        + request(server, "HEAD", route).status());
            }
            if (route.equals("/metrics")) {
                page.text()
                        .lines()
                        .filter(line -> !line.startsWith("# HELP"))
                        .map(line -> line.startsWith("# ") ? line.substring(2) : line.replaceAll(" [^ ]*$", ""))
                        .forEach(line -> items.add("prometheus " + line));
            }
        }
    }

    private static Page request(MonitoringServer server, String method, String route) throws IOException {
        InetSocketAddress address = server.address();
        HttpURLConnection http =
                (HttpURLConnection) new URL("http", address.getAddress().getHostAddress(), address.getPort(), route)
                        .openConnection(Proxy.NO_PROXY);
        try {
            http.setRequestMethod(method);
            int status = http.getResponseCode();
            InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream();
            String text = body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
            return new Page(status, http.getContentType(), text);
        } finally {
            http.disconnect();
        }
    }

    /** Returns a view of the replica that reports a state of health, because most states need a fault. */
    private static Replica<?> inState(Replica<?> replica, Health.State state) {
        ReplicaStatus real = replica.status();
        ReplicaStatus status = new ReplicaStatus(
                real.node(),
                real.role(),
                real.leader(),
                real.configuration(),
                List.of(),
                real.last(),
                real.decided(),
                real.applied(),
                real.base(),
                real.snapshot(),
                real.version(),
                new Health(state, "reason"));
        InvocationHandler handler = (proxy, method, arguments) ->
                method.getName().equals("status") ? status : method.invoke(replica, arguments);
        return (Replica<?>) java.lang.reflect.Proxy.newProxyInstance(
                Replica.class.getClassLoader(), new Class<?>[] {Replica.class}, handler);
    }
}
