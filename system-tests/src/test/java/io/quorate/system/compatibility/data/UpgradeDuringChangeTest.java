package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nodes of a release are killed while they replace a member, and the change is completed after an upgrade. Two of the
 * voters were added under Raft in the second epoch. A release stores and announces wrong donors for such nodes.
 */
@Tag(Baseline.TAG)
@Tag("search")
@Timeout(600)
class UpgradeDuringChangeTest {
    private static final int LARGE_LINE = 64 * 1024;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /** The voters n1, n4 and n5, and the learner n6 that is to replace n1. None of them runs. */
    private record Interrupted(Node n1, Node n4, Node n5, Node n6) {
        List<Node> nextVoters() {
            return List.of(n4, n5, n6);
        }
    }

    @ParameterizedTest(name = "from {0}")
    @MethodSource("io.quorate.system.compatibility.Baseline#selected")
    void upgradedNodesCompleteTheChangeAndAcceptAnotherNode(Baseline baseline) throws IOException {
        Build release = Build.of(baseline);
        try (ChangingCluster cluster = new ChangingCluster(directory, "omnipaxos")) {
            Interrupted nodes = interruptReplacement(cluster, release);
            HostProcess present = cluster.launch(release.upgraded());
            cluster.start(nodes.n1(), present);
            nodes.nextVoters().forEach(node -> cluster.start(node, present));
            complete(cluster, nodes);

            // Only nodes with wrong donors in their directories are left, and both are needed for a majority.
            nodes.n1().stop();
            cluster.endLoad(nodes.n6());
            nodes.n6().stop();
            List<Node> running = List.of(nodes.n4(), nodes.n5());
            cluster.assertKeepServing(running);

            List<Node> voters = List.of(nodes.n4(), nodes.n5(), cluster.startNewNode("n7", present, running));
            cluster.changeVoters(nodes.n5(), voters);
            cluster.assertServe(voters);
            cluster.assertNoWriteIsLost(voters);
        }
    }

    @ParameterizedTest(name = "with {0}")
    @MethodSource("io.quorate.system.compatibility.Baseline#selected")
    void aMixedClusterCompletesReplacementsAtNodesOfBothBuilds(Baseline baseline) throws IOException {
        Build release = Build.of(baseline);
        try (ChangingCluster cluster = new ChangingCluster(directory, "omnipaxos")) {
            Interrupted nodes = interruptReplacement(cluster, release);
            HostProcess old = cluster.launch(release);
            HostProcess present = cluster.launch(release.upgraded());
            cluster.start(nodes.n4(), old);
            List.of(nodes.n1(), nodes.n5(), nodes.n6()).forEach(node -> cluster.start(node, present));
            complete(cluster, nodes);

            // A present node is asked to replace the released n4 by a new node of the release.
            List<Node> voters = List.of(nodes.n5(), nodes.n6(), cluster.startNewNode("n7", old, nodes.nextVoters()));
            cluster.changeVoters(nodes.n5(), voters);
            cluster.assertKeepServing(voters);
            cluster.assertNoWriteIsLost(voters);
        }
    }

    private static Interrupted interruptReplacement(ChangingCluster cluster, Build release) throws IOException {
        HostProcess old = cluster.launch(release);
        List<Node> first = cluster.form(old, "n1", "n2", "n3");
        Node n1 = first.get(0);
        cluster.assertServe(first);
        cluster.changeProtocol(n1, "raft", first);
        n1.lead();
        Node n4 = cluster.startNewNode("n4", old, first);
        Node n5 = cluster.startNewNode("n5", old, first);
        List<Node> voters = List.of(n1, n4, n5);
        cluster.changeVoters(n1, voters);
        cluster.assertServe(voters);
        for (Node removed : first.subList(1, 3)) {
            cluster.endLoad(removed);
            removed.stop();
        }

        // The large line cannot pass the relay of n6, so n6 becomes a learner but cannot catch up.
        long large = Line.parse(n1.ask("append", "x".repeat(LARGE_LINE))).index();
        n1.await("is far beyond the large line", status -> status.applied() > large + ChangingCluster.LAG);
        Interrupted nodes = new Interrupted(n1, n4, n5, cluster.startNewNode("n6", old, voters));
        cluster.relay(nodes.n6()).limit(LARGE_LINE / 2);
        cluster.awaitPart(n1, nodes.n6(), "waits");
        CompletableFuture<String> change =
                cluster.admin(n1, "reconfigure", "--voters", ChangingCluster.names(nodes.nextVoters()));
        cluster.awaitPart(n1, nodes.n6(), "learner");
        cluster.assertServe(List.of(n1));
        assertThat(change).as("the replacement of n1").isNotDone();
        old.kill();
        cluster.relay(nodes.n6()).heal();
        return nodes;
    }

    /** Repeats the interrupted command at n4. */
    private static void complete(ChangingCluster cluster, Interrupted nodes) {
        cluster.assertServe(List.of(nodes.n1(), nodes.n4(), nodes.n5()));
        cluster.awaitPart(nodes.n4(), nodes.n6(), "learner");
        cluster.changeVoters(nodes.n4(), nodes.nextVoters());
        cluster.assertServe(nodes.nextVoters());
        cluster.endLoad(nodes.n1());
    }
}
