package io.quorate.examples.cluster;

import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.api.ReplicaStatus;
import io.quorate.examples.kv.KvNode;
import io.quorate.internal.admin.AdminClient;
import io.quorate.internal.config.NodeDialer;
import io.quorate.spi.plugin.Dialer;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Nodes in their own processes, by default of the key-value store. One thread calls all methods. */
public final class NodeProcesses implements AutoCloseable {
    /** The first members. Nodes that join later are n4, n5 and n6. */
    static final List<String> FIRST = List.of("n1", "n2", "n3");

    private static final int MAX = 6;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Path directory;
    /** The line with which the file of each node begins. */
    private final String shared;

    private final long heap;
    /** The ports for the other nodes, followed by the ports for Redis clients. */
    private final List<Integer> ports =
            Stream.generate(FreePorts::next).limit(2 * MAX).toList();

    private final Map<String, Process> running = new TreeMap<>();
    private Dialer dialer = ServiceLoader.load(Dialer.class).findFirst().orElseThrow();

    /** A condition to wait for. */
    interface Condition {
        /** True if the condition holds. Throws an exception if a node does not answer yet. */
        boolean holds() throws IOException;
    }

    /**
     * Creates a cluster without nodes.
     *
     * @param directory the parent of the nodes' directories
     * @param protocol the first protocol
     * @param heap the heap of each process in MiB
     */
    NodeProcesses(Path directory, String protocol, long heap) throws IOException {
        this(directory, heap, "quorate.protocol = " + protocol);
    }

    /** Creates a cluster without nodes, whose protocol and other plugins a file chooses. */
    NodeProcesses(Path directory, Path settings, long heap) {
        this(
                directory,
                heap,
                "include required(file("
                        + ConfigUtil.quoteString(settings.toAbsolutePath().toString()) + "))");
    }

    private NodeProcesses(Path directory, long heap, String shared) {
        this.directory = directory;
        this.shared = shared;
        this.heap = heap;
    }

    private static int number(String name) {
        return Integer.parseInt(name.substring(1)) - 1;
    }

    String address(String name) {
        return "127.0.0.1:" + ports.get(number(name));
    }

    /** Returns the ports for Redis clients. */
    List<Integer> redis(List<String> names) {
        return names.stream().map(name -> ports.get(MAX + number(name))).toList();
    }

    /** Starts a node. Its configuration file names the first members. Snapshots are taken only on request. */
    void start(String name) throws IOException {
        Path home = Files.createDirectories(directory.resolve(name));
        String members = FIRST.stream()
                .map(first -> first + " = \"" + address(first) + "\"")
                .collect(Collectors.joining(", "));
        Path file = Files.writeString(
                home.resolve("node.conf"),
                String.format(
                        Locale.ROOT,
                        """
                %s
                quorate {
                  cluster = example, node = %s, address = "%s"
                  members { %s }
                  storage-file.directory = %s
                  snapshots { entries = 10000000, bytes = 1TiB, max-log-bytes = 1TiB, margin-entries = 0 }
                }
                kv.redis = "127.0.0.1:%d"
                """,
                        shared,
                        name,
                        address(name),
                        members,
                        ConfigUtil.quoteString(home.resolve("data").toString()),
                        redis(List.of(name)).get(0)));
        if (running.isEmpty()) {
            dialer = NodeDialer.of(Quorate.builder().internal(), file)
                    .orElseThrow(() -> new IllegalStateException("the transport of " + file + " admits no operator"));
        }
        start(name, KvNode.class, file.toString());
    }

    /** Starts a node with another program, which must end when its standard input does. Its directory must exist. */
    void start(String name, Class<?> program, String... args) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heap + "m",
                "-XX:+UseG1GC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-Dquorate.log=INFO",
                "-Duser.home=" + System.getProperty("user.home"), // The nodes and this process share the secret there.
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
        command.addAll(List.of(args));
        running.put(
                name,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                directory.resolve(name).resolve("log").toFile()))
                        .start());
    }

    /** Kills a node, as {@code kill -9} does. */
    void kill(String name) {
        running.remove(name).destroyForcibly().onExit().join();
    }

    /** Returns the names of the running nodes, sorted. */
    List<String> names() {
        return List.copyOf(running.keySet());
    }

    /** Returns a client with which an operator controls the cluster through this node. */
    AdminClient admin(String name) {
        return adminAt(address(name));
    }

    private AdminClient adminAt(String address) {
        return new AdminClient(dialer, address, TIMEOUT);
    }

    ReplicaStatus status(String name) throws IOException {
        return admin(name).status().status();
    }

    ReplicaStatus status(String name, int group) throws IOException {
        return adminAt(address(name) + "/" + group).status().status();
    }

    /** Waits until all running nodes follow the same leader, and returns its name. */
    String leader() {
        Set<String> leaders = new HashSet<>();
        await("a leader", () -> {
            leaders.clear();
            for (String name : names()) {
                leaders.add(status(name).leader().map(Object::toString).orElse(""));
            }
            return leaders.size() == 1 && running.containsKey(leaders.iterator().next());
        });
        return leaders.iterator().next();
    }

    /** Waits until a node has applied all entries that another one has decided so far. */
    void awaitCaughtUp(String name, String other) throws IOException {
        long decided = status(other).decided();
        await(name + " to catch up", () -> status(name).applied() >= decided);
    }

    /** Waits for a condition. Fails after ten minutes, or if a process has ended. */
    void await(String what, Condition condition) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!holds(condition)) {
            if (System.nanoTime() > end || !running.values().stream().allMatch(Process::isAlive)) {
                throw new IllegalStateException("waited in vain for " + what + "; see the logs in " + directory);
            }
            pass(10);
        }
    }

    private static boolean holds(Condition condition) {
        try {
            return condition.holds();
        } catch (IOException e) {
            return false;
        }
    }

    static void pass(long millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Override
    public void close() {
        names().forEach(this::kill);
    }
}
