package io.quorate;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.api.Problem;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.internal.config.ConfigurationFiles;
import io.quorate.internal.config.ReplicaBuilder;
import io.quorate.spi.plugin.Plugin;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The entry point of the library: starts a replica from a configuration.
 *
 * <pre>
 * quorate {
 *   cluster = orders, node = n1
 *   protocol = omnipaxos
 *   members { n1 = "10.0.0.1:7400", n2 = "10.0.0.2:7400", n3 = "10.0.0.3:7400" }
 *   storage-file.directory = /var/lib/orders
 * }
 * </pre>
 *
 * <p>The {@code reference.conf} of each jar lists all settings and their defaults. The library reads only the given
 * configuration: no other file and no system property. To start a replica with the default settings, use
 * {@link #start(String, Map, Path, StateMachine)}. All methods may be called by any thread.
 */
public final class Quorate {
    private Quorate() {}

    /**
     * Starts a replica from a file.
     *
     * @param file the configuration file; see {@link #read}
     * @param machine describes the application
     * @param <S> the type of its state
     * @return the running replica; the caller closes it
     * @throws io.quorate.api.ConfigurationException if settings are invalid; lists all problems
     * @throws IllegalArgumentException if a type of the application has no format
     * @throws io.quorate.api.StartException if the storage or the address cannot be used, or another node
     *     uses it
     */
    public static <S> Replica<S> start(Path file, StateMachine<S> machine) {
        return ReplicaBuilder.DEFAULT.start(file, machine);
    }

    /**
     * Starts a replica. Blocks until the storage is recovered.
     *
     * @param config the configuration. The library reads only the section {@code quorate}. Unresolved references are
     *     resolved with the environment
     * @param machine describes the application
     * @param <S> the type of its state
     * @return the running replica; the caller closes it
     * @throws io.quorate.api.ConfigurationException if settings are invalid; lists all problems
     * @throws IllegalArgumentException if a type of the application has no format
     * @throws io.quorate.api.StartException if the storage or the address cannot be used, or another node
     *     uses it
     */
    public static <S> Replica<S> start(Config config, StateMachine<S> machine) {
        return ReplicaBuilder.DEFAULT.start(config, machine);
    }

    /**
     * Starts a replica with the default settings. The cluster has the name {@code quorate}, and begins with the protocol
     * {@code omnipaxos}. A configuration with the same values can replace this call later. Blocks until the storage is
     * recovered.
     *
     * @param node the name of this node
     * @param members the address of each node, {@code host:port}; equal on all nodes
     * @param directory the data of this node; a stored state is in its subdirectory {@code state}
     * @param machine describes the application
     * @param <S> the type of its state
     * @return the running replica; the caller closes it
     * @throws io.quorate.api.ConfigurationException if a name or an address is invalid
     * @throws IllegalArgumentException if a type of the application has no format
     * @throws io.quorate.api.StartException if the storage or the address cannot be used, or another node
     *     uses it
     */
    public static <S> Replica<S> start(
            String node, Map<String, String> members, Path directory, StateMachine<S> machine) {
        Path data = directory.toAbsolutePath();
        Map<String, Object> settings = new HashMap<>(Map.of("quorate.cluster", "quorate", "quorate.node", node));
        settings.put("quorate.protocol", "omnipaxos");
        settings.put("quorate.members", Objects.requireNonNull(members, "members"));
        settings.put("quorate.storage-file.directory", data.toString());
        if (machine.store().isPresent()) {
            settings.put("quorate.state.directory", data.resolve("state").toString());
        }
        return start(ConfigFactory.parseMap(settings, "Quorate.start"), machine);
    }

    /**
     * Checks the settings and starts nothing. A program can then report these problems together with those of its own
     * settings.
     *
     * @param config as for {@link #start(Config, StateMachine)}
     * @return all problems; empty if there are none
     */
    public static List<Problem> check(Config config) {
        return ReplicaBuilder.DEFAULT.check(config);
    }

    /**
     * Begins to build replicas with objects, parts or plugins of the application.
     *
     * @return a builder without any
     * @since 0.2.0
     */
    public static QuorateBuilder builder() {
        return new QuorateBuilder(ReplicaBuilder.DEFAULT);
    }

    /**
     * Begins to build a replica with other plugins than the default ones. {@link #builder} offers more.
     *
     * @param plugins added to the plugins that the class path provides; may be empty
     * @return the next step
     */
    public static ReplicaBuilder with(Plugin... plugins) {
        return ReplicaBuilder.DEFAULT.with(plugins);
    }

    /**
     * Reads a file without starting a replica, for programs that keep their own settings in the same file. References
     * such as <code>${?DATA_DIRECTORY}</code> are resolved within the file and with the environment.
     *
     * @param file a file in HOCON; in JSON or as properties if its suffix says so
     * @return the content of the file; each value knows its line
     * @throws io.quorate.api.ConfigurationException if the file cannot be read or resolved
     */
    public static Config read(Path file) {
        return ConfigurationFiles.read(file);
    }
}
