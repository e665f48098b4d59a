package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import io.quorate.spi.Release;
import io.quorate.system.compatibility.Baseline;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Asks the nodes of a mixed cluster for their status, with the commands of both releases. */
@Tag(Baseline.TAG)
class ReleaseNamesTest {
    private static final String PRESENT = Release.PRESENT.version();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void theStatusNamesEachReleaseThroughAnUpgradeAndARollback() throws Exception {
        Baseline baseline = Baseline.newest();
        Build release = Build.of(baseline);
        Path oldLog = directory.resolve("old.log");
        Path presentLog = directory.resolve("present.log");
        Cluster cluster = Cluster.create(directory, "names", "raft");
        Node n1 = cluster.node(1);
        Node n3 = cluster.node(3);
        try (HostProcess old = new HostProcess(release, oldLog);
                HostProcess present = new HostProcess(release.upgraded(), presentLog)) {
            n1.start(present);
            cluster.node(2).start(old);
            n3.start(present);
            cluster.awaitService();
            awaitStatus(n1, line(1, PRESENT), line(2, baseline.name()), line(3, PRESENT));
            assertThat(n1.adminStatus(present, "--json"))
                    .contains("{\"application-version\":3,\"node\":\"n2\",\"release\":\"" + baseline.name() + "\"}");
            assertThat(cluster.node(2).adminStatus(present)).contains("n2: Quorate " + baseline.name());
            assertThat(statusByCommandOf(baseline, n1)).contains("n1 of cluster names");

            n3.stop();
            awaitStatus(n1, "n3: not known");
            n3.start(old);
            cluster.awaitService();
            awaitStatus(n1, line(3, baseline.name()));
            assertThat(n3.ask("append", "afterwards")).startsWith("afterwards,");

            cluster.nodes()
                    .forEach(node -> assertThat(node.adminStatus(present))
                            .contains("of cluster names")
                            .doesNotContain("skipped"));
        }
        assertThat(Files.readString(oldLog)).doesNotContain("frame of format");
        assertThat(Files.readAllLines(presentLog).get(0))
                .contains("n1 starts with Quorate " + PRESENT + " and version");
    }

    private static String line(int node, String release) {
        return "n" + node + ": Quorate " + release + ", application version";
    }

    private static void awaitStatus(Node node, String... lines) {
        node.await("names the releases")
                .pollInterval(50, TimeUnit.MILLISECONDS)
                .untilAsserted(() -> assertThat(node.adminStatus(node.host())).contains(lines));
    }

    private String statusByCommandOf(Baseline release, Node node) throws IOException {
        return Child.command(Build.java(release.classPath(), Main.class.getName()))
                .add("admin", "--connect", node.address(), "status")
                .within(HostProcess.TIMEOUT)
                .run()
                .output();
    }
}
