package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.system.compatibility.Baseline;
import io.quorate.system.sim.Level;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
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
 * An entry of the log has the same effect in every release. n1 and n2 run a release throughout. n3 moves to the present
 * build, replays their log, writes entries of its own, and returns to the release.
 *
 * <p>The traces compare which commands were applied, and the result of each one. {@code admin check} compares the bytes
 * of the states, which include sessions and waiting timers. Release 0.1.0 keeps no results, so its traces have none.
 */
@Tag(Baseline.TAG)
@ResourceLock(Cluster.MANY)
@Order(2)
class SameLogTest {
    private static final int SESSIONS = 16;

    /** The margins keep the whole log, also after a commit of a database. */
    private static final String SETTINGS =
            "quorate { snapshots { margin-entries = 1000000, margin-bytes = 1GiB }, sessions.max = " + SESSIONS
                    + " }\n";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    static Stream<Arguments> releasesAndProtocols() {
        return Baseline.atThisLevel().stream()
                .flatMap(release -> Level.protocols("raft").stream().map(protocol -> Arguments.of(release, protocol)));
    }

    @ParameterizedTest(name = "{0} under {1}")
    @MethodSource("releasesAndProtocols")
    void aLogGivesTheSameResultsAndTheSameStateInBothBuilds(Baseline baseline, String protocol) throws IOException {
        Build release = Build.of(baseline);
        try (HostProcess old = new HostProcess(release, directory.resolve("release.log"));
                HostProcess present = new HostProcess(release.upgraded(), directory.resolve("present.log"))) {
            old.assertRuns(release);
            present.assertRuns(release.upgraded());
            Parallel.forEach(applications(baseline), application -> {
                if (application == Application.AUTOPILOT) {
                    compareMembers(JoinedCluster.form(directory, protocol, SETTINGS, old), old, present);
                    return;
                }
                Cluster cluster = Cluster.create(directory, application.toString(), protocol, application, SETTINGS);
                if (application.failsAlone()) {
                    compareVerdicts(cluster, old, present);
                } else if (application == Application.REFUSALS) {
                    compareRefusals(cluster, old, present);
                } else if (application == Application.COPY) {
                    // The log of a copy begins after a snapshot, so it has no trace.
                    RestoredCopy.make(cluster, directory, old, present).assertIsComplete();
                } else {
                    compareCommands(baseline, cluster, old, present);
                }
                cluster.stop();
            });
        }
    }

    /** Below the deep level, the failures in RocksDB are left to {@link ReleasedDataTest}. */
    private static List<Application> applications(Baseline baseline) {
        return Application.of(baseline).stream()
                .filter(application -> Level.isDeep() || application != Application.FAILING_ROCKSDB)
                .toList();
    }

    private static void compareCommands(Baseline release, Cluster cluster, HostProcess old, HostProcess present)
            throws IOException {
        writeLog(cluster, old);
        if (cluster.application() == Application.GROUP) {
            cluster.assertGroupIsStored();
        }
        if (cluster.application() == Application.SQLITE && release.name().equals("0.2.0")) {
            assertThat(cluster.node(1).ask("sql-of-second-release", "a")).doesNotContain("violated");
        }
        replay(cluster, present);
        StoredContent written = writeInMixedCluster(cluster, present);
        rollBack(cluster, old);
        written.assertIsIn(cluster.node(3));
        written.assertSessionContinues(cluster, cluster.node(3));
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
            assertThat(StoredHead.ofSnapshot(third).format()).isEqualTo(cluster.headAfterFailure());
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
        cluster.nodes().forEach(SameLogTest::mark);
        replay(cluster, present);
        first.assertMembersAreUnchanged();

        cluster.node(3).lead();
        JoinedCluster larger = first.addNode(old);
        larger.cluster().nodes().forEach(SameLogTest::mark);
        assertSameEffects(cluster, present);

        rollBack(cluster, old);
        larger.assertMembersAreUnchanged();
        larger.cluster().stop();
    }

    private static void writeLog(Cluster cluster, HostProcess old) {
        cluster.start(old);
        cluster.awaitService();
        Node first = cluster.node(1);
        first.await("has the newest version", status -> status.version() == 3);
        overfillSessions(cluster, first);
        first.ask("coordinate");
        Caller caller = cluster.caller(1, old);
        StoredContent.write(cluster, caller, "a").assertSessionContinues(cluster, caller);

        assertThat(first.trace(mark(first)))
                .extracting(line -> line.split(" ")[1])
                .as("the commands in the log; add a missing one to CoordinationScript")
                .contains(first.ask("coordination-commands").split(" "));
    }

    /** Lets the cluster evict used and unused sessions, and refuse commands for each reason. */
    private static void overfillSessions(Cluster cluster, Node node) {
        List<Long> sessions = new ArrayList<>();
        for (int i = 0; i < 2 * SESSIONS; i++) {
            sessions.add(node.number("open-session"));
            if (i % 3 != 0) {
                offer(cluster, sessions.get(i), 1, "opened." + i);
                offer(cluster, sessions.get(1), 1, "opened.1"); // A retry counts as a use.
            }
        }
        List<String> answers = new ArrayList<>();
        for (long session : sessions) {
            answers.add(offer(cluster, session, 2, "later." + session));
        }
        assertThat(answers).contains("Applied", "Forgotten");

        long kept = sessions.get(1);
        assertThat(offer(cluster, kept, 2, "another command")).isNotEqualTo("Applied");
        assertThat(offer(cluster, kept, 1, "opened.1")).isNotEqualTo("Applied");
        assertThat(offer(cluster, kept, 9, "after.abandoned")).isEqualTo("Applied");
    }

    private static String offer(Cluster cluster, long session, long sequence, String name) {
        return cluster.node(1).ask("offer-in-session", cluster.name(), session, sequence, name);
    }

    /** Starts n3 without a snapshot and without a database, so that all of its state comes from the entries. */
    private static void replay(Cluster cluster, HostProcess present) throws IOException {
        Node third = cluster.node(3);
        third.lines(); // Its own log now has all entries.
        third.stop();
        if (cluster.application().isStored()) {
            Path node = third.directory();
            Files.move(Application.database(node), node.resolveSibling("unused database"));
        }
        // A node that has led during failures may have taken snapshots by itself.
        try (DirectoryStream<Path> snapshots = Files.newDirectoryStream(third.directory(), "*.snap")) {
            for (Path snapshot : snapshots) {
                Files.delete(snapshot);
            }
        }
        third.start(present);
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
        long last = mark(third);
        third.stop();
        third.start(old);
        third.assertServes();
        assertThatThrownBy(() -> third.trace(last))
                .as("the release uses the stored state, instead of a replay")
                .hasMessageContaining("has not applied the log");
        cluster.assertStatesAreEqual(old, 3);
    }

    private static void assertSameEffects(Cluster cluster, HostProcess operator) {
        long last = mark(cluster.node(1));
        Node third = cluster.node(3);
        third.await("applies index " + last).until(() -> {
            third.assertServes();
            return third.status().applied() >= last;
        });
        List<String> ofRelease = cluster.node(1).trace(last);
        List<String> ofPresent = third.trace(last);
        // Line by line, because the first difference is the cause of the later ones.
        for (int i = 0; i < Math.min(ofPresent.size(), ofRelease.size()); i++) {
            assertThat(ofPresent.get(i))
                    .as("a command of %s and its result, compared with the release", cluster.name())
                    .isEqualTo(ofRelease.get(i));
        }
        assertThat(ofPresent).hasSameSizeAs(ofRelease);
        cluster.assertStatesAreEqual(operator, 1);
    }

    /** Appends a line, and returns its index. */
    private static long mark(Node node) {
        return Line.parse(node.ask("append", "mark")).index();
    }
}
