package io.quorate.system.compatibility.data;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of a release are killed while they replace a member, and a cluster of both builds completes the change. */
@Tag(Baseline.TAG)
@Tag("search")
@Timeout(600)
class UpgradeDuringChangeTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void aMixedClusterCompletesReplacementsAtNodesOfBothBuilds() throws IOException {
        Build release = Build.of(Baseline.newest());
        try (ChangingCluster cluster = new ChangingCluster(directory, "omnipaxos")) {
            List<Node> nodes = InterruptedChange.interrupt(cluster, release);
            Node n1 = nodes.get(0);
            Node n4 = nodes.get(1);
            Node n5 = nodes.get(2);
            Node n6 = nodes.get(3);
            HostProcess old = cluster.launch(release);
            HostProcess present = cluster.launch(release.upgraded());
            cluster.start(n4, old);
            List.of(n1, n5, n6).forEach(node -> cluster.start(node, present));

            // The operator repeats the interrupted command at the released n4.
            List<Node> next = List.of(n4, n5, n6);
            cluster.assertServe(List.of(n1, n4, n5));
            ChangingCluster.awaitPart(n4, n6, "learner");
            ChangingCluster.changeVoters(n4, next);
            cluster.assertServe(next);
            cluster.endLoad(n1);

            // A present node is asked to replace the released n4 by a new node of the release.
            List<Node> voters = List.of(n5, n6, cluster.startNewNode("n7", old, next));
            ChangingCluster.changeVoters(n5, voters);
            cluster.assertKeepServing(voters);
            cluster.assertNoWriteIsLost(voters);
        }
    }
}
