package io.quorate.system.compatibility.data;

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
            List<WrittenCluster> all = Parallel.map(
                    applications, application -> WrittenCluster.write(directory, application, protocol, writer));
            writer.kill(); // The running nodes leave their directories as after a crash.

            reader.assertRuns(reading);
            Parallel.forEach(all, written -> written.assertOpens(reader));
        }
    }
}
