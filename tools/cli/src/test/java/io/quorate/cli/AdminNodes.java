package io.quorate.cli;

import io.quorate.Quorate;
import io.quorate.QuorateBuilder;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.spi.Transport;
import io.quorate.testkit.FreePorts;
import io.quorate.testsupport.fake.Relay;
import io.quorate.transport.tcp.TcpSettings;
import io.quorate.transport.tcp.TcpTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** Replicas in this process with real connections. Each has its own configuration and directory. */
final class AdminNodes implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path directory;
    private final String protocol;
    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, Replica<Sum>> running = new TreeMap<>();
    private final String cluster;
    private final Set<String> lost = new TreeSet<>();
    private String tls = "";
    private boolean isPlain;
    private String common = "";

    AdminNodes(Path directory, String protocol) throws IOException {
        this(directory, "orders", protocol);
    }

    AdminNodes(Path directory, String cluster, String protocol) throws IOException {
        this.directory = directory;
        this.cluster = cluster;
        this.protocol = protocol;
        for (String node : new String[] {"n1", "n2", "n3"}) {
            addresses.put(node, FreePorts.address());
        }
    }

    /** Starts all nodes without credentials, until {@link #encrypt}. The tests' own secret would otherwise apply. */
    void usePlaintext() {
        isPlain = true;
    }

    /** Gives certificates to all nodes that start from now on. */
    void encrypt(Path certificates, String plain) {
        isPlain = false;
        tls = "transport-tcp.tls { directory = \"" + certificates + "/%s\", plain = " + plain + " }";
    }

    /** Adds settings to the files of all nodes that start from now on. */
    void configure(String settings) {
        common = settings + "\n";
    }

    /** Starts one of the first three nodes, which the others dial through a relay. Call this before they start. */
    void startBehind(String node, Relay relay) {
        addresses.put(node, relay.address());
        start(node, relay.address(), "transport-tcp.bind = \"" + relay.target() + "\"");
    }

    /** Lets the first three nodes be a group at the given ports. Call this before they start. */
    void share(Map<String, String> ports, int group) {
        addresses.replaceAll((node, own) -> ports.get(node) + "/" + group);
    }

    /** Takes over the addresses of a stopped cluster. Call this before the nodes start. */
    void useAddressesOf(AdminNodes stopped) {
        addresses.putAll(stopped.addresses);
    }

    /** Proposes a write once. */
    CompletionStage<Outcome<Long>> propose(String through) {
        return running.get(through).propose(new Add(1));
    }

    String address(String node) {
        return addresses.get(node);
    }

    /** Starts one of the first three nodes with the common configuration. */
    void start(String node) {
        start(node, addresses.get(node), "");
    }

    /** Starts one of the first three nodes at another address than the others have for it. */
    void startAt(String node, String address) {
        start(node, address, "");
    }

    /** Writes new addresses into the common configuration. All nodes must be stopped. */
    void moveAll() {
        addresses.replaceAll((node, old) -> FreePorts.address());
    }

    /** Starts a node that waits to join. */
    void join(String node) throws IOException {
        addresses.put(node, FreePorts.address());
        start(node, null, "address = \"" + addresses.get(node) + "\"");
    }

    /** Restarts a node with an empty directory under the same name. */
    void loseDirectory(String node) {
        stop(node);
        startEmpty(node);
    }

    /** Starts a stopped node with an empty directory. */
    void startEmpty(String node) {
        lost.add(node);
        start(node);
    }

    /** Starts one of the first three nodes with the file of {@link #fileWith}. */
    void startWith(String node, String settings) {
        start(node, fileWith(node, settings));
    }

    private void start(String node, String own, String more) {
        start(node, write(node, own, more));
    }

    void start(String node, Path file) {
        QuorateBuilder builder = isPlain
                ? Quorate.builder()
                        .replace(
                                Transport.class,
                                () -> new TcpTransport(TcpSettings.defaults().withoutTls()))
                : Quorate.builder();
        running.put(node, builder.start(file, StateMachine.of(Sum::new).command(1, Add.class)));
    }

    /** Writes a file that has the node's address and other settings, instead of the members and the protocol. */
    Path fileWith(String node, String settings) {
        return save(
                node,
                "quorate { cluster = " + cluster + ", node = " + node + ", address = \"" + address(node) + "\"\n"
                        + "storage-file.directory = \"" + directory.resolve(node) + "\"\n" + settings + "\n}");
    }

    /** Writes the configuration file of one of the first three nodes. */
    Path file(String node) {
        return write(node, addresses.get(node), "");
    }

    private Path write(String node, String own, String more) {
        String members = addresses.entrySet().stream()
                .filter(entry -> entry.getKey().compareTo("n3") <= 0)
                .map(entry -> entry.getKey() + " = \""
                        + (entry.getKey().equals(node) && own != null ? own : entry.getValue()) + "\"")
                .collect(Collectors.joining(", "));
        String text = String.format(
                Locale.ROOT,
                """
                quorate {
                  cluster = %s, node = %s, protocol = %s
                  members { %s }
                  %s
                  %s
                  storage-file.directory = "%s"
                }""",
                cluster,
                node,
                protocol,
                members,
                common + more,
                String.format(Locale.ROOT, tls, node),
                directory.resolve(lost.contains(node) ? node + "-new" : node));
        return save(node, text);
    }

    private Path save(String node, String text) {
        try {
            return Files.writeString(directory.resolve(node + ".conf"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the sum of all writes. */
    long sum(String node) {
        return running.get(node)
                .read(state -> state.sum)
                .toCompletableFuture()
                .join()
                .orThrow();
    }

    void stop(String node) {
        running.remove(node).close();
    }

    ReplicaStatus status(String node) {
        return running.get(node).status();
    }

    String leader() {
        Awaitility.await("a leader")
                .atMost(TIMEOUT)
                .until(() -> running.keySet().stream()
                        .anyMatch(node -> status(node)
                                .leader()
                                .filter(one -> running.containsKey(one.text()))
                                .isPresent()));
        return running.keySet().stream()
                .flatMap(node -> status(node).leader().stream())
                .map(Object::toString)
                .filter(running::containsKey)
                .findFirst()
                .orElseThrow();
    }

    String follower(String... butNot) {
        String leader = leader();
        return running.keySet().stream()
                .filter(node ->
                        !node.equals(leader) && !java.util.List.of(butNot).contains(node))
                .findFirst()
                .orElseThrow();
    }

    /** Proposes a write until it is decided. */
    void write(String through) {
        Awaitility.await("a write through " + through).atMost(TIMEOUT).until(() -> {
            Outcome<Long> outcome = running.get(through)
                    .propose(new Add(1))
                    .toCompletableFuture()
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return outcome instanceof Outcome.Decided
                    && running.get(through).status().canServe();
        });
    }

    @Override
    public void close() {
        running.values().forEach(Replica::close);
    }

    /** A state that adds numbers. */
    private static final class Sum {
        long sum;
    }

    /** Adds a number. */
    record Add(long amount) implements Command<Sum, Long> {
        @Override
        public Long apply(Sum state, Context context) {
            return state.sum += amount;
        }
    }
}
