package io.quorate.system.compatibility.data;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster of real processes changes its protocol and all its members, and then survives faults. Only the present build
 * runs. The nodes that are replaced share one process, because starting a JVM takes most of the time.
 */
@Tag(Baseline.TAG)
@Tag("process")
@Tag("search")
@Timeout(600)
class ReplacedMembersTest {
    private final Build present = Build.of(Baseline.newest()).upgraded();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @ParameterizedTest(name = "first {0}")
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aMajorityOfAddedNodesServesAndAcceptsAnotherNode(String protocol) throws IOException {
        try (ChangingCluster cluster = new ChangingCluster(directory, protocol)) {
            HostProcess shared = cluster.launch(present);
            replaceAllAndBreak(cluster, protocol, shared, cluster.form(shared, "n1", "n2", "n3"));
        }
    }

    @ParameterizedTest(name = "first {0}")
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRecoveredClusterServesWithAddedNodesAndAcceptsAnotherNode(String protocol) throws IOException {
        try (ChangingCluster cluster = new ChangingCluster(directory, protocol)) {
            List<Node> first = cluster.form(cluster.launch(present), "n1", "lost2", "lost3");
            Node n1 = first.get(0);
            // A recovery keeps only what the surviving directory has, so only n1 acknowledges writes before it.
            cluster.assertServe(List.of(n1));
            n1.stop();
            cluster.kill(n1);
            // The command refuses while anything accepts connections at the address of a member.
            cluster.relay(first.get(1)).close();
            cluster.relay(first.get(2)).close();

            HostProcess shared = cluster.launch(present);
            shared.ask(
                    List.of("quorate", "recover", "--yes", "--config", n1.file().toString()));
            cluster.start(n1, shared);
            cluster.assertServe(List.of(n1));
            List<Node> members = List.of(
                    n1,
                    cluster.startNewNode("n2", shared, List.of(n1)),
                    cluster.startNewNode("n3", shared, List.of(n1)));
            ChangingCluster.changeVoters(n1, members);
            replaceAllAndBreak(cluster, protocol, shared, members);
        }
    }

    private void replaceAllAndBreak(ChangingCluster cluster, String protocol, HostProcess shared, List<Node> first)
            throws IOException {
        List<Node> members = new ArrayList<>(first);
        cluster.assertServe(members);
        cluster.changeProtocol(members.get(0), protocol.equals("raft") ? "omnipaxos" : "raft", members);

        for (String name : List.of("n4", "n5", "n6")) {
            members.add(cluster.startNewNode(name, cluster.launch(present), members));
            Node replaced = members.remove(0);
            ChangingCluster.changeVoters(members.get(0), members);
            cluster.assertServe(members);
            cluster.endLoad(replaced);
        }

        cluster.cutNetwork(members);
        cluster.assertServe(members);

        Node leader = members.get(0)
                .await("finds the leader")
                .until(() -> members.stream().filter(Node::leads).toList(), leaders -> leaders.size() == 1)
                .get(0);
        cluster.kill(leader);
        List<Node> running = new ArrayList<>(members);
        running.remove(leader);
        cluster.assertKeepServing(running);

        Node added = cluster.startNewNode("n7", shared, members);
        members.add(added);
        running.add(added);
        ChangingCluster.changeVoters(running.get(0), members);
        cluster.assertServe(running);
        cluster.assertNoWriteIsLost(running);
    }
}
