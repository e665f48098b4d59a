package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.sim.Level;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An entry of the log has the same effect in the baseline and the present build. n1 and n2 run the baseline throughout. n3 moves to the present
 * build, replays their log, writes entries of its own, and returns to the baseline.
 *
 * <p>The traces compare which commands were applied. {@code admin check} compares the bytes
 * of the states, which include the results in sessions, and waiting timers.
 */
@Tag(Baseline.TAG)
@ResourceLock(Cluster.MANY)
@Order(2)
class SameLogTest {
    /** This application's release for the present build has dropped the call. */
    private static final Map<String, String> DROPS_FAILING_ALONE =
            Map.of(Host.WITHOUT_FAILING_ALONE, Application.FAILING_SQLITE.toString());

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    static List<String> protocols() {
        return Level.protocols("raft");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("protocols")
    void aLogGivesTheSameCommandsAndTheSameStateInBothBuilds(String protocol) throws IOException {
        Build release = Build.of(Baseline.newest());
        try (HostProcess old = new HostProcess(release, directory.resolve("release.log"));
                HostProcess present =
                        new HostProcess(release.upgraded(), directory.resolve("present.log"), DROPS_FAILING_ALONE)) {
            old.assertRuns(release);
            present.assertRuns(release.upgraded());
            Parallel.forEach(applications(), application -> {
                if (application == Application.AUTOPILOT) {
                    compareMembers(JoinedCluster.form(directory, protocol, WholeLog.SETTINGS, old), old, present);
                    return;
                }
                Cluster cluster =
                        Cluster.create(directory, application.toString(), protocol, application, WholeLog.SETTINGS);
                if (application.failsAlone()) {
                    compareVerdicts(cluster, old, present);
                } else if (application == Application.REFUSALS) {
                    compareRefusals(cluster, old, present);
                } else if (application == Application.COPY) {
                    // The log of a copy begins after a snapshot, so it has no trace.
                    RestoredCopy.make(cluster, old, present).assertIsIn(cluster);
                } else {
                    compareCommands(cluster, old, present);
                }
                cluster.stop();
            });
        }
    }

    /** Below the deep level, the failures in RocksDB are left to {@link StoredSamplesTest}. */
    private static List<Application> applications() {
        return Application.usual().stream()
                .filter(application -> Level.isDeep() || application != Application.FAILING_ROCKSDB)
                .toList();
    }

    private static void compareCommands(Cluster cluster, HostProcess old, HostProcess present) throws IOException {
        WholeLog.writeCommands(cluster, old).assertSessionContinues(cluster, cluster.caller(1, old));
        replay(cluster, present);
        StoredContent written = writeInMixedCluster(cluster, present);
        rollBack(cluster, old);
        written.assertIsIn(cluster.node(3));
        written.assertSessionContinues(cluster, cluster.node(3));
        if (cluster.application() == Application.SQLITE) {
            replayAfterTrustEntry(cluster, present);
            written.assertIsIn(cluster.node(3));
        }
    }

    /** The SQL rules change at the first trust entry. The earlier commands have stored NaN as {@code NULL}, and a new one fails. */
    private static void replayAfterTrustEntry(Cluster cluster, HostProcess present) throws IOException {
        cluster.nodes().forEach(node -> node.moveTo(present));
        cluster.awaitTrustEntry();
        Node third = cluster.node(3);
        assertThatThrownBy(() -> third.ask("bind", "a")).hasMessageContainingAll("CommandFailedException", "NaN");
        WholeLog.discardState(cluster);
        third.start(present);
        third.assertServes();
        assertThat(third.status().base())
                .as("the beginning of the replayed log")
                .isZero();
        assertThat(third.ask("select", "select typeof(r) from a_loose where rowid between 6 and 8"))
                .as("the types of 2.0, NaN and infinity")
                .isEqualTo("[real, null, real]");
        cluster.assertStatesAreEqual(present, 1);
    }

    /** At the replay, the present process has a corrected application, so only the verdicts let it skip most entries. */
    private static void compareVerdicts(Cluster cluster, HostProcess old, HostProcess present) throws IOException {
        Node third = cluster.node(3);
        FailedEntries.begin(cluster, old);
        FailedEntries ofRelease = FailedEntries.write(cluster, cluster.node(1), "a");
        replay(cluster, present);
        ofRelease.assertAreLastIn(cluster);
        ofRelease.assertSessionContinues(third);

        third.lead();
        ofRelease.correctMigration(cluster);
        FailedEntries ofPresent = FailedEntries.write(cluster, third, "b");
        assertSameEffects(cluster, present);

        rollBack(cluster, old);
        ofPresent.assertAreLastIn(cluster);
        ofPresent.assertSessionContinues(third);
        if (!cluster.application().isStored()) {
            assertThat(StoredHead.ofSnapshot(third).format()).isEqualTo(StoredHead.WITH_MARKER);
        }
    }

    private static void compareRefusals(Cluster cluster, HostProcess old, HostProcess present) throws IOException {
        FailedEntries.begin(cluster, old);
        RefusedCommands ofRelease = RefusedCommands.write(cluster, cluster.node(1));
        replay(cluster, present);
        ofRelease.assertHaveNoEffectIn(cluster);

        RefusedCommands ofPresent = RefusedCommands.write(cluster, cluster.node(3));
        assertSameEffects(cluster, present);

        rollBack(cluster, old);
        ofPresent.assertHaveNoEffectIn(cluster);
    }

    /** A command counts only if its node is a member, so each node proposes one. */
    private static void compareMembers(JoinedCluster first, HostProcess old, HostProcess present) throws IOException {
        Cluster cluster = first.cluster();
        cluster.nodes().forEach(WholeLog::mark);
        replay(cluster, present);
        first.assertMembersAreUnchanged();

        cluster.node(3).lead();
        JoinedCluster larger = first.addNode(old);
        larger.cluster().nodes().forEach(WholeLog::mark);
        assertSameEffects(cluster, present);

        rollBack(cluster, old);
        larger.assertMembersAreUnchanged();
        larger.cluster().stop();
    }

    private static void replay(Cluster cluster, HostProcess present) throws IOException {
        WholeLog.discardState(cluster);
        cluster.node(3).start(present);
        assertSameEffects(cluster, present);
    }

    /** The present build leads and proposes, and the release applies these entries. */
    private static StoredContent writeInMixedCluster(Cluster cluster, HostProcess present) {
        cluster.node(3).lead();
        StoredContent written = StoredContent.write(cluster, cluster.node(3), "b");
        if (cluster.application().isService()) {
            StoredContent.write(cluster, cluster.caller(3, present), "c");
        }
        assertSameEffects(cluster, present);
        return written;
    }

    /** The release continues from a snapshot or a database of the present build, and from the log after it. */
    private static void rollBack(Cluster cluster, HostProcess old) {
        Node third = cluster.node(3);
        third.ask("snapshot");
        long last = WholeLog.mark(third);
        third.stop();
        third.start(old);
        third.assertServes();
        assertThatThrownBy(() -> third.trace(last))
                .as("the release uses the stored state, instead of a replay")
                .hasMessageContaining("has not applied the log");
        cluster.assertStatesAreEqual(old, 3);
    }

    private static void assertSameEffects(Cluster cluster, HostProcess operator) {
        long last = WholeLog.mark(cluster.node(1));
        WholeLog.assertTraceIs(cluster.node(3), last, cluster.node(1).trace(last));
        cluster.assertStatesAreEqual(operator, 1);
    }
}
