package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * The data of a cluster that has changed its version and its epoch twice.
 *
 * @param inSnapshot the content in the snapshots and the backup
 * @param inLog the content in the log after the snapshots
 * @param lines the ledger at the end
 */
record WrittenContents(StoredContent inSnapshot, List<Line> linesOfBackup, StoredContent inLog, List<Line> lines)
        implements WrittenData {
    static WrittenContents write(Cluster cluster, HostProcess writer) throws IOException {
        cluster.node(3).limitVersion(2);
        cluster.start(writer);
        cluster.awaitService();
        awaitVersion(cluster, 2);
        if (cluster.application() == Application.GROUP) {
            cluster.assertGroupIsStored();
        }
        Caller caller = cluster.caller(1, writer);
        StoredContent inSnapshot = StoredContent.write(cluster, caller, "a");
        beginEpoch(cluster, 1, 2);
        long written = Line.parse(cluster.node(1).ask("append", "a.end")).index();
        List<Line> linesOfBackup = cluster.node(1).lines();
        cluster.takeBackup(1, writer);
        cluster.nodes().forEach(node -> node.cutLogAfter(written));

        cluster.node(3).stop();
        cluster.node(3).limitVersion(3);
        cluster.node(3).start(writer);
        awaitVersion(cluster, 3);
        beginEpoch(cluster, 2, 3);
        StoredContent inLog = StoredContent.write(cluster, caller, "b");
        for (Node node : cluster.nodes()) {
            assertThat(node.lines()).contains(inLog.line());
            // A database commits by itself, so its second part may be in either place. SameLogTest replays its log.
            if (!cluster.application().isStored()) {
                assertThat(node.status().snapshot())
                        .as("the snapshot of %s", node)
                        .isStrictlyBetween(written, inLog.line().index());
            }
        }
        return new WrittenContents(
                inSnapshot, linesOfBackup, inLog, cluster.node(1).lines());
    }

    private static void awaitVersion(Cluster cluster, int version) {
        cluster.nodes().forEach(node -> node.await("has version " + version, status -> status.version() == version));
    }

    private static void beginEpoch(Cluster cluster, long epoch, int voters) {
        Node first = cluster.node(1);
        // A change is refused if the leader changes meanwhile, which is possible on a busy machine.
        first.await("changes the members")
                .until(() -> first.ask("voters", voters), result -> result.startsWith("Done"));
        cluster.nodes().forEach(node -> node.await("opens epoch " + epoch, status -> status.epoch() == epoch));
    }

    @Override
    public void assertOpens(Cluster cluster, HostProcess reader) throws IOException {
        startWithoutVersionSwitch(cluster, reader);
        Cluster restored = cluster.restore(reader);
        startWithoutVersionSwitch(restored, reader);
        assertDirectoriesAreComplete(cluster, reader);
        assertBackupIsComplete(restored);
        cluster.assertStatesAreEqual(reader, 1);
        restored.assertStatesAreEqual(reader, 1);
        restored.stop();
    }

    /** A cluster that had lost its version would otherwise switch again, and hide the loss. */
    private static void startWithoutVersionSwitch(Cluster cluster, HostProcess process) throws IOException {
        cluster.node(3).limitVersion(1);
        cluster.start(process);
    }

    private void assertDirectoriesAreComplete(Cluster cluster, HostProcess reader) {
        for (Node node : cluster.nodes()) {
            assertHolds(node, lines, 3);
            assertThat(node.status().epoch()).as("the epoch of %s", node).isEqualTo(2);
            assertThat(node.status().protocol()).isEqualTo(cluster.protocol());
        }
        Caller caller = cluster.caller(2, reader);
        for (StoredContent content : List.of(inSnapshot, inLog)) {
            content.assertIsIn(cluster.node(1));
            content.assertSessionContinues(cluster, caller);
        }
    }

    private void assertBackupIsComplete(Cluster cluster) {
        cluster.nodes().forEach(node -> assertHolds(node, linesOfBackup, 2));
        inSnapshot.assertIsIn(cluster.node(1));
        assertThat(cluster.node(1).lines()).doesNotContain(inLog.line());
    }

    private static void assertHolds(Node node, List<Line> written, int version) {
        List<Line> lines = node.assertContinues(written);
        assertThat(lines.get(lines.size() - 1).version())
                .as("the version of the application")
                .isEqualTo(version);
    }
}
