package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * The data of an application whose commands fail alone.
 *
 * @param inBackup the first failures, which are in the backup and the snapshots
 * @param last the other failures, which are in the log or in the position of a database
 */
record WrittenFailures(FailedEntries inBackup, FailedEntries last, StoredContent content) implements WrittenData {
    static WrittenFailures write(Cluster cluster, HostProcess writer) throws IOException {
        Node first = cluster.node(1);
        FailedEntries.begin(cluster, writer);
        FailedEntries inSnapshot = FailedEntries.write(cluster, first, "a");
        long written = Line.parse(first.ask("append", "a.end")).index();
        first.ask("append", "a.beyond"); // Without a later entry, the log could not begin after that index.
        cluster.takeBackup(1, writer);
        assertThat(StoredHead.ofBackup(cluster.backup()).format()).isEqualTo(StoredHead.WITH_MARKER);
        cluster.nodes().forEach(node -> node.cutLogAfter(written));

        inSnapshot.correctMigration(cluster);
        FailedEntries later = FailedEntries.write(cluster, first, "b");
        StoredContent content = StoredContent.write(cluster, first, "c");
        long last = Line.parse(first.ask("append", "c.end")).index();
        for (Node node : cluster.nodes()) {
            if (cluster.application().isStored()) {
                StoredHead.awaitPositionInPieces(node, last);
            } else {
                StoredHead head = StoredHead.ofSnapshot(node);
                assertThat(head.format()).isEqualTo(StoredHead.WITH_MARKER);
                assertThat(head.index())
                        .isLessThan(later.notes().get(inSnapshot.notes().size()).index());
            }
        }
        return new WrittenFailures(inSnapshot, later, content);
    }

    /** The reader has a corrected application. All its nodes offer the version whose migration has failed. */
    @Override
    public void assertOpens(Cluster cluster, HostProcess reader) throws IOException {
        cluster.start(reader);
        Cluster restored = cluster.restore(reader);
        restored.node(2).limitVersion(inBackup.version() + 1);
        restored.start(reader);

        last.assertAreLastIn(cluster);
        if (cluster.application().isStored()) {
            assertThat(List.of(cluster.node(1), cluster.node(2)))
                    .extracting(node -> StoredHead.Position.parse(node.ask("position-at-start"))
                            .format())
                    .as("the formats of the positions that the killed nodes have left")
                    .containsExactly(2, 2);
        }
        List.of(inBackup, last).forEach(failed -> failed.assertSessionContinues(cluster.node(1)));
        content.assertIsIn(cluster.node(1));
        content.assertSessionContinues(cluster, cluster.node(1));
        cluster.assertStatesAreEqual(reader, 1);
        last.correctMigration(cluster);

        inBackup.assertAreLastIn(restored);
        inBackup.correctMigration(restored);
        restored.assertStatesAreEqual(reader, 1);
        restored.stop();
    }
}
