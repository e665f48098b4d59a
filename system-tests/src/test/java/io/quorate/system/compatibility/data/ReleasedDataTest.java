package io.quorate.system.compatibility.data;

import io.quorate.system.compatibility.Baseline;
import io.quorate.system.sim.Level;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The baseline opens the directories, databases and backups of the present build, as after a rollback. {@link StoredSamplesTest}
 * covers the other direction.
 */
@Tag(Baseline.TAG)
@ResourceLock(Cluster.MANY)
@Order(3)
class ReleasedDataTest {
    private static final List<Application> IN_GATE =
            List.of(Application.EVERYDAY, Application.SQLITE, Application.ROCKSDB, Application.FAILING_MEMORY);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    static List<String> protocols() {
        return Level.protocols("omnipaxos");
    }

    /** The applications share the two processes, because starting a JVM takes most of the time. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("protocols")
    void theBaselineOpensTheDirectoriesAndTheBackupOfThePresentBuild(String protocol) throws IOException {
        Build release = Build.of(Baseline.newest());
        List<Application> applications = new ArrayList<>(List.of(Application.EVENTS_MEMORY, Application.EVENTS_SQLITE));
        applications.addAll(Level.isDeep() ? Application.usual() : IN_GATE);
        try (HostProcess writer = new HostProcess(release.upgraded(), directory.resolve("writer.log"));
                HostProcess reader = new HostProcess(release, directory.resolve("reader.log"))) {
            writer.assertRuns(release.upgraded());
            List<WrittenCluster> all = Parallel.map(
                    applications, application -> WrittenCluster.write(directory, application, protocol, writer));
            writer.kill(); // The running nodes leave their directories as after a crash.

            reader.assertRuns(release);
            Parallel.forEach(all, written -> written.assertOpens(reader));
        }
    }
}
