package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.sim.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The baseline's {@code bank} and tutorial call {@code failingAlone()}, and the present ones do not. They take over the directories node by
 * node. New nodes learn from the members which SQL rules the old part of the log follows.
 */
@Tag(Baseline.TAG)
@ResourceLock(Cluster.MANY)
class DroppedFailingAloneTest {
    private static final String TUTORIAL = "examples/applications/tutorial/src/main/java/seats/";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    static List<String> protocols() {
        return Level.protocols("raft");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("protocols")
    void aReleaseWithoutTheCallKeepsTheDirectoriesAndNewNodesReplayTheOldLog(String protocol) throws IOException {
        Build examples = Build.withExamples(Baseline.newest());
        List<Path> released = new ArrayList<>();
        List<Path> current = new ArrayList<>();
        for (String name : List.of("Seats.java", "Door.java")) {
            released.add(Files.write(
                    directory.resolve(name),
                    Baseline.newest().committedLines(TUTORIAL.substring("examples/".length()) + name)));
            current.add(Repository.ROOT.resolve(TUTORIAL + name));
        }
        Build release = examples.withSources(released, directory.resolve("released"));
        Build upgraded = examples.upgraded().withSources(current, directory.resolve("current"));
        try (HostProcess old = new HostProcess(release, directory.resolve("release.log"));
                HostProcess present = new HostProcess(
                        upgraded, directory.resolve("present.log"), Map.of(Host.WITHOUT_FAILING_ALONE, ".*"))) {
            old.assertRuns(release);
            present.assertRuns(upgraded);
            Parallel.forEach(
                    List.of(Application.BANK, Application.TUTORIAL, Application.STRICT_SQL),
                    application -> dropTheCall(
                            Cluster.create(directory, application.toString(), protocol, application, WholeLog.SETTINGS),
                            old,
                            present));
        }
    }

    private static void dropTheCall(Cluster first, HostProcess old, HostProcess present) throws IOException {
        List<Integer> rows = new ArrayList<>();
        first.start(old);
        writeOnEachNode(first, rows);
        assertThat(first.node(1).ask("calls-failing-alone")).isEqualTo("true");

        first.node(1).moveTo(present);
        assertThat(first.node(1).ask("calls-failing-alone")).isEqualTo("false");
        writeOnEachNode(first, rows);
        first.node(1).moveTo(old);

        // No member of this new node runs the present build.
        Cluster mixed = first.withLearner(present);
        writeOnEachNode(mixed, rows);
        assertThat(mixed.hasTrustEntry()).isFalse();

        for (Node node : first.nodes()) {
            node.moveTo(present);
            writeOnEachNode(mixed, rows);
        }
        mixed.awaitTrustEntry();

        // No member of this one calls failingAlone() any more.
        Cluster last = mixed.withLearner(present);
        writeOnEachNode(last, rows);
        for (Node learner : List.of(last.node(4), last.node(5))) {
            assertThat(learner.status().base())
                    .as("%s has replayed the whole log", learner)
                    .isZero();
            learner.await("is in no conflict", status -> !status.health().contains("types"));
        }
        last.assertStatesAreEqual(present, 1);
        last.stop();
    }

    private static void writeOnEachNode(Cluster cluster, List<Integer> rows) {
        for (Node node : cluster.nodes()) {
            node.assertServes();
            rows.add(rows.size() + 1);
            node.ask("write", rows.size());
        }
        for (Node node : cluster.nodes()) {
            assertThat(node.ask("rows")).as("the rows of %s", node).isEqualTo(rows.toString());
        }
    }
}
