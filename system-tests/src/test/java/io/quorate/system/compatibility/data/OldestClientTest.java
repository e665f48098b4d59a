package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.Release;
import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node refuses the real client of release 0.5.0, and serves that of 0.6.0. */
@Tag(Baseline.TAG)
@Tag("search")
class OldestClientTest {
    private static final Baseline LAST_REFUSED = Baseline.of("924d4a83");
    private static final Baseline FIRST_SERVED = Baseline.of("7dca1bca");
    private static final String REASON =
            "the client runs release 0.4.0 or 0.5.0 of Quorate, which is too old for n1 with release "
                    + Release.PRESENT.version() + ": upgrade the client";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Cluster start(HostProcess process, String transport) throws IOException {
        Cluster cluster = Cluster.create(directory, "c", "raft", Application.EVERYDAY, "");
        cluster.useTransport(transport);
        cluster.start(process);
        cluster.awaitService();
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "grpc"})
    void aClientThatIsTooOldFailsToConnectAndTheNodeReportsItOnce(String transport) throws IOException {
        Build release = Build.of(LAST_REFUSED);
        Path log = directory.resolve("nodes.log");
        try (HostProcess old = new HostProcess(release, directory.resolve("client.log"));
                HostProcess present = new HostProcess(release.upgraded(), log)) {
            old.assertRuns(release);
            Cluster cluster = start(present, transport);
            Node node = cluster.node(1);

            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(() -> RemoteClient.connect(cluster, 1, old, transport))
                        .hasMessageContainingAll("StartException", node.address() + " refuses this client: " + REASON);
            }

            node.await("reports the client", now -> now.serves() && now.health().contains(REASON));
            List<String> status = List.of(
                    "quorate",
                    "admin",
                    "--connect",
                    node.address(),
                    "--config",
                    node.file().toString(),
                    "status");
            assertThat(present.ask(status)).contains("serving: refuses a client at ", REASON);
            node.await("logs the refusal").until(() -> Files.readString(log).contains(REASON));
            assertThat(Files.readString(log)).containsOnlyOnce(REASON);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "grpc"})
    void theOldestSupportedClientIsServedBeforeAndAfterItReconnects(String transport) throws IOException {
        Build release = Build.of(FIRST_SERVED);
        Path log = directory.resolve("nodes.log");
        try (HostProcess old = new HostProcess(release, directory.resolve("client.log"));
                HostProcess present = new HostProcess(release.upgraded(), log)) {
            old.assertRuns(release);
            Cluster cluster = start(present, transport);
            Caller client = RemoteClient.connect(cluster, 1, old, transport);

            for (Node node : cluster.nodes()) {
                assertThat(client.ask("append", node.name())).startsWith(node.name() + ",");
                node.restart();
                cluster.awaitService();
            }

            assertThat(client.ask("append", "last")).startsWith("last,");
            assertThat(Files.readString(log)).doesNotContain("too old");
        }
    }
}
