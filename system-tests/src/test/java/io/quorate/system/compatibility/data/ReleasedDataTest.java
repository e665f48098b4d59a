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
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The real code of a release writes directories and a backup of each application, and the present build opens them. A
 * release also opens those of the present build, as after a rollback, unless it lacks the marker that they have.
 */
@Tag(Baseline.TAG)
@ResourceLock(Cluster.MANY)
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

    /** A cluster that still runs in the writing process, and the checks for the process that opens its data. */
    private record Left(Cluster cluster, Parallel.Action<HostProcess> open) {}

    static Stream<Arguments> releasesAndProtocols() {
        return Baseline.atThisLevel().stream()
                .flatMap(release -> Cluster.PROTOCOLS.stream().map(protocol -> Arguments.of(release, protocol)));
    }

    @ParameterizedTest(name = "{0} under {1}")
    @MethodSource("releasesAndProtocols")
    void theDirectoriesAndTheBackupOfAReleaseOpenCompletely(Baseline baseline, String protocol) throws IOException {
        Build release = Build.of(baseline);
        boolean all = Level.protocols("omnipaxos").contains(protocol);
        writeAndOpen(release, release.upgraded(), applications(baseline, all), protocol);
    }

    /** Below the deep level, only one run has more than the three plain services. It leaves the failures in SQLite to {@link SameLogTest}. */
    private static List<Application> applications(Baseline baseline, boolean all) {
        return Application.of(baseline).stream()
                .filter(application -> all || (application.isService() && application != Application.GROUP))
                .filter(application -> Level.isDeep() || application != Application.FAILING_SQLITE)
                .toList();
    }

    /** Release 0.1.0 cannot restore a backup that contains the types. */
    static Stream<Arguments> releasesAndProtocolsOfRollback() {
        return Baseline.atThisLevel().stream()
                .filter(Baseline.since("0.2.0")::contains)
                .flatMap(release ->
                        Level.protocols("omnipaxos").stream().map(protocol -> Arguments.of(release, protocol)));
    }

    @ParameterizedTest(name = "{0} under {1}", allowZeroInvocations = true)
    @MethodSource("releasesAndProtocolsOfRollback")
    void aReleaseOpensTheDirectoriesAndTheBackupOfThePresentBuild(Baseline baseline, String protocol)
            throws IOException {
        Build release = Build.of(baseline);
        List<Application> kept = new ArrayList<>(applications(baseline, Level.isDeep()));
        if (baseline.name().equals("0.3.0")) {
            kept.removeIf(Application::failsAlone);
            writeAndBeRefused(release, protocol);
        } else if (!Level.isDeep() && release.isAtLeast("0.4.0")) {
            kept.add(Application.FAILING_MEMORY);
        }
        writeAndOpen(release.upgraded(), release, kept, protocol);
    }

    private void writeAndBeRefused(Build release, String protocol) throws IOException {
        List<Application> applications =
                Stream.of(Application.values()).filter(Application::failsAlone).toList();
        try (HostProcess writer = new HostProcess(release.upgraded(), directory.resolve("marking.log"));
                HostProcess reader = new HostProcess(release, directory.resolve("refusing.log"))) {
            reader.assertRuns(release);
            Parallel.forEach(applications, application -> {
                Cluster cluster = Cluster.create(directory, application.toString(), protocol, application, "");
                FailedEntries.begin(cluster, writer);
                new MarkedCluster(cluster, writer, directory).assertWayBackHasEnded(reader);
            });
        }
    }

    /** The applications share the two processes, because starting a JVM takes most of the time. */
    private void writeAndOpen(Build writing, Build reading, List<Application> applications, String protocol)
            throws IOException {
        try (HostProcess writer = new HostProcess(writing, directory.resolve("writer.log"));
                HostProcess reader = new HostProcess(reading, directory.resolve("reader.log"))) {
            writer.assertRuns(writing);
            List<Left> all = Parallel.map(applications, application -> write(application, protocol, writer));
            all.forEach(left -> left.cluster().node(3).stop());
            writer.kill(); // The other nodes leave their directories as after a crash.

            reader.assertRuns(reading);
            Parallel.forEach(all, left -> {
                left.open().run(reader);
                left.cluster().stop();
            });
        }
    }

    private Left write(Application application, String protocol, HostProcess writer) throws IOException {
        if (application == Application.AUTOPILOT) {
            return writeMembers(JoinedCluster.form(directory, protocol, "", writer), writer);
        }
        Cluster cluster = Cluster.create(directory, application.toString(), protocol, application, "");
        if (application.failsAlone()) {
            return writeVerdicts(cluster, writer);
        }
        if (application == Application.REFUSALS) {
            return writeRefusals(cluster, writer);
        }
        if (application == Application.COPY) {
            RestoredCopy copy = RestoredCopy.make(cluster, directory, writer, writer);
            return new Left(cluster, reader -> {
                cluster.start(reader);
                copy.assertIsComplete();
            });
        }
        Written written = write(cluster, writer);
        return new Left(cluster, reader -> open(written, reader));
    }

    /** n2 and the standby n4 have their members in a snapshot, and the other nodes in the log. */
    private Left writeMembers(JoinedCluster joined, HostProcess writer) {
        Cluster cluster = joined.cluster();
        cluster.nodes().forEach(node -> node.ask("append", "a." + node.name()));
        List<Line> inBackup = cluster.node(2).lines();
        takeBackup(cluster, 2, writer);
        List.of(2, 4)
                .forEach(number ->
                        cluster.node(number).cutLogAfter(inBackup.get(0).index()));
        cluster.nodes().forEach(node -> node.ask("append", "b." + node.name()));
        List<Line> lines = cluster.node(1).lines();
        assertThat(cluster.node(3).status().snapshot()).isZero();
        return new Left(cluster, reader -> {
            cluster.start(reader);
            Cluster restored = restore(cluster, reader);
            restored.start(reader);
            joined.assertMembersAreUnchanged();
            joined.addNode(reader).cluster().nodes().forEach(node -> assertBeginsWith(node, lines));
            restored.nodes().forEach(node -> assertBeginsWith(node, inBackup));
            restored.stop();
            cluster.assertStatesAreEqual(reader, 1);
        });
    }

    /** Only a leader takes snapshots after failures, so a follower finds the marker and the refusals in its log. */
    private static Left writeRefusals(Cluster cluster, HostProcess writer) throws IOException {
        FailedEntries.begin(cluster, writer);
        RefusedCommands refused = RefusedCommands.write(cluster, cluster.node(1));
        assertThat(cluster.nodes()).extracting(node -> node.status().snapshot()).contains(0L);
        return new Left(cluster, reader -> {
            cluster.start(reader);
            refused.assertHaveNoEffectIn(cluster);
            cluster.assertStatesAreEqual(reader, 1);
        });
    }

    /** The first failures are in the backup and the snapshots. The others are in the log or in the position of a database. */
    private Left writeVerdicts(Cluster cluster, HostProcess writer) throws IOException {
        Node first = cluster.node(1);
        FailedEntries.begin(cluster, writer);
        FailedEntries inSnapshot = FailedEntries.write(cluster, first, "a");
        long written = Line.parse(first.ask("append", "a.end")).index();
        first.ask("append", "a.beyond"); // Without a later entry, the log could not begin after that index.
        takeBackup(cluster, 1, writer);
        assertThat(StoredHead.ofBackup(Path.of(backup(cluster))).format()).isEqualTo(cluster.headAfterFailure());
        cluster.nodes().forEach(node -> node.cutLogAfter(written));

        inSnapshot.correctMigration(cluster);
        FailedEntries later = FailedEntries.write(cluster, first, "b");
        StoredContent content = StoredContent.write(cluster, first, "c");
        long last = Line.parse(first.ask("append", "c.end")).index();
        for (Node node : cluster.nodes()) {
            if (cluster.application().isStored()) {
                StoredHead.awaitPositionInPieces(node, last, cluster.headAfterFailure());
            } else {
                StoredHead head = StoredHead.ofSnapshot(node);
                assertThat(head.format()).isEqualTo(cluster.headAfterFailure());
                assertThat(head.index())
                        .isLessThan(later.notes().get(inSnapshot.notes().size()).index());
            }
        }
        return new Left(cluster, reader -> openVerdicts(cluster, reader, List.of(inSnapshot, later), content));
    }

    /** The reader has a corrected application. All its nodes offer the version whose migration has failed. */
    private void openVerdicts(Cluster cluster, HostProcess reader, List<FailedEntries> written, StoredContent content)
            throws IOException {
        FailedEntries inBackup = written.get(0);
        FailedEntries last = written.get(1);
        cluster.start(reader);
        Cluster restored = restore(cluster, reader);
        restored.node(2).limitVersion(inBackup.version() + 1);
        restored.start(reader);

        last.assertAreLastIn(cluster);
        if (cluster.application().isStored()) {
            assertThat(cluster.nodes())
                    .extracting(node -> StoredHead.Position.parse(node.ask("position-at-start"))
                            .format())
                    .as("the formats of the positions after a kill, and after the close of n3")
                    .containsExactly(2, 2, 1);
        }
        written.forEach(failed -> failed.assertSessionContinues(cluster.node(1)));
        content.assertIsIn(cluster.node(1));
        content.assertSessionContinues(cluster, cluster.node(1));
        cluster.assertStatesAreEqual(reader, 1);
        last.correctMigration(cluster);

        inBackup.assertAreLastIn(restored);
        inBackup.correctMigration(restored);
        restored.assertStatesAreEqual(reader, 1);
        restored.stop();
    }

    private void open(Written written, HostProcess reader) throws IOException {
        Cluster cluster = written.cluster();
        startWithoutVersionSwitch(cluster, reader);
        Cluster restored = restore(cluster, reader);
        startWithoutVersionSwitch(restored, reader);
        assertDirectoriesAreComplete(cluster, written, reader);
        assertBackupIsComplete(restored, written);
        cluster.assertStatesAreEqual(reader, 1);
        restored.assertStatesAreEqual(reader, 1);
        restored.stop();
    }

    private Written write(Cluster cluster, HostProcess writer) throws IOException {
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
        takeBackup(cluster, 1, writer);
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

    private void takeBackup(Cluster cluster, int number, HostProcess process) {
        process.ask(
                List.of("quorate", "admin", "--connect", cluster.node(number).address(), "backup", backup(cluster)));
    }

    /** Restores the backup of a cluster as another one, and starts nothing. */
    private Cluster restore(Cluster of, HostProcess process) throws IOException {
        Cluster restored = Cluster.create(directory, "restored-" + of.name(), of.protocol(), of.application(), "");
        List<String> command = new ArrayList<>(List.of("quorate", "restore", backup(of)));
        restored.nodes()
                .forEach(node -> command.addAll(List.of("--config", node.file().toString())));
        process.ask(command);
        return restored;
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
        List<Line> lines = assertBeginsWith(node, written);
        assertThat(lines.get(lines.size() - 1).version())
                .as("the version of the application")
                .isEqualTo(version);
    }

    /** Appends a line, and returns the ledger. */
    private static List<Line> assertBeginsWith(Node node, List<Line> written) {
        node.assertServes();
        node.ask("append", "upgraded." + node.name());
        List<Line> lines = node.lines();
        assertThat(lines).as("the ledger of %s", node).startsWith(written.toArray(Line[]::new));
        assertThat(lines).extracting(Line::name).doesNotHaveDuplicates();
        assertThat(lines).extracting(Line::time).as("the time of the cluster").isSorted();
        return lines;
    }
}
