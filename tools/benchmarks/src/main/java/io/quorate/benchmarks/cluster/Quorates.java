package io.quorate.benchmarks.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.spi.LogStorage;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.Transport;
import io.quorate.testkit.internal.variant.Variant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Quorate with one of its protocols.
 *
 * @param name the protocol's name
 * @param settings the settings that differ from the defaults
 */
public record Quorates(String name, Config settings) implements Candidate {
    /** Snapshot settings that keep a log in memory small. */
    private static final String SHORT_LOG = "step = 50, bytes = 16 MiB, margin-bytes = 8 MiB, max-log-bytes = 32 MiB";

    /**
     * Creates a candidate with the default settings.
     *
     * @param name the protocol's name
     */
    public Quorates(String name) {
        this(name, ConfigFactory.empty());
    }

    /** Creates a candidate with the settings of a command line. */
    public Quorates(String name, Variant variant) {
        this(
                name,
                ConfigFactory.parseMap(variant.settings(), "the command line").atKey("quorate"));
    }

    /** Returns the name of the storage, unless a trial keeps all logs in memory. */
    public String storage() {
        return plugin("quorate.storage");
    }

    /** Returns the name of the transport. */
    public String transport() {
        return plugin("quorate.transport");
    }

    private String plugin(String key) {
        return settings.withFallback(ConfigFactory.defaultReference())
                .getString(key)
                .toLowerCase(Locale.ROOT);
    }

    boolean isDurable(NodeSpec spec) {
        return spec.durable() && !storage().equals("memory");
    }

    Quorates with(String key, Object value) {
        return new Quorates(name, settings.withValue("quorate." + key, ConfigValueFactory.fromAnyRef(value)));
    }

    /** Accepts plaintext. Nodes that have a secret would still use TLS, so this process must have none. */
    Quorates withoutTls() {
        if (!"none".equals(System.getenv(SECRET))) {
            throw new IllegalStateException("a candidate without TLS needs " + SECRET + "=none");
        }
        return withIfKnown("transport-" + transport(), "tls.plain", "accepted");
    }

    /** Sets a key that only some plugins have. */
    private Quorates withIfKnown(String section, String key, String value) {
        String path = ConfigUtil.joinPath(section) + "." + key;
        return ConfigFactory.defaultReference().hasPathOrNull("quorate." + path) ? with(path, value) : this;
    }

    /** Throws a {@link io.quorate.api.ConfigurationException} if a node would refuse the settings. Starts nothing. */
    public void check() {
        Quorate.builder()
                .internal()
                .risks(config(new NodeSpec(1, List.of(1), Path.of("bench", "n1").toAbsolutePath(), true)));
    }

    @Override
    public Node start(NodeSpec spec) {
        return new QuorateNode(this, spec);
    }

    /**
     * Starts a replica with an observed storage and transport.
     *
     * @param spec the replica's number, ports and directory
     * @param storage wraps the storage
     * @param transport wraps the transport
     * @param machine describes the application
     * @param <S> the type of its state
     * @return the running replica
     */
    public <S> Replica<S> start(
            NodeSpec spec,
            UnaryOperator<LogStorage> storage,
            UnaryOperator<Transport> transport,
            StateMachine<S> machine) {
        return Quorate.with()
                .decorate(LogStorage.class, storage)
                .decorate(Transport.class, transport)
                .start(config(spec), machine);
    }

    /**
     * Starts three replicas in this process.
     *
     * @param directory an empty directory
     * @param machine describes the application
     * @param <S> the type of its state
     * @return the running replicas
     * @throws IOException if the directories cannot be created
     */
    public <S> List<Replica<S>> startThree(Path directory, StateMachine<S> machine) throws IOException {
        List<Replica<S>> replicas = new ArrayList<>();
        for (NodeSpec spec : NodeSpec.all(3, directory, true)) {
            replicas.add(start(spec, UnaryOperator.identity(), UnaryOperator.identity(), machine));
        }
        return replicas;
    }

    /**
     * Returns the factory of the protocol's cores, for the simulator.
     *
     * @return the factory with the default settings
     */
    public ProtocolFactory factory() {
        return Quorate.with().protocol(name);
    }

    /** Returns the complete configuration of a replica. */
    Config config(NodeSpec spec) {
        String members = IntStream.rangeClosed(1, spec.nodes())
                .mapToObj(number -> "n" + number + " = \"" + spec.address(number) + "\"")
                .collect(Collectors.joining(", "));
        String text = String.format(Locale.ROOT, """
            quorate {
              cluster = bench, node = n%d, protocol = %s
              members { %s }
              snapshots { %s }
            }\
            """, spec.number(), name, members, isDurable(spec) ? "" : SHORT_LOG);
        Quorates stored = spec.durable() ? this : with("storage", "memory");
        Quorates placed = stored.withIfKnown(
                        "storage-" + stored.storage(),
                        "directory",
                        spec.directory().resolve("log").toString())
                .withIfKnown(
                        "transport-" + transport(),
                        "directory",
                        spec.directory().resolveSibling("").toString())
                .withIfKnown("transport-" + transport(), "bind", spec.delay().isZero() ? "" : spec.bindAddress());
        return ConfigFactory.parseString(text).withFallback(placed.settings);
    }
}
