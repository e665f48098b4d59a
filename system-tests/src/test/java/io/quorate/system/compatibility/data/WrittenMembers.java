package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * The data of a {@link JoinedCluster}. n2 and the standby n4 have their members in a snapshot, and the other nodes in the log.
 *
 * @param inBackup the ledger in the backup
 * @param lines the ledger at the end
 */
record WrittenMembers(String members, List<Line> inBackup, List<Line> lines) implements WrittenData {
    static WrittenMembers write(JoinedCluster joined, HostProcess writer) {
        Cluster cluster = joined.cluster();
        cluster.nodes().forEach(node -> node.ask("append", "a." + node.name()));
        List<Line> inBackup = cluster.node(2).lines();
        cluster.takeBackup(2, writer);
        List.of(2, 4)
                .forEach(number ->
                        cluster.node(number).cutLogAfter(inBackup.get(0).index()));
        cluster.nodes().forEach(node -> node.ask("append", "b." + node.name()));
        List<Line> lines = cluster.node(1).lines();
        assertThat(cluster.node(3).status().snapshot()).isZero();
        return new WrittenMembers(joined.members(), inBackup, lines);
    }

    @Override
    public void assertOpens(Cluster cluster, HostProcess reader) throws IOException {
        cluster.start(reader);
        Cluster restored = cluster.restore(reader);
        restored.start(reader);
        JoinedCluster joined = new JoinedCluster(cluster, members);
        joined.assertMembersAreUnchanged();
        Cluster larger = joined.addNode(reader).cluster();
        larger.nodes().forEach(node -> node.assertContinues(lines));
        restored.nodes().forEach(node -> node.assertContinues(inBackup));
        restored.stop();
        cluster.assertStatesAreEqual(reader, 1);
        larger.node(5).stop();
    }
}
