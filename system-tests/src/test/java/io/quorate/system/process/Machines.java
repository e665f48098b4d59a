package io.quorate.system.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * Processes of the store that share their files, and differ only in environment variables. Each has its own address of the
 * loopback network. The name {@code kv.test} stands for all of them, ready or not. Only {@link #inService} is thread-safe.
 */
final class Machines implements AutoCloseable {
    private static final int PAGE_MILLIS = 5_000;

    final int transport = FreePorts.next();
    final int redis = FreePorts.next();
    private final int monitoring = FreePorts.next();
    private final Path root;
    private final Map<String, Child> running = new TreeMap<>();
    private final Map<String, Service> inService = new ConcurrentSkipListMap<>();

    /** A process that has become ready. Clients use it until the test takes it out of service. */
    record Service(String node, Child process) {}

    Machines(Path root) {
        this.root = root;
    }

    /** Returns the address of a machine with a name such as n7. */
    static String ip(String node) {
        return "127.75.0." + node.substring(1);
    }

    String address(String node) {
        return ip(node) + ":" + transport;
    }

    /** Writes a file for any machine, with further settings below {@code quorate}. */
    Path file(String name, String settings) throws IOException {
        return Files.writeString(root.resolve(name), """
                quorate {
                  cluster = kv
                  node = ${NODE}
                  address = ${IP}":"${TRANSPORT}
                  storage-file.directory = ${DISK}
                  SETTINGS
                }
                kv.redis = ${IP}":"${REDIS}
                kv.monitoring = ${IP}":"${MONITORING}
                """.replace("SETTINGS", settings));
    }

    void start(String node, Path file) throws IOException {
        start(node, node, file);
    }

    /** Starts a node with its directory on a machine of another name. The other methods take the name of the machine. */
    void start(String machine, String node, Path file) throws IOException {
        List<String> nodes = new ArrayList<>(List.of(machine));
        nodes.addAll(running.keySet());
        Path hosts = root.resolve("hosts");
        String lines = nodes.stream().map(one -> ip(one) + " kv.test\n").collect(Collectors.joining());
        Files.move(Files.writeString(root.resolve("hosts.next"), lines), hosts, StandardCopyOption.ATOMIC_MOVE);
        Map<String, String> variables = Map.of(
                "NODE", node,
                "IP", ip(machine),
                "DISK", root.resolve(node).toString(),
                "TRANSPORT", Integer.toString(transport),
                "REDIS", Integer.toString(redis),
                "MONITORING", Integer.toString(monitoring));
        List<String> options = new ArrayList<>(KvJvm.options());
        options.add("-Djdk.net.hosts.file=" + hosts);
        running.put(
                machine,
                KvJvm.node(file, new KvHost(root, ip(machine), transport, redis, List.of(), variables), options));
    }

    List<String> names() {
        return List.copyOf(running.keySet());
    }

    /** Asks the readiness probe, and sends clients to a node that passes it. */
    boolean admitIfReady(String node) {
        Child process = running.get(node);
        if (!process.isAlive()) {
            throw new AssertionError(node + " has ended:\n" + process.output());
        }
        boolean isReady = page(node, "/health/ready").isPresent();
        if (isReady) {
            inService.put(node, new Service(node, process));
        }
        return isReady;
    }

    List<Service> inService() {
        return List.copyOf(inService.values());
    }

    void kill(String node) {
        inService.remove(node);
        running.remove(node).kill();
    }

    void deleteDirectory(String node) throws IOException {
        inService.remove(node);
        FaultsTest.delete(root.resolve(node));
    }

    /** Returns a page of the monitoring port; empty unless its status is 200. */
    Optional<String> page(String node, String path) {
        try {
            var page = (HttpURLConnection) URI.create("http://" + ip(node) + ":" + monitoring + path)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            page.setReadTimeout(PAGE_MILLIS);
            try (InputStream text = page.getInputStream()) {
                return Optional.of(new String(text.readAllBytes(), UTF_8));
            } finally {
                page.disconnect();
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        running.values().forEach(Child::kill);
    }
}
