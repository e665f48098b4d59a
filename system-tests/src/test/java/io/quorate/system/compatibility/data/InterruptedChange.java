package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/**
 * The data of the voters n1, n4 and n5, which were killed while the learner n6 was to replace n1. n4 and n5 were added under Raft
 * in the second epoch. Some releases have stored wrong donors for such nodes.
 *
 * @param acknowledged the writes that a node has acknowledged before the kill
 */
record InterruptedChange(List<Line> acknowledged) implements WrittenData {
    private static final int LARGE_LINE = 64 * 1024;

    static WrittenCluster write(Path parent, Build writing) throws IOException {
        Path directory = Files.createDirectories(parent.resolve("changing"));
        try (ChangingCluster cluster = new ChangingCluster(directory, "omnipaxos")) {
            List<Node> nodes = interrupt(cluster, writing);
            return new WrittenCluster(
                    new Cluster("changing", "raft", Application.LEDGER, nodes),
                    new InterruptedChange(cluster.acknowledged()));
        }
    }

    /** Returns n1, n4, n5 and n6. None of them runs. */
    static List<Node> interrupt(ChangingCluster cluster, Build writing) throws IOException {
        HostProcess writer = cluster.launch(writing);
        List<Node> first = cluster.form(writer, "n1", "n2", "n3");
        Node n1 = first.get(0);
        cluster.assertServe(first);
        cluster.changeProtocol(n1, "raft", first);
        n1.lead();
        Node n4 = cluster.startNewNode("n4", writer, first);
        Node n5 = cluster.startNewNode("n5", writer, first);
        List<Node> voters = List.of(n1, n4, n5);
        ChangingCluster.changeVoters(n1, voters);
        cluster.assertServe(voters);
        for (Node removed : first.subList(1, 3)) {
            cluster.endLoad(removed);
            removed.stop();
        }

        // The large line cannot pass the relay of n6, so n6 becomes a learner but cannot catch up.
        long large = Line.parse(n1.ask("append", "x".repeat(LARGE_LINE))).index();
        n1.await("is far beyond the large line", status -> status.applied() > large + ChangingCluster.LAG);
        Node n6 = cluster.startNewNode("n6", writer, voters);
        cluster.relay(n6).limit(LARGE_LINE / 2);
        ChangingCluster.awaitPart(n1, n6, "waits");
        CompletableFuture<String> change =
                ChangingCluster.admin(n1, "reconfigure", "--voters", ChangingCluster.names(List.of(n4, n5, n6)));
        ChangingCluster.awaitPart(n1, n6, "learner");
        cluster.assertServe(List.of(n1));
        assertThat(change).as("the replacement of n1").isNotDone();
        writer.kill();
        cluster.relay(n6).heal();
        return List.of(n1, n4, n5, n6);
    }

    /** Repeats the interrupted command at n4, and then replaces n6 by a new node. */
    @Override
    public void assertOpens(Cluster cluster, HostProcess reader) throws IOException {
        Node n1 = cluster.nodes().get(0);
        Node n4 = cluster.nodes().get(1);
        Node n5 = cluster.nodes().get(2);
        Node n6 = cluster.nodes().get(3);
        cluster.start(reader);
        assertServe(List.of(n1, n4, n5), "upgraded");
        ChangingCluster.awaitPart(n4, n6, "learner");
        ChangingCluster.changeVoters(n4, List.of(n4, n5, n6));
        assertServe(List.of(n4, n5, n6), "changed");

        // Only the nodes that may have wrong donors are left, and both are needed for a majority.
        n1.stop();
        n6.stop();
        ChangingCluster.awaitSteadyService(List.of(n4, n5));

        Node n7 = joining("n7", cluster.newAddress(), n4);
        n7.start(reader);
        ChangingCluster.changeVoters(n5, List.of(n4, n5, n7));
        assertServe(List.of(n4, n5, n7), "changed.again");
        n7.stop();
    }

    private void assertServe(List<Node> members, String label) {
        for (Node member : members) {
            member.assertServes();
            member.ask("append", label + "." + member.name());
        }
        ChangingCluster.assertHave(members, acknowledged);
    }

    private static Node joining(String name, String address, Node contact) throws IOException {
        Path directory = contact.directory().resolveSibling(name);
        String settings = String.format(Locale.ROOT, """
                quorate {
                  cluster = changing, node = %s, address = "%s", join = ["%s"]
                  limits.deadline = 60s
                  storage-file { directory = "%s", segment-bytes = 1MiB }
                }
                """, name, address, contact.address(), directory);
        Node node = new Node(name, address, directory.resolveSibling(name + ".conf"), settings, Application.LEDGER);
        node.useTransport(contact.transport());
        return node;
    }
}
