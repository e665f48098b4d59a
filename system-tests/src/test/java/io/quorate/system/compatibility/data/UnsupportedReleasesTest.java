package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Recovery;
import io.quorate.spi.Release;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.storage.file.FileSettings;
import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Starts the present build beside real nodes of 0.4.0 and 0.8.0, and follows its advice. */
@Tag(Baseline.TAG)
@Tag("search")
class UnsupportedReleasesTest {
    private static final Baseline FOURTH = Baseline.of("221d31fc");
    private static final Baseline EIGHTH = Baseline.of("b3ea3ced");
    private static final Baseline NINTH = Baseline.ninth();
    private static final String REFUSAL = "n1 (Quorate " + Release.PRESENT.version() + ") cannot share a cluster with ";
    private static final String BOTH = REFUSAL + "n2 (Quorate 0.4.0), n3 (Quorate 0.4.0): upgrade [n2, n3] to 0.9.0";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<HostProcess> processes = new ArrayList<>();
    private Cluster cluster;
    private HostProcess old;
    private HostProcess present;
    private Node n1;

    private HostProcess process(Build build, String log) throws IOException {
        HostProcess process = new HostProcess(build, directory.resolve(log));
        processes.add(process);
        return process;
    }

    @AfterEach
    void endProcesses() {
        processes.forEach(HostProcess::close);
    }

    /** Forms a cluster with a release, writes to it, and moves n1 to the present build. */
    private void upgradeFirstNodeOf(Baseline release) throws IOException {
        form(release);
        move(n1, present);
    }

    private void form(Baseline release) throws IOException {
        // The program does not compile against 0.4.0, which lacks gRPC, but the parts that run here link with it.
        Build build = new Build(release.name(), Build.of(NINTH).program(), release.classPath(), Setup.PLAINTEXT);
        old = process(build, "old.log");
        present = process(build.upgraded(), "present.log");
        cluster = Cluster.create(directory, "orders", "raft", Application.EVERYDAY, "");
        n1 = cluster.node(1);
        cluster.start(old);
        cluster.awaitService();
        n1.ask("append", "before");
    }

    private static void move(Node node, HostProcess to) {
        node.stop();
        node.start(to);
    }

    /** Returns what the directory of n1 holds, except for the count of its starts, which every start writes. */
    private List<Object> content() throws IOException {
        try (LogStorage storage = new FileLogStorage(new FileSettings(n1.directory(), 1 << 20, 0, false))) {
            Recovery recovery = storage.recover();
            List<Object> content =
                    new ArrayList<>(List.of(recovery.base(), storage.snapshots().list()));
            content.add(storage.read(recovery.log().first(), recovery.log().last(), Integer.MAX_VALUE)
                    .bytes());
            content.add(ByteBuffer.wrap(storage.readTypes().orElseThrow()));
            recovery.cells()
                    .forEach((cell, bytes) -> content.add(cell == Cell.IDENTITY ? cell : ByteBuffer.wrap(bytes)));
            return content;
        }
    }

    private void awaitRefusal() {
        n1.await("names the old nodes", status -> status.health().contains(BOTH));
    }

    private void assertWhole() {
        cluster.awaitService();
        for (Node node : cluster.nodes()) {
            assertThat(node.ask("lines")).contains("before");
            node.await("has no note on releases", status -> !status.health().contains("Quorate"));
        }
    }

    @Test
    void aRefusedNodeNamesBothReleasesAndCanReturnToTheOldOne() throws IOException {
        form(FOURTH);
        n1.ask("snapshot");
        n1.ask("append", "after the snapshot");
        n1.stop();
        List<Object> before = content();
        n1.start(present);
        awaitRefusal();
        assertThat(n1.status().health()).contains("if this directory is the newest");
        assertThat(n1.adminStatus(present)).contains(BOTH);
        assertThat(Files.readString(directory.resolve("present.log"))).contains(BOTH);
        n1.stop();
        assertThat(content()).isEqualTo(before);
        n1.start(old);
        assertWhole();
        cluster.assertStatesAreEqual(old, 1);
    }

    @Test
    void theClusterServesAtEachStepThroughTheNinthRelease() throws IOException {
        upgradeFirstNodeOf(FOURTH);
        awaitRefusal();
        HostProcess between = process(Build.of(NINTH), "between.log");
        for (HostProcess next : List.of(between, present)) {
            for (Node node : cluster.nodes()) {
                move(node, next);
                assertWhole();
            }
        }
        cluster.assertStatesAreEqual(present, 1);
    }

    @Test
    void allNodesCanStopAndStartWithThisRelease() throws IOException {
        upgradeFirstNodeOf(FOURTH);
        awaitRefusal();
        cluster.stop();
        n1.start(present);
        cluster.node(2).start(present);
        cluster.node(3).start(old);
        n1.await(
                "serves beside an old node",
                status -> status.serves() && status.health().contains(REFUSAL + "n3 ("));
        move(cluster.node(3), present);
        assertWhole();
        cluster.assertStatesAreEqual(present, 1);
    }

    @Test
    void aMemberOfTheEighthReleaseWorksAndGetsANote() throws IOException {
        upgradeFirstNodeOf(EIGHTH);
        assertWhole();
        n1.await("asks for both upgrades")
                .untilAsserted(() -> assertThat(n1.adminStatus(present))
                        .contains("n2 runs Quorate 0.8.0", "upgrade n2", "n3 runs Quorate 0.8.0", "upgrade n3"));
        move(cluster.node(2), present);
        assertWhole();
        n1.await("asks only for the last upgrade")
                .untilAsserted(() -> assertThat(n1.adminStatus(present))
                        .contains("upgrade n3")
                        .doesNotContain("upgrade n2"));
        cluster.assertStatesAreEqual(present, 1);
    }
}
