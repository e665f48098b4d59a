package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
 * The baseline opens the directories, databases and backups of the present build, as after a rollback. One member of each cluster runs
 * the baseline throughout, because the baseline refuses data after the first trust entry. {@link StoredSamplesTest}
 * covers the other direction.
 */
@Tag(Baseline.TAG)
@ResourceLock(Cluster.MANY)
@Order(3)
class ReleasedDataTest {
    private static final List<Application> IN_GATE =
            List.of(Application.EVERYDAY, Application.SQLITE, Application.ROCKSDB, Application.FAILING_MEMORY);

    private static final String NEWER_HEAD = "but this release reads format 6 to 9 only: use the release that wrote it";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    static List<String> protocols() {
        return Level.protocols("omnipaxos");
    }

    /** The applications share the processes, because starting a JVM takes most of the time. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("protocols")
    void theBaselineOpensTheDirectoriesAndTheBackupOfThePresentBuild(String protocol) throws IOException {
        Build release = Build.of(Baseline.newest());
        List<Application> applications = new ArrayList<>(List.of(Application.EVENTS_MEMORY, Application.EVENTS_SQLITE));
        applications.addAll(Level.isDeep() ? Application.usual() : IN_GATE);
        try (HostProcess writer = new HostProcess(release.upgraded(), directory.resolve("writer.log"));
                HostProcess holder = new HostProcess(release, directory.resolve("holder.log"));
                HostProcess reader = new HostProcess(release, directory.resolve("reader.log"))) {
            writer.assertRuns(release.upgraded());
            holder.assertRuns(release);
            Parallel.forEach(
                    List.of(Application.LEDGER, Application.FAILING_SQLITE),
                    application -> assertRefusesAfterTrustEntry(
                            Cluster.create(directory, "late-" + application, protocol, application, ""),
                            writer,
                            holder));

            writer.leave(ReleasedDataTest::keepsTheWayBack, holder);
            List<WrittenCluster> all = Parallel.map(
                    applications, application -> WrittenCluster.write(directory, application, protocol, writer));
            writer.kill(); // The running nodes leave their directories as after a crash.
            holder.kill();

            reader.assertRuns(release);
            Parallel.forEach(all, written -> written.assertOpens(reader));
        }
    }

    /** Chooses a node that takes no backup, and is a member from the beginning. */
    private static boolean keepsTheWayBack(Node node) {
        return node.name().equals(node.cluster().equals(Application.AUTOPILOT.toString()) ? "n1" : "n2");
    }

    /** A refusal changes nothing, so the present build continues with the same directory. */
    private static void assertRefusesAfterTrustEntry(Cluster cluster, HostProcess present, HostProcess old)
            throws IOException {
        cluster.start(present);
        cluster.awaitService();
        cluster.awaitTrustEntry();
        Node third = cluster.node(3);
        third.ask("append", "before.refusals");
        List<Line> lines = third.lines();
        if (!cluster.application().isStored()) {
            assertThat(third.status().snapshot()).isZero();
            assertThat(refusal(third, old, present)).contains("DEGRADED", "cannot be read", "type 10");
            third.ask("snapshot");
        }
        assertThat(refusal(third, old, present)).contains(NEWER_HEAD);
        third.assertContinues(lines);
        cluster.assertStatesAreEqual(present, 1);

        cluster.takeBackup(1, present);
        assertThatThrownBy(() -> cluster.restore(old)).hasMessageContaining(NEWER_HEAD);
        cluster.stop();
    }

    /** Returns why the baseline does not start a node, or why the node is degraded. Then the node returns to the present build. */
    private static String refusal(Node node, HostProcess old, HostProcess present) {
        node.stop();
        try {
            node.start(old);
        } catch (AssertionError refused) {
            node.start(present);
            node.assertServes();
            return refused.getMessage();
        }
        String health = node.await("is degraded", status -> status.health().matches(".*(DEGRADED|HALTED).*"))
                .health();
        node.moveTo(present);
        return health;
    }
}
