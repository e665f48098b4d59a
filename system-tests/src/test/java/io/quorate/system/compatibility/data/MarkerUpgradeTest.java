package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.OnlyRelease;
import io.quorate.system.sim.Level;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The present build replaces the nodes of a release one by one, while commands throw. From 0.3.0, the last step brings the marker. */
@Tag(Baseline.TAG)
@Tag("search")
class MarkerUpgradeTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    static List<String> protocols() {
        return Level.protocols("raft");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("protocols")
    @OnlyRelease("0.3.0")
    void aRollingUpgradeWhileCommandsThrowEndsWithTheMarker(String protocol) throws IOException {
        upgradeFrom("0.3.0", protocol, true);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("protocols")
    @OnlyRelease("0.4.0")
    void aRollingUpgradeAfterTheMarkerWorksWhileCommandsThrow(String protocol) throws IOException {
        upgradeFrom("0.4.0", protocol, false);
    }

    private void upgradeFrom(String name, String protocol, boolean endsWayBack) throws IOException {
        Build release = Build.of(Baseline.named(name));
        List<Application> applications = Stream.of(Application.values())
                .filter(application ->
                        application.failsAlone() && (Level.isDeep() || application == Application.FAILING_SQLITE))
                .toList();
        try (HostProcess old = new HostProcess(release, directory.resolve("release.log"));
                HostProcess present = new HostProcess(release.upgraded(), directory.resolve("present.log"))) {
            old.assertRuns(release);
            present.assertRuns(release.upgraded());
            Parallel.forEach(applications, application -> {
                Cluster cluster = Cluster.create(directory, application.toString(), protocol, application, "");
                MarkedCluster marked = new MarkedCluster(cluster, present, directory);
                upgrade(marked, old);
                if (endsWayBack) {
                    marked.assertWayBackHasEnded(old);
                }
            });
        }
    }

    private static void upgrade(MarkedCluster marked, HostProcess old) throws IOException {
        Cluster cluster = marked.cluster();
        FailedEntries.begin(cluster, old);
        try (Load load = new Load(cluster)) {
            load.start();
            load.addFailures();
            serveUnder(cluster, 1, load);
            restart(cluster.node(1), marked.present());
            serveUnder(cluster, 2, load);
            restart(cluster.node(2), marked.present());
            serveUnder(cluster, 1, load);

            // The way back is still open, although the present build has led.
            restart(cluster.node(2), old);
            serveUnder(cluster, 1, load);
            restart(cluster.node(2), marked.present());
            restart(cluster.node(3), marked.present());
            marked.awaitMarker();
            serveUnder(cluster, 3, load);

            List<Line> acknowledged = load.acknowledged();
            for (Node node : cluster.nodes()) {
                assertThat(node.lines())
                        .as("the ledger of %s", node)
                        .containsAll(acknowledged)
                        .doesNotHaveDuplicates();
                assertThat(node.ask("notes")).doesNotContain(".always");
            }
        }
        cluster.nodes()
                .forEach(
                        node -> assertThat(node.ask("append", "after.failures")).isNotEmpty());
    }

    private static void restart(Node node, HostProcess process) {
        node.stop();
        node.start(process);
        node.assertServes();
    }

    private static void serveUnder(Cluster cluster, int leader, Load load) {
        cluster.node(leader).lead();
        load.awaitFailures();
        load.awaitWrites(cluster.nodes());
    }
}
