package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.compatibility.Baseline;
import io.quorate.system.sim.Level;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The real code of a release writes directories and a backup of each application, and the present build opens them. The
 * newest release also opens those of the present build, as after a rollback.
 */
@Tag(Baseline.TAG)
@Order(3)
class ReleasedDataTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /** The content of a cluster that a release has left: one part in the snapshots, and one in the log after them. */
    private record Written(
            Cluster cluster,
            StoredContent inSnapshot,
            List<Line> linesOfBackup,
            StoredContent inLog,
            List<Line> lines) {}

    static Stream<Arguments> releasesAndProtocols() {
        return Baseline.atThisLevel().stream()
                .flatMap(release -> Cluster.PROTOCOLS.stream().map(protocol -> Arguments.of(release, protocol)));
    }

    @ParameterizedTest(name = "{0} under {1}")
    @MethodSource("releasesAndProtocols")
    void theDirectoriesAndTheBackupOfAReleaseOpenCompletely(Baseline baseline, String protocol) throws IOException {
        Build release = Build.of(baseline);
        writeAndOpen(release, release.upgraded(), Application.of(baseline), protocol);
    }

    static List<String> protocolsOfRollback() {
        return Level.protocols("omnipaxos");
    }

    @ParameterizedTest(name = "under {0}")
    @MethodSource("protocolsOfRollback")
    void theNewestReleaseOpensTheDirectoriesAndTheBackupOfThePresentBuild(String protocol) throws IOException {
        Build release = Build.of(Baseline.newest());
        writeAndOpen(release.upgraded(), release, Application.of(Baseline.newest()), protocol);
    }

    /** The applications share the two processes, because starting a JVM takes most of the time. */
    private void writeAndOpen(Build writing, Build reading, List<Application> applications, String protocol)
            throws IOException {
        try (HostProcess writer = new HostProcess(writing, directory.resolve("writer.log"));
                HostProcess reader = new HostProcess(reading, directory.resolve("reader.log"))) {
            writer.assertRuns(writing);
            List<Written> all = Parallel.map(
                    applications,
                    application -> write(
                            Cluster.create(directory, application.toString(), protocol, application, ""), writer));
            all.forEach(written -> written.cluster().node(3).stop());
            writer.kill(); // n1 and n2 leave their directories as after a crash.

            reader.assertRuns(reading);
            Parallel.forEach(all, written -> open(written, reader));
        }
    }

    private void open(Written written, HostProcess reader) throws IOException {
        Cluster cluster = written.cluster();
        Cluster restored =
                Cluster.create(directory, "restored-" + cluster.name(), cluster.protocol(), cluster.application(), "");
        startWithoutVersionSwitch(cluster, reader);
        restore(backup(cluster), restored, reader);
        startWithoutVersionSwitch(restored, reader);
        assertDirectoriesAreComplete(cluster, written, reader);
        assertBackupIsComplete(restored, written);
        cluster.assertStatesAreEqual(reader, 1);
        restored.assertStatesAreEqual(reader, 1);
    }

    private Written write(Cluster cluster, HostProcess writer) throws IOException {
        cluster.node(3).limitVersion(2);
        cluster.start(writer);
        cluster.awaitService();
        awaitVersion(cluster, 2);
        Caller caller = cluster.caller(1, writer);
        StoredContent inSnapshot = StoredContent.write(cluster, caller, "a");
        beginEpoch(cluster, 1, 2);
        long written = Line.parse(cluster.node(1).ask("append", "a.end")).index();
        List<Line> linesOfBackup = cluster.node(1).lines();
        writer.ask(List.of("quorate", "admin", "--connect", cluster.node(1).address(), "backup", backup(cluster)));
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
        return new Written(
                cluster, inSnapshot, linesOfBackup, inLog, cluster.node(1).lines());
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

    private String backup(Cluster cluster) {
        return directory.resolve(cluster.name() + ".backup").toString();
    }

    private static void restore(String backup, Cluster cluster, HostProcess process) {
        List<String> command = new ArrayList<>(List.of("quorate", "restore", backup));
        cluster.nodes()
                .forEach(node -> command.addAll(List.of("--config", node.file().toString())));
        process.ask(command);
    }

    /** A cluster that had lost its version would otherwise switch again, and hide the loss. */
    private static void startWithoutVersionSwitch(Cluster cluster, HostProcess process) throws IOException {
        cluster.node(3).limitVersion(1);
        cluster.start(process);
    }

    private static void assertDirectoriesAreComplete(Cluster cluster, Written written, HostProcess reader) {
        for (Node node : cluster.nodes()) {
            assertHolds(node, written.lines(), 3);
            assertThat(node.status().epoch()).as("the epoch of %s", node).isEqualTo(2);
            assertThat(node.status().protocol()).isEqualTo(cluster.protocol());
        }
        Caller caller = cluster.caller(2, reader);
        for (StoredContent content : List.of(written.inSnapshot(), written.inLog())) {
            content.assertIsIn(cluster.node(1));
            content.assertSessionContinues(cluster, caller);
        }
    }

    private static void assertBackupIsComplete(Cluster cluster, Written written) {
        cluster.nodes().forEach(node -> assertHolds(node, written.linesOfBackup(), 2));
        written.inSnapshot().assertIsIn(cluster.node(1));
        assertThat(cluster.node(1).lines()).doesNotContain(written.inLog().line());
    }

    private static void assertHolds(Node node, List<Line> written, int version) {
        node.assertServes();
        node.ask("append", "upgraded." + node.name());
        List<Line> lines = node.lines();
        assertThat(lines).as("the ledger of %s", node).startsWith(written.toArray(Line[]::new));
        assertThat(lines).extracting(Line::name).doesNotHaveDuplicates();
        assertThat(lines).extracting(Line::time).as("the time of the cluster").isSorted();
        assertThat(lines.get(lines.size() - 1).version())
                .as("the version of the application")
                .isEqualTo(version);
    }
}
