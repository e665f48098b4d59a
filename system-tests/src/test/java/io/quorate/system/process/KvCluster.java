package io.quorate.system.process;

import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Processes of the store, by default three on this machine. Only {@link #client} is thread-safe. */
final class KvCluster implements AutoCloseable {
    static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int CLIENT_MILLIS = 10_000;
    private static final int KEYS_AT_ONCE = 1_000;
    private static final String PASSWORD = "for-tests";

    private final Path directory;
    private final String protocol;
    private final String settings;
    private final Map<String, KvHost> hosts;
    private final Map<String, Child> processes = new TreeMap<>();
    private final Set<String> laterNodes = new HashSet<>();

    KvCluster(Path directory, String protocol) {
        this(directory, protocol, name -> Map.of());
    }

    /** Creates a cluster whose processes get environment variables by their names. */
    KvCluster(Path directory, String protocol, Function<String, Map<String, String>> environment) {
        this(directory, protocol, "", new TreeMap<>());
        List<Integer> ports =
                Stream.generate(FreePorts::next).limit(2 * NODES.size()).toList();
        for (int i = 0; i < NODES.size(); i++) {
            String name = NODES.get(i);
            hosts.put(
                    name,
                    new KvHost(
                            directory,
                            "127.0.0.1",
                            ports.get(i),
                            ports.get(NODES.size() + i),
                            List.of(),
                            environment.apply(name)));
        }
    }

    /** Creates a cluster of the nodes that have a host, with additional settings in all files. */
    KvCluster(Path directory, String protocol, String settings, Map<String, KvHost> hosts) {
        this.directory = directory;
        this.protocol = protocol;
        this.settings = settings;
        this.hosts = hosts;
    }

    List<String> names() {
        return List.copyOf(hosts.keySet());
    }

    KvHost host(String node) {
        return hosts.get(node);
    }

    /** Adds the host of a node that is not a first member, and so waits to join when it starts. */
    void addLaterNode(String node, KvHost host) {
        hosts.put(node, host);
        laterNodes.add(node);
    }

    /** Returns the configuration of a node, which tests may change. */
    String config(String node) {
        return config(node, host(node));
    }

    private String config(String node, KvHost host) {
        String members = names().stream()
                .filter(name -> !laterNodes.contains(name))
                .map(name -> name + " = \"" + (name.equals(node) ? host : host(name)).address() + "\"")
                .collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                """
            quorate {
              cluster = kv
              node = %s
              protocol = %s
              members { %s }
              storage-file.directory = "%s"
              %s
            }
            kv.redis = "%s:%d"
            %s""",
                node,
                protocol,
                members,
                host.disk().resolve(node),
                laterNodes.contains(node) ? "address = \"" + host.address() + "\"\n" + settings : settings,
                host.ip(),
                host.redis(),
                host.isLoopback() ? "" : "kv.password = " + PASSWORD + "\n");
    }

    /** Starts an additional process with its own configuration, on the host of n1. */
    Child startWith(String name, String config) {
        return start(name, config, host(NODES.get(0)));
    }

    private Child start(String name, String config, KvHost host) {
        try {
            return KvJvm.node(Files.writeString(directory.resolve(name + ".conf"), config), host, KvJvm.options());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void start(String node) {
        start(node, "");
    }

    /** Starts a node with additional lines in its configuration. */
    void start(String node, String more) {
        processes.put(node, start(node, config(node) + more, host(node)));
    }

    /** Starts a node with the jars of another release. */
    void start(String node, List<Path> jars) throws IOException {
        String classPath = jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        Path config = Files.writeString(directory.resolve(node + ".conf"), config(node));
        processes.put(node, KvJvm.node(config, host(node), List.of("-cp", classPath)));
    }

    /** Starts a second process of a node on another host, which has a copy of its directory. */
    Child startCopy(String node, KvHost host) {
        return start(node + "-copy", config(node, host), host);
    }

    /** Starts all processes that do not run. */
    void startAll() {
        names().stream().filter(node -> !isUp(node)).forEach(this::start);
    }

    /** Returns the nodes whose processes have ended, but were not killed. */
    List<String> ended() {
        return processes.keySet().stream().filter(node -> !isUp(node)).toList();
    }

    boolean isUp(String node) {
        return processes.containsKey(node) && processes.get(node).isAlive();
    }

    /** Waits until all nodes serve. */
    void awaitServing(Duration timeout) {
        try {
            Awaitility.await("all nodes serve")
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(50))
                    .atMost(timeout)
                    .until(() -> names().stream().allMatch(this::serves));
        } catch (ConditionTimeoutException e) {
            throw new ConditionTimeoutException("a node does not serve:\n" + outputs(), e);
        }
    }

    Child process(String node) {
        return processes.get(node);
    }

    void kill(String node) {
        processes.remove(node).kill();
    }

    Jedis client(String node) {
        return client(node, CLIENT_MILLIS);
    }

    Jedis client(String node, int timeoutMillis) {
        Jedis client = new Jedis(
                new HostAndPort(host(node).ip(), host(node).redis()),
                DefaultJedisClientConfig.builder()
                        .autoNegotiateProtocol(false)
                        .timeoutMillis(timeoutMillis)
                        .build());
        try {
            if (!host(node).isLoopback()) {
                client.auth(PASSWORD);
            }
        } catch (JedisException e) {
            client.close();
            throw e;
        }
        return client;
    }

    /** Returns the fields that a node reports in INFO. */
    Map<String, String> info(String node) {
        try (Jedis client = client(node)) {
            Map<String, String> lines = new TreeMap<>();
            Matcher line = Pattern.compile("(?m)^([a-z]+):(.*?)\r?$").matcher(client.info("quorate"));
            while (line.find()) {
                lines.put(line.group(1), line.group(2));
            }
            return lines;
        }
    }

    /** Returns the leader if all running nodes report the same one. */
    Optional<String> leader() {
        try {
            List<String> leaders = processes.keySet().stream()
                    .map(node -> info(node).get("leader"))
                    .distinct()
                    .toList();
            return leaders.size() == 1 ? Optional.of(leaders.get(0)).filter(hosts::containsKey) : Optional.empty();
        } catch (JedisException e) {
            return Optional.empty();
        }
    }

    /** True if a node accepts writes. Fails if its process has ended. */
    boolean serves(String node) {
        try (Jedis client = client(node)) {
            return "OK".equals(client.set("ready", node));
        } catch (JedisException e) {
            if (!isUp(node)) {
                throw new AssertionError(node + " has ended:\n" + outputs(), e);
            }
            return false;
        }
    }

    /** Copies the directory of a node, as a backup does. A running process is paused during the copy. */
    void copy(String node, Path to) throws IOException {
        if (isUp(node)) {
            process(node).signal("STOP");
        }
        Path from = host(node).disk().resolve(node);
        Files.createDirectories(to.getParent());
        Files.createDirectory(to, PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(from)));
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        if (isUp(node)) {
            process(node).signal("CONT");
        }
    }

    /** Replaces the directory of a node by a copy. */
    void restore(String node, Path copy) throws IOException {
        Path now = host(node).disk().resolve(node);
        Files.move(now, now.resolveSibling(node + "-before-" + copy.getFileName()));
        Files.move(copy, now);
    }

    /** Returns the keys of {@link Writers} that are missing on a node or have a wrong value. */
    List<String> missing(String node, Collection<String> keys) {
        List<String> missing = new ArrayList<>();
        try (Jedis client = client(node)) {
            List<String> all = List.copyOf(keys);
            for (int i = 0; i < all.size(); i += KEYS_AT_ONCE) {
                List<String> some = all.subList(i, Math.min(all.size(), i + KEYS_AT_ONCE));
                List<String> values = client.mget(some.toArray(String[]::new));
                for (int j = 0; j < some.size(); j++) {
                    if (!("v-" + some.get(j)).equals(values.get(j))) {
                        missing.add(some.get(j));
                    }
                }
            }
        }
        return missing;
    }

    String outputs() {
        return processes.entrySet().stream()
                .map(entry -> entry.getKey() + ":\n" + entry.getValue().output())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        processes.values().forEach(Child::kill);
    }
}
