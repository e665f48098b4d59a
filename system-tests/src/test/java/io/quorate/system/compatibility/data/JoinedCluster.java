package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A cluster of the ledger whose members the autopilot has added. n1 has formed it. The files of the others name neither members
 * nor a protocol, so only their directories have these. n2 and n3 are voters, and later nodes are standbys.
 *
 * @param members the configuration, with its number and the incarnation and address of each member
 */
record JoinedCluster(Cluster cluster, String members) {
    private static final String SETTINGS = """
            quorate {
              cluster = %s, node = %s
              %s
              autopilot { voters = 3, priority = %d }
              limits.deadline = 60s
              snapshots { margin-entries = 0, margin-bytes = 0 }
              storage-file { directory = "%s", segment-bytes = 1MiB }
            }
            """;

    /** Starts four nodes, and waits until all are members. The further settings replace the usual ones. */
    static JoinedCluster form(Path parent, String protocol, String further, HostProcess process) throws IOException {
        Path directory = Files.createDirectories(parent.resolve(Application.AUTOPILOT.toString()));
        String address = FreePorts.address();
        String founding = "protocol = " + protocol + ", members.n1 = \"" + address + "\"";
        List<Node> nodes = new ArrayList<>(List.of(node(directory, 1, address, founding, further)));
        for (int number = 2; number <= 4; number++) {
            nodes.add(joining(nodes.get(0), number, FreePorts.address(), further));
        }
        Cluster cluster = new Cluster(nodes.get(0).cluster(), protocol, Application.AUTOPILOT, nodes);
        cluster.start(process);
        return awaitMembers(cluster, "n4");
    }

    /** Starts n5, and waits until the leader has added it. */
    JoinedCluster addNode(HostProcess process) throws IOException {
        List<Node> nodes = new ArrayList<>(cluster.nodes());
        nodes.add(joining(cluster.node(3), 5, cluster.newAddress(), ""));
        nodes.get(4).start(process);
        return awaitMembers(new Cluster(cluster.name(), cluster.protocol(), cluster.application(), nodes), "n4 n5");
    }

    /** Compares the number of the configuration, too, because the autopilot would add a forgotten member again. */
    void assertMembersAreUnchanged() {
        for (Node node : cluster.nodes()) {
            node.assertServes();
            node.lines(); // Waits for the decided entries.
            assertThat(node.ask("members"))
                    .as("the members that %s knows", node)
                    .isEqualTo(members);
            assertThat(node.status().protocol()).isEqualTo(cluster.protocol());
        }
    }

    private static JoinedCluster awaitMembers(Cluster cluster, String standbys) {
        String wanted = "voters [n1 n2 n3] leaving [] learners [" + standbys + "]";
        for (Node node : cluster.nodes()) {
            node.await("has " + wanted)
                    .until(() -> node.ask("members").replaceAll("=[^ \\]]+", ""), now -> now.endsWith(wanted));
        }
        JoinedCluster joined = new JoinedCluster(cluster, cluster.node(1).ask("members"));
        joined.assertMembersAreUnchanged();
        return joined;
    }

    private static Node joining(Node contact, int number, String address, String further) throws IOException {
        String join = "address = \"" + address + "\", join = [\"" + contact.address() + "\"]";
        Node node = node(contact.file().getParent(), number, address, join, further);
        node.useTransport(contact.transport());
        return node;
    }

    private static Node node(Path directory, int number, String address, String own, String further)
            throws IOException {
        String name = "n" + number;
        int priority = number <= 3 ? 1 : 0;
        String settings = String.format(
                Locale.ROOT, SETTINGS, directory.getFileName(), name, own, priority, directory.resolve(name));
        return new Node(name, address, directory.resolve(name + ".conf"), settings + further, Application.AUTOPILOT);
    }
}
