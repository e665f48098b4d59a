package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A cluster with {@code failingAlone} whose nodes all run the present build, so that its log has the marker. */
record MarkedCluster(Cluster cluster, HostProcess present, Path directory) {
    private static final String NEWER_HEAD = "data of format 8, but this release reads format 6 or 7 only";

    /** Waits until a backup has the marker, and returns its file. */
    Path awaitMarker() {
        Node first = cluster.node(1);
        return first.await("has the marker")
                .until(() -> backupWithMarker(first), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<Path> backupWithMarker(Node node) throws IOException {
        Path file = directory.resolve(cluster.name() + "-" + UUID.randomUUID() + ".backup");
        present.ask(List.of("quorate", "admin", "--connect", node.address(), "backup", file.toString()));
        return StoredHead.ofBackup(file).format() == StoredHead.WITH_MARKER ? Optional.of(file) : Optional.empty();
    }

    /** Asserts that release 0.3.0 refuses the log, the snapshot or the database, and the backup, and that nothing is lost. */
    void assertWayBackHasEnded(HostProcess release) throws IOException {
        Path backup = awaitMarker();
        StoredContent content = StoredContent.write(cluster, cluster.node(1), "marked");
        List<Line> lines = cluster.node(2).lines();
        cluster.node(2).ask("snapshot");

        for (Node node : List.of(cluster.node(2), cluster.node(3))) {
            node.lines();
            node.stop();
            assertThat(refusal(node, release))
                    .as("the refusal of %s", node)
                    .containsPattern(
                            NEWER_HEAD
                                    + "|the command at index .* cannot be read: .*; (upgrade this node|this node proposed it under another release)");
            node.start(present);
            node.assertServes();
            assertThat(node.lines()).as("the ledger of %s", node).startsWith(lines.toArray(Line[]::new));
            content.assertIsIn(node);
        }
        cluster.assertStatesAreEqual(present, 1);

        Cluster restored =
                Cluster.create(directory, "refused-" + cluster.name(), cluster.protocol(), cluster.application(), "");
        assertThatThrownBy(() -> release.ask(List.of(
                        "quorate",
                        "restore",
                        backup.toString(),
                        "--config",
                        restored.node(1).file().toString())))
                .hasMessageContaining(NEWER_HEAD);
    }

    /** Returns why a node of the release does not start, or is degraded. */
    private static String refusal(Node node, HostProcess release) {
        try {
            node.start(release);
        } catch (AssertionError e) {
            return e.getMessage();
        }
        String health = node.await("is degraded", status -> status.health().contains("DEGRADED"))
                .health();
        node.stop();
        return health;
    }
}
