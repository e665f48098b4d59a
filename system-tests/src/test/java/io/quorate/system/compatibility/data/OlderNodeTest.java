package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Codec;
import io.quorate.api.StartException;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.system.Certificates;
import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.OnlyRelease;
import io.quorate.system.compatibility.data.program.Ledger;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Connects a remote client to nodes of releases that lack what it needs. */
@Tag(Baseline.TAG)
@Tag("search")
class OlderNodeTest {
    private static final String SETTINGS = """
            quorate {
              cluster = old, protocol = raft, node = n1, members.n1 = "%s"
              storage-file.directory = "%s"
              transport-tcp.tls.directory = "%s"
            }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @OnlyRelease("0.1.0")
    void aNodeOfTheFirstReleaseRefusesAClientWhichThenAdvisesAnUpgrade() throws IOException {
        Build release = Build.of(Baseline.named("0.1.0"));
        try (HostProcess process = new HostProcess(release, directory.resolve("nodes.log"))) {
            process.assertRuns(release);

            Node plain = start(process, "plain", "");
            assertRefuses(plain, Clients.to(plain.address()));

            Certificates certificates = new Certificates(directory, "old");
            Node encrypted =
                    start(process, "tls", certificates.issue(Role.NODE, "n1").toString());
            assertRefuses(encrypted, Clients.to(encrypted.address()).tls(certificates.issue(Role.CLIENT, "worker")));
        }
    }

    @Test
    @OnlyRelease("0.6.0")
    void aNodeWithoutPrefixQueriesRefusesThemButServesAKeyWatch() throws IOException {
        try (HostProcess process = new HostProcess(Build.of(Baseline.named("0.6.0")), directory.resolve("nodes.log"))) {
            Node node = start(process, "plain", "", "quorate.clients.allow.anonymous = [coordination]");
            try (var client = Clients.to(node.address())
                            .deadline(HostProcess.TIMEOUT)
                            .connect(Ledger.MACHINE);
                    var cluster = Coordination.of(client)) {
                var map = cluster.map("m", Codec.text());
                map.put("k", "value").join().orThrow();
                assertThat(map.watch("k", 0).join()).isPresent();

                var listing = map.list("", Optional.empty(), 1).join();
                assertThat(listing.isRetryable()).isFalse();
                assertThat(listing).asString().contains("before release 0.7.0");
                assertThatThrownBy(cluster.watchLocks("", Map.of())::join).hasMessageContaining("before release 0.7.0");
            }
        }
    }

    private Node start(HostProcess process, String name, String certificate, String... more) throws IOException {
        String address = FreePorts.address();
        String settings = String.format(Locale.ROOT, SETTINGS, address, directory.resolve(name), certificate)
                + String.join("\n", more);
        Node node = new Node("n1", address, directory.resolve(name + ".conf"), settings, Application.LEDGER);
        node.start(process);
        node.await("serves", Node.Status::serves);
        return node;
    }

    private static void assertRefuses(Node node, Clients client) {
        assertThatThrownBy(() -> client.deadline(HostProcess.TIMEOUT)
                        .connect(Coordination.MACHINE)
                        .close())
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.subject()).isEqualTo(StartException.Subject.REFUSED))
                .hasMessage(
                        node.address()
                                + " refuses this client: it runs a release of Quorate that serves no clients; upgrade all nodes");
        assertThat(node.ask("append", "afterwards")).startsWith("afterwards,");
    }
}
