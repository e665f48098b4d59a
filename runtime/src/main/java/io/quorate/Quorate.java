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
 * The library's entry point: starts a replica from a configuration.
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
 * <p>Each jar's {@code reference.conf} lists its settings and their defaults. Only the given configuration overrides them, not
 * {@code application.conf} or system properties. For the default settings, use {@link #start(String, Map, Path, StateMachine)}.
 * All methods are thread-safe.
 *
 * <p>{@code start} does not wait for other nodes; {@link io.quorate.api.ReplicaStatus#canServe} shows when the replica serves. To add a
 * node later, start it with an empty directory, its own {@code address}, and {@code join}, a list of member addresses, instead of
 * {@code members}. It waits until you call {@link Replica#reconfigure Replica.reconfigure} on a member. The other nodes keep their settings.
 */
public final class Quorate {
    private Quorate() {}

    /**
     * Starts a replica from a configuration file. Blocks until the storage is recovered.
     *
     * @param file the configuration file; see {@link #read read}
     * @param machine the state machine
     * @param <S> the state's type
     * @return the running replica; the caller closes it
     * @throws io.quorate.api.ConfigurationException if settings are invalid; lists all problems
     * @throws IllegalArgumentException if an application type has no format
     * @throws io.quorate.api.StartException if the storage or address is unusable or taken by another node, or this release would
     *     misread the stored data ({@code TYPES})
     */
    public static <S> Replica<S> start(Path file, StateMachine<S> machine) {
        return ReplicaBuilder.DEFAULT.start(file, machine);
    }

    /**
     * Starts a replica. Blocks until the storage is recovered.
     *
     * @param config the configuration, of which only the {@code quorate} section is read. Unresolved references are looked up in
     *     the environment
     * @param machine the state machine
     * @param <S> the state's type
     * @return the running replica; the caller closes it
     * @throws io.quorate.api.ConfigurationException if settings are invalid; lists all problems
     * @throws IllegalArgumentException if an application type has no format
     * @throws io.quorate.api.StartException if the storage or address is unusable or taken by another node, or this release would
     *     misread the stored data ({@code TYPES})
     */
    public static <S> Replica<S> start(Config config, StateMachine<S> machine) {
        return ReplicaBuilder.DEFAULT.start(config, machine);
    }

    /**
     * Starts a replica with the default settings. The cluster is named {@code quorate}, and initially runs {@code omnipaxos}. An
     * equivalent configuration can replace this call later. Blocks until the storage is recovered.
     *
     * @param node this node's name
     * @param members each node's address, {@code host:port}; identical on all initial nodes. A later node also lists itself
     * @param directory this node's data directory; a stored state goes in its {@code state} subdirectory
     * @param machine the state machine
     * @param <S> the state's type
     * @return the running replica; the caller closes it
     * @throws io.quorate.api.ConfigurationException if a name or an address is invalid
     * @throws IllegalArgumentException if an application type has no format
     * @throws io.quorate.api.StartException if the storage or address is unusable or taken by another node, or this release would
     *     misread the stored data ({@code TYPES})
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
     * Returns a configuration's problems without starting anything, so that a program can report them along with its own.
     *
     * @param config as for {@link #start(Config, StateMachine)}
     * @return all problems; empty if there are none
     */
    public static List<Problem> check(Config config) {
        return ReplicaBuilder.DEFAULT.check(config);
    }

    /**
     * Returns a builder for replicas that use your own objects, components or plugins.
     *
     * @return an empty builder
     */
    public static QuorateBuilder builder() {
        return new QuorateBuilder(ReplicaBuilder.DEFAULT);
    }

    /**
     * Returns a builder with additional plugins. It is short for {@code builder().with(plugins)}.
     *
     * @param plugins added to the plugins on the class path; may be empty
     * @return the builder
     */
    public static QuorateBuilder with(Plugin... plugins) {
        return builder().with(plugins);
    }

    /**
     * Reads a configuration file without starting a replica, for programs that keep their own settings in the same file.
     * References such as <code>${?DATA_DIRECTORY}</code> are resolved from the file and the environment.
     *
     * @param file a HOCON file, or JSON or properties if its extension says so
     * @return the file's contents, with each value's line number
     * @throws io.quorate.api.ConfigurationException if the file cannot be read or resolved
     */
    public static Config read(Path file) {
        return ConfigurationFiles.read(file);
    }
}
