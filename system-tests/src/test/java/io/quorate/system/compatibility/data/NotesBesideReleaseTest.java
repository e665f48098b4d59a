package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Passes snapshots between the present build, which adds notes to them, and release 0.9.0, which knows none. */
@Tag(Baseline.TAG)
class NotesBesideReleaseTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private String program;

    @Test
    void theReleaseDownloadsASnapshotWithoutAnAlarmAndOpensOneWithNotes() throws IOException {
        program = "second.SharedValues";
        upgradeAndRollBack(Cluster.create(directory, "memory", "raft"));
    }

    @Test
    @Tag("search")
    void theReleaseDownloadsAnExportAndOpensAPositionWithNotes() throws IOException {
        program = "second.SharedValues$BesideDatabase";
        upgradeAndRollBack(Cluster.create(
                directory,
                "database",
                "omnipaxos",
                Application.FAILING_SQLITE,
                "quorate.snapshots { entries = 4, step = 1, max-log-entries = 8 }\n"));
    }

    private void upgradeAndRollBack(Cluster cluster) throws IOException {
        Build release = Build.of(Baseline.ninth());
        Path oldLog = directory.resolve("old.log");
        Path presentLog = directory.resolve("present.log");
        Node n1 = cluster.node(1);
        Node n2 = cluster.node(2);
        Node n3 = cluster.node(3);
        try (HostProcess old = new HostProcess(release, oldLog);
                HostProcess present = new HostProcess(release.upgraded(), presentLog)) {
            n1.start(present, program);
            n2.start(present, program);
            n3.start(old, program);
            cluster.awaitService();

            letDownload(n3, old, List.of(n1, n2));
            assertThat(n3.ask("shared")).startsWith("0 of ");
            cluster.assertStatesAreEqual(present, 1);
            assertThat(size("fetches the snapshot at index \\d+, (\\d+) bytes", oldLog))
                    .as("the download, against the snapshot with its notes")
                    .isLessThan(size("(?:a snapshot of|has exported) (\\d+) bytes", presentLog));
            assertThat(Files.readString(oldLog) + Files.readString(presentLog)).doesNotContain("differs from");

            assertThat(restart(n2, present)).matches("(\\d+) of \\1");
            assertThat(restart(n2, old)).startsWith("0 of ");
            cluster.assertStatesAreEqual(present, 1);

            if (cluster.application().isStored()) { // Only at the deep level, because each download takes seconds.
                letDownload(n1, present, List.of(n2, n3));
                assertThat(n1.ask("shared")).startsWith("0 of ");
                cluster.assertStatesAreEqual(present, 1);
            }
        }
    }

    private void letDownload(Node lagging, HostProcess process, List<Node> donors) {
        lagging.stop();
        donors.get(0).lead();
        long index = Long.parseLong(donors.get(0).ask("share"));
        donors.get(0).await("cuts its log").until(() -> {
            donors.get(0).ask("share");
            donors.forEach(donor -> donor.ask("snapshot"));
            return donors.stream().allMatch(donor -> donor.status().base() >= index);
        });
        lagging.start(process, program);
        lagging.assertServes();
    }

    private String restart(Node node, HostProcess process) {
        node.stop();
        node.start(process, program);
        node.assertServes();
        return node.ask("shared");
    }

    /** Returns the largest number that a log has in the group of a pattern. */
    private static long size(String pattern, Path log) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(log))
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .max()
                .orElseThrow();
    }
}
