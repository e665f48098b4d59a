package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The nodes n1, n2 and n3. Their settings and directories are in one directory that has the name of the cluster. */
record Cluster(String name, String protocol, Application application, List<Node> nodes) {
    static final List<String> PROTOCOLS = List.of("omnipaxos", "raft");

    /** The lock of the tests that run dozens of nodes. Waiting nodes use the processor too, so these tests run in turn. */
    static final String MANY = "many clusters";

    /** Without margins, a snapshot cuts the log. With stop-signs, each change of the voters begins an epoch. */
    private static final String SETTINGS = """
            quorate {
              cluster = %s, protocol = %s, node = %s
              members { n1 = "%s", n2 = "%s", n3 = "%s" }
              reconfiguration = stop-sign
              limits.deadline = 60s
              snapshots { margin-entries = 0, margin-bytes = 0 }
              storage-file { directory = "%s", segment-bytes = 1MiB }
            }
            """;

    /** Writes the settings for a cluster of the ledger, and starts nothing. */
    static Cluster create(Path parent, String name, String protocol) throws IOException {
        return create(parent, name, protocol, Application.LEDGER, "");
    }

    /** Writes the settings, and starts nothing. The further settings replace the usual ones. */
    static Cluster create(Path parent, String name, String protocol, Application application, String further)
            throws IOException {
        Path directory = Files.createDirectories(parent.resolve(name));
        List<String> addresses = List.of(application.newAddress(), application.newAddress(), application.newAddress());
        List<Node> nodes = new ArrayList<>();
        for (String address : addresses) {
            String node = "n" + (nodes.size() + 1);
            String settings = String.format(
                    Locale.ROOT,
                    SETTINGS,
                    name,
                    protocol,
                    node,
                    addresses.get(0),
                    addresses.get(1),
                    addresses.get(2),
                    directory.resolve(node));
            settings += application.settings(directory.resolve(node)) + further;
            nodes.add(new Node(node, address, directory.resolve(node + ".conf"), settings, application));
        }
        return new Cluster(name, protocol, application, nodes);
    }

    /** Chooses {@code tcp} or {@code grpc} from the next start on. */
    void useTransport(String name) {
        nodes.forEach(node -> node.useTransport(name.equals("tcp") ? "" : "quorate.transport = " + name + "\n"));
    }

    /** Returns a node by the number in its name. */
    Node node(int number) {
        return nodes.get(number - 1);
    }

    /** Connects a remote client to a node. Returns the node itself without TCP, or if the application has no clients. */
    Caller caller(int number, HostProcess process) {
        boolean isReachable =
                application.isService() && node(number).transport().isEmpty();
        return isReachable ? RemoteClient.connect(this, number, process) : node(number);
    }

    /** Returns the directory that contains the cluster's directory and its backup. */
    Path parent() {
        return node(1).file().getParent().getParent();
    }

    Path backup() {
        return parent().resolve(name + ".backup");
    }

    void takeBackup(int number, HostProcess process) {
        process.ask(node(number).admin("backup", backup().toString()));
    }

    /** True if the state of n1 contains a trust entry, which ends the way back. Takes a backup to find out. */
    boolean hasTrustEntry() throws IOException {
        Path file = parent().resolve(name + ".probe");
        node(1).host().ask(node(1).admin("backup", file.toString(), "--force"));
        return StoredHead.ofBackup(file).format() >= StoredHead.WITH_TRUST;
    }

    void awaitTrustEntry() {
        node(1).await("has a trust entry").until(this::hasTrustEntry);
    }

    /** Starts a node with an empty directory and the other settings of n1, and makes it a learner. */
    Cluster withLearner(HostProcess process) {
        Node first = node(1);
        String next = "n" + (nodes.size() + 1);
        String address = newAddress();
        String settings = first.settings()
                        .replace(
                                first.directory().toString(),
                                first.directory().resolveSibling(next).toString())
                + "quorate { node = " + next + ", address = \"" + address + "\" }\n";
        Node learner = new Node(next, address, first.file().resolveSibling(next + ".conf"), settings, application);
        learner.start(process);
        // The command fails until the members have heard the new node.
        first.await("adds " + next)
                .ignoreException(AssertionError.class)
                .until(() -> !first.host().ask(first.admin("add-learner", next)).isEmpty());
        return new Cluster(
                name,
                protocol,
                application,
                Stream.concat(nodes.stream(), Stream.of(learner)).toList());
    }

    /** Restores the backup as another cluster, and starts nothing. */
    Cluster restore(HostProcess process) throws IOException {
        Cluster restored = create(parent(), "restored-" + name, protocol, application, "");
        List<String> command = new ArrayList<>(List.of("quorate", "restore", backup().toString()));
        restored.nodes.forEach(
                node -> command.addAll(List.of("--config", node.file().toString())));
        process.ask(command);
        return restored;
    }

    /** Returns a free address that no node has. The nodes of a stored sample got their addresses in another process. */
    String newAddress() {
        return Stream.generate(application::newAddress)
                .filter(address -> nodes.stream().map(Node::address).noneMatch(address::equals))
                .findFirst()
                .orElseThrow();
    }

    void start(HostProcess process) {
        nodes.forEach(node -> node.start(process));
    }

    /** Closes the replicas, whose heartbeats and timers would take processor time from the other clusters of a test. */
    void stop() {
        nodes.forEach(Node::stop);
    }

    /**
     * Runs {@code admin check} through a node, which compares the bytes of the states. The command and the node may differ
     * in build.
     */
    void assertStatesAreEqual(HostProcess operator, int number) {
        Node node = node(number);
        // A command of the baseline cannot read the settings that are new in the present build.
        Node own = nodes.stream()
                .filter(other -> other.host() == operator)
                .findFirst()
                .orElse(node);
        List<String> check = node.adminWith(own.file(), "check");
        String verdict = node.await("compares the states")
                .until(
                        () -> operator.send(check)
                                .exceptionally(Throwable::toString)
                                .join(),
                        text -> text.matches(".*states (differ|are equal).*"));
        assertThat(verdict).as("admin check of %s", name).contains("all states are equal");
    }

    /** Asserts that each node has the addresses of the members in its log, with the number of the group. */
    void assertGroupIsStored() throws IOException {
        List<String> addresses = nodes.stream().map(Node::address).toList();
        for (Node node : nodes) {
            assertThat(addresses)
                    .as("the addresses in the log of %s", node)
                    .allMatch(address -> address.endsWith("/7"))
                    .allMatch(StoredLog.of(node)::contains);
        }
    }

    void awaitService() {
        nodes.forEach(node -> node.await("serves", Node.Status::serves));
    }
}
