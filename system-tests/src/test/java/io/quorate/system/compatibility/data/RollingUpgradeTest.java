package io.quorate.system.compatibility.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.sim.Level;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three processes of the baseline serve under load. The present build replaces them one by one. It is rolled back before the
 * last node, whose upgrade ends the way back.
 * After each step, {@code admin check} must agree. Each process runs one node of a cluster for each protocol, because
 * starting a JVM takes most of the time.
 */
@Tag(Baseline.TAG)
@Order(1)
class RollingUpgradeTest {
    private static final List<Integer> NUMBERS = List.of(1, 2, 3);
    private static final String STILL_STOPS = "a command that throws still stops all replicas";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Map<Cluster, Load> clusters = new LinkedHashMap<>();
    private final List<HostProcess> processes = new ArrayList<>();

    @AfterEach
    void endLoadAndProcesses() {
        clusters.values().forEach(Load::close);
        processes.forEach(HostProcess::kill);
    }

    static Stream<Arguments> applicationsAndTransports() {
        return Stream.of(
                        Arguments.of(Application.LEDGER, "tcp"),
                        Arguments.of(Application.FAILING_MEMORY, "grpc"),
                        Arguments.of(Application.FAILING_SQLITE, "tcp"),
                        Arguments.of(Application.FAILING_ROCKSDB, "tcp"))
                .limit(Level.isDeep() ? 4 : 2);
    }

    @ParameterizedTest(name = "{0} over {1}")
    @MethodSource("applicationsAndTransports")
    void aClusterUnderLoadIsUpgradedNodeByNodeAndLosesNoWrite(Application application, String transport)
            throws IOException {
        Build release = Build.of(Baseline.newest());
        List<HostProcess> old = launch(release, "");
        // One of the two clusters drops failingAlone() in the same upgrade, if its application has the call.
        List<HostProcess> upgraded = launch(release.upgraded(), Cluster.PROTOCOLS.get(application.ordinal() % 2));
        warmUp(upgraded);
        startClusters(old, application, transport);

        // n1 is closed, and continues from a snapshot of the release.
        stopAndLeaveBehind(1);
        old.get(0).kill();
        start(1, upgraded.get(0));
        serveUnder(1);
        serveUnder(2);

        // n2 is killed while it leads, and continues from its own log.
        old.get(1).kill();
        start(2, upgraded.get(1));
        serveUnder(2);

        // n3 still runs the release, and continues from a snapshot of the present build.
        stopAndLeaveBehind(3);
        start(3, old.get(2));
        serveUnder(3);

        for (Cluster cluster : clusters.keySet()) {
            assertThat(cluster.hasTrustEntry())
                    .as("a trust entry beside the release")
                    .isFalse();
            assertThat(cluster.node(1).adminStatus().contains(STILL_STOPS)).isEqualTo(!application.failsAlone());
        }

        // The upgraded nodes are killed, and return to the release in the process of n3.
        for (int number : List.of(1, 2)) {
            upgraded.get(number - 1).kill();
            start(number, old.get(2));
            serveUnder(3);
        }

        // The second attempt reaches all nodes.
        for (int number : NUMBERS) {
            clusters.keySet().forEach(cluster -> cluster.node(number).moveTo(upgraded.get(2)));
        }
        clusters.keySet().forEach(RollingUpgradeTest::assertACommandFailsAlone);
        serveUnder(1);

        assertNoMessageWasSkipped(release);
        assertNoMessageWasSkipped(release.upgraded());
        clusters.forEach(RollingUpgradeTest::assertEachWriteIsAppliedOnce);
    }

    private static void assertACommandFailsAlone(Cluster cluster) {
        cluster.awaitTrustEntry();
        assertThat(cluster.node(1).adminStatus()).doesNotContain(STILL_STOPS);
        assertThatThrownBy(() -> cluster.node(2).ask("append", "once.throws"))
                .hasMessageContainingAll("CommandFailedException", "a bug in once.throws");
        for (Node node : cluster.nodes()) {
            assertThat(node.lines()).extracting(Line::name).doesNotContain("once.throws");
        }
    }

    private void assertNoMessageWasSkipped(Build build) {
        NUMBERS.forEach(number ->
                assertThat(log(build, number)).content(UTF_8).isNotEmpty().doesNotContain("skipped messages"));
    }

    private Path log(Build build, int number) {
        return directory.resolve(build.name() + "-n" + number + ".log");
    }

    /** Starts three processes, which run no replica yet. */
    private List<HostProcess> launch(Build build, String withoutFailingAlone) throws IOException {
        int first = processes.size();
        for (int number = 1; number <= 3; number++) {
            processes.add(new HostProcess(
                    build, log(build, number), Map.of(Host.WITHOUT_FAILING_ALONE, withoutFailingAlone)));
        }
        List<HostProcess> launched = List.copyOf(processes.subList(first, processes.size()));
        launched.forEach(process -> process.assertRuns(build));
        return launched;
    }

    /** A process loads its classes for seconds. That is quicker for all three at once, and before the load begins. */
    private void warmUp(List<HostProcess> hosts) throws IOException {
        Cluster other = Cluster.create(directory, "warm-up", "raft");
        Parallel.forEach(NUMBERS, number -> {
            other.node(number).start(hosts.get(number - 1));
            other.node(number).stop();
        });
    }

    private void startClusters(List<HostProcess> hosts, Application application, String transport) throws IOException {
        for (String protocol : Cluster.PROTOCOLS) {
            Cluster cluster = Cluster.create(directory, protocol, protocol, application, "");
            cluster.useTransport(transport);
            clusters.put(cluster, new Load(cluster));
        }
        Parallel.forEach(NUMBERS, number -> start(number, hosts.get(number - 1)));
        clusters.forEach((cluster, load) -> {
            cluster.awaitService();
            cluster.node(1).ask("tick", "timer", 100, false);
            load.startWithReads();
            if (application.failsAlone()) {
                load.addFailures();
            }
        });
        clusters.forEach((cluster, load) -> load.awaitWrites(cluster.nodes()));
    }

    private void start(int number, HostProcess process) {
        clusters.keySet().forEach(cluster -> cluster.node(number).start(process));
    }

    /** Stops a node, and cuts the logs of the others after its last entry. It can then only continue from a snapshot. */
    private void stopAndLeaveBehind(int number) {
        Map<Cluster, Long> lastIndexes = new HashMap<>();
        clusters.keySet()
                .forEach(
                        cluster -> lastIndexes.put(cluster, cluster.node(number).stop()));
        clusters.forEach((cluster, load) -> {
            List<Node> others = new ArrayList<>(cluster.nodes());
            others.remove(cluster.node(number));
            load.awaitWrites(others);
            if (!cluster.application().isStored()) { // A database keeps the log for a member that is down.
                others.forEach(other -> other.cutLogAfter(lastIndexes.get(cluster)));
            }
        });
    }

    /** Lets a node lead until all nodes have answered. Its build then compares the states through the next node. */
    private void serveUnder(int number) {
        clusters.forEach((cluster, load) -> {
            Node leader = cluster.node(number);
            cluster.awaitService();
            // A busy machine can cause an election at any time. Then the step begins again.
            leader.await("leads").until(() -> {
                leader.ask("lead");
                if (!leader.leads()) {
                    return false;
                }
                load.awaitWrites(cluster.nodes());
                load.awaitFailures();
                return leader.leads();
            });
            cluster.assertStatesAreEqual(leader.host(), number % 3 + 1);
        });
    }

    private static void assertEachWriteIsAppliedOnce(Cluster cluster, Load load) {
        load.close();
        load.assertNoAnswerIsStale();
        List<Line> acknowledged = load.acknowledged();
        List<Line> lines = cluster.node(1).lines();
        Set<Line> applied = new HashSet<>(lines);
        assertThat(acknowledged)
                .as("lost writes of %s", cluster.name())
                .filteredOn(line -> !applied.contains(line))
                .isEmpty();
        assertThat(lines).extracting(Line::name).doesNotHaveDuplicates();
        List<Long> ticks = Line.ticks(lines, "timer");
        assertThat(ticks)
                .hasSizeGreaterThan(1)
                .isEqualTo(LongStream.rangeClosed(1, ticks.size()).boxed().toList());
        for (Node node : cluster.nodes()) {
            assertThat(node.lines()).as("the ledger of %s", node).startsWith(lines.toArray(Line[]::new));
            if (cluster.application().failsAlone()) {
                assertThat(node.ask("notes"))
                        .as("the effects of failed commands")
                        .doesNotContain(".always");
            }
        }
    }
}
