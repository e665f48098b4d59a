package io.quorate.system.compatibility.data;

import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The nodes n1, n2 and n3. Their settings and directories are in one directory that has the name of the cluster. */
record Cluster(String name, String protocol, List<Node> nodes) {
    static final List<String> PROTOCOLS = List.of("omnipaxos", "raft");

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

    /** Writes the settings, and starts nothing. */
    static Cluster create(Path parent, String name, String protocol) throws IOException {
        Path directory = Files.createDirectories(parent.resolve(name));
        List<String> addresses = List.of(FreePorts.address(), FreePorts.address(), FreePorts.address());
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
            nodes.add(new Node(node, address, directory.resolve(node + ".conf"), settings));
        }
        return new Cluster(name, protocol, nodes);
    }

    /** Returns a node by the number in its name. */
    Node node(int number) {
        return nodes.get(number - 1);
    }

    void start(HostProcess process) {
        nodes.forEach(node -> node.start(process));
    }

    void awaitService() {
        nodes.forEach(node -> node.await("serves", Node.Status::serves));
    }
}
