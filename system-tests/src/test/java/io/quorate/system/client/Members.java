package io.quorate.system.client;

import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.QuorateBuilder;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.spi.Transport;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.tcp.TcpSettings;
import io.quorate.transport.tcp.TcpTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A cluster with real sockets and files in this process. In the settings, NODE stands for the name of each node. */
final class Members<S> implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Begins the settings of a node that has no credentials. The tests' own secret would otherwise apply. */
    static final String PLAINTEXT = "# plaintext\n";

    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, Replica<S>> replicas = new TreeMap<>();
    private final Path directory;
    private final StateMachine<S> machine;
    private final String settings;

    Members(Path directory, int count, StateMachine<S> machine, String settings) {
        this.directory = directory;
        this.machine = machine;
        this.settings = settings;
        for (int i = 1; i <= count; i++) {
            addresses.put("n" + i, FreePorts.address());
        }
        addresses.keySet().forEach(this::start);
        await().atMost(TIMEOUT)
                .until(() ->
                        replicas.values().stream().allMatch(one -> one.status().canServe()));
    }

    void start(String node) {
        start(node, settings);
    }

    /** Restarts a node with other settings, and waits until it serves. */
    void restart(String node, String changed) {
        replica(node).close();
        start(node, changed);
        await().atMost(TIMEOUT).until(() -> replica(node).status().canServe());
    }

    void start(String node, String own) {
        String members = addresses.entrySet().stream()
                .map(one -> one.getKey() + " = \"" + one.getValue() + "\"")
                .collect(Collectors.joining(", "));
        String text = "quorate { cluster = bank, protocol = raft, node = " + node + ", members { " + members + " }\n"
                + "storage-file.directory = "
                + ConfigUtil.quoteString(directory.resolve(node).toString()) + "\n"
                + own.replace("NODE", node) + "\n}";
        replicas.put(node, builder(own).start(ConfigFactory.parseString(text), machine));
    }

    /** Returns the builder for a node with these settings. */
    static QuorateBuilder builder(String settings) {
        return settings.startsWith(PLAINTEXT)
                ? Quorate.builder()
                        .replace(
                                Transport.class,
                                () -> new TcpTransport(TcpSettings.defaults().withoutTls()))
                : Quorate.builder();
    }

    String address(String node) {
        return addresses.get(node);
    }

    Replica<S> replica(String node) {
        return replicas.get(node);
    }

    @Override
    public void close() {
        replicas.values().forEach(Replica::close);
    }
}
