package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testsupport.fake.Relay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A cluster under load whose members an operator changes. Each node is reached through its own {@link Relay}. */
final class ChangingCluster implements AutoCloseable {
    /** The number of entries that a learner may lack when it becomes a voter. */
    static final int LAG = 200;

    /** A node trusts a report of another node for three seconds, so it may serve that long without hearing any. */
    private static final Duration LONGER_THAN_TRUST = Duration.ofSeconds(5);

    private static final String SETTINGS = """
            quorate {
              cluster = changing, protocol = %s, node = %s
              members { %s }
              transport-tcp.bind = "%s"
              reconfiguration-policy.lag = %d
              storage-file { directory = "%s", segment-bytes = 1MiB }
            }
            """;

    private final Path directory;
    private final String firstProtocol;
    private final List<HostProcess> processes = new ArrayList<>();
    private final Map<String, Relay> relays = new HashMap<>();
    private final Map<Node, HostProcess> hosts = new HashMap<>();
    private final Map<Node, Load> loads = new HashMap<>();

    ChangingCluster(Path directory, String firstProtocol) {
        this.directory = directory;
        this.firstProtocol = firstProtocol;
    }

    /** Starts a process that runs no replica yet. */
    HostProcess launch(Build build) throws IOException {
        HostProcess process = new HostProcess(build, directory.resolve(build.name() + "-" + processes.size() + ".log"));
        processes.add(process);
        process.assertRuns(build);
        return process;
    }

    /** Starts the first members, and waits until they serve. */
    List<Node> form(HostProcess process, String... names) throws IOException {
        List<Node> first = new ArrayList<>();
        for (String name : names) {
            relays.put(name, new Relay());
        }
        for (String name : names) {
            first.add(create(name, List.of(names)));
        }
        first.forEach(node -> start(node, process));
        first.forEach(node -> node.await("serves", Node.Status::serves));
        return first;
    }

    /** Starts a node with an empty directory, which waits until the members add it. */
    Node startNewNode(String name, HostProcess process, List<Node> members) throws IOException {
        relays.put(name, new Relay());
        Node node = create(name, members.stream().map(Node::name).toList());
        start(node, process);
        return node;
    }

    private Node create(String name, List<String> contacts) throws IOException {
        Relay relay = relays.get(name);
        String members = contacts.stream()
                .map(contact -> contact + " = \"" + relays.get(contact).address() + "\"")
                .collect(Collectors.joining(", "));
        String settings = String.format(
                Locale.ROOT, SETTINGS, firstProtocol, name, members, relay.target(), LAG, directory.resolve(name));
        if (!contacts.contains(name)) {
            settings += "quorate.address = \"" + relay.address() + "\"\n";
        }
        return new Node(name, relay.address(), directory.resolve(name + ".conf"), settings, Application.LEDGER);
    }

    void start(Node node, HostProcess process) {
        node.start(process);
        hosts.put(node, process);
    }

    /** Kills the process of a node, with all nodes that it runs. */
    void kill(Node node) {
        hosts.get(node).kill();
    }

    Relay relay(Node node) {
        return relays.get(node.name());
    }

    /** Cuts all links for five seconds, and at least until the members have noticed it. */
    void cutNetwork(List<Node> members) {
        relays.values().forEach(Relay::cut);
        for (Node member : members) {
            member.await("notices the cut")
                    .pollDelay(member.equals(members.get(0)) ? LONGER_THAN_TRUST : Duration.ZERO)
                    .until(member::status, status -> !status.serves());
        }
        relays.values().forEach(Relay::heal);
    }

    /** Runs {@code quorate admin} at a node, in the build of that node. */
    static CompletableFuture<String> admin(Node asked, String... arguments) {
        return asked.host().send(asked.admin(arguments));
    }

    /** Waits until {@code admin status} at one node shows another node in a part, such as {@code learner}. */
    static void awaitPart(Node asked, Node node, String part) {
        asked.await("lists " + node.name() + " as '" + part + "'")
                .pollInterval(Duration.ofMillis(50))
                .until(
                        () -> admin(asked, "status")
                                .exceptionally(Throwable::toString)
                                .join(),
                        text -> text.matches(".*\\b" + node.name() + " +" + part + ".*"));
    }

    void changeProtocol(Node asked, String protocol, List<Node> members) {
        reconfigure(asked, "--protocol", protocol);
        members.forEach(member ->
                member.await("runs " + protocol, status -> status.protocol().equals(protocol)));
        assertServe(members);
    }

    /** Makes these nodes the only voters. The processes of removed nodes keep running. */
    static void changeVoters(Node asked, List<Node> voters) {
        reconfigure(asked, "--voters", names(voters));
    }

    static String names(List<Node> nodes) {
        return nodes.stream().map(Node::name).collect(Collectors.joining(","));
    }

    /** Repeats the command, because a new node may still be starting, and an election can interrupt a change. */
    private static void reconfigure(Node asked, String option, String value) {
        asked.await("completes reconfigure " + option + " " + value)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> admin(asked, "reconfigure", option, value)
                                .handle((output, failure) -> failure == null ? "done" : failure.toString())
                                .join(),
                        "done"::equals);
    }

    /** Asserts that each member reports service and acknowledges new writes. From then on, it stays under load. */
    void assertServe(List<Node> members) {
        for (Node member : members) {
            member.await("serves", Node.Status::serves);
            loads.computeIfAbsent(member, this::startLoad).awaitWrites(List.of(member));
        }
    }

    private Load startLoad(Node node) {
        Load load = new Load(new Cluster("changing", firstProtocol, Application.LEDGER, List.of(node)));
        load.start();
        return load;
    }

    /** Asserts that the members serve for some seconds without a break, and acknowledge writes after that. */
    void assertKeepServing(List<Node> members) {
        assertServe(members);
        awaitSteadyService(members);
        assertServe(members);
    }

    /** Waits until the members have served for some seconds without a break. */
    static void awaitSteadyService(List<Node> members) {
        members.get(0)
                .await("keeps serving with " + names(members))
                .pollInterval(Duration.ofMillis(100))
                .during(LONGER_THAN_TRUST)
                .until(
                        () -> members.stream().map(Node::status).toList(),
                        all -> all.stream().allMatch(Node.Status::serves));
    }

    /** Ends the load on a node. Its acknowledged writes still count. */
    void endLoad(Node node) {
        loads.get(node).close();
    }

    /** Ends all load, and asserts that each member has each write that any node has acknowledged, exactly once. */
    void assertNoWriteIsLost(List<Node> members) {
        loads.values().forEach(Load::close);
        assertHave(members, acknowledged());
    }

    List<Line> acknowledged() {
        return loads.values().stream()
                .flatMap(load -> load.acknowledged().stream())
                .toList();
    }

    static void assertHave(List<Node> members, List<Line> acknowledged) {
        for (Node member : members) {
            List<Line> lines = member.lines();
            Set<Line> applied = new HashSet<>(lines);
            assertThat(acknowledged)
                    .as("writes that %s has lost", member)
                    .isNotEmpty()
                    .filteredOn(line -> !applied.contains(line))
                    .isEmpty();
            assertThat(lines).extracting(Line::name).doesNotHaveDuplicates();
        }
    }

    @Override
    public void close() throws IOException {
        loads.values().forEach(Load::close);
        processes.forEach(HostProcess::kill);
        for (Relay relay : relays.values()) {
            relay.close();
        }
    }
}
