package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Problem;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class IdleSectionsTest extends StorageCluster {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "transport = unix, transport-unix.directory = sockets, transport-tcp.tls.directory = certs | transport-tcp",
                "reconfiguration = floor, reconfiguration-policy.require-learners = true | reconfiguration-policy",
                "reconfiguration-floor.voters = 3 | reconfiguration-floor",
                "leader-election-pulse.term = 1s | leader-election-pulse",
                "storage = memory | storage-file",
                "reconfiguration = stop-sign, reconfiguration-policy.lag = 5 |",
                "leader-election-ble.heartbeat-timeout = 1s, protocol-raft.election-timeout = 1s |"
            })
    void onlyASectionThatTheUserSetsInVainGetsAWarning(String settings, String idle) {
        protocol = "omnipaxos";
        Config plain = config(1, storage("file", "log") + settings);
        for (Config config : List.of(plain, plain.withFallback(ConfigFactory.defaultReferenceUnresolved()))) {
            assertThat(Quorate.builder().internal().risks(config))
                    .noneMatch(problem ->
                            problem.key().contains(".tls.") || problem.key().contains("max-application"))
                    .filteredOn(problem -> problem.text().contains("has no effect"))
                    .extracting(Problem::key)
                    .isEqualTo(idle == null ? List.of() : List.of("quorate." + idle));
        }
    }

    /** The node then uses its secret, or does not start. */
    @ParameterizedTest
    @CsvSource({"tcp, grpc", "grpc, tcp"})
    void theTlsSettingsOfTheFormerTransportGetAWarning(String before, String now) {
        String settings =
                storage("file", "log") + "transport = " + now + ", transport-" + before + ".tls.directory = certs";
        assertThat(Quorate.builder().internal().risks(config(1, settings)))
                .filteredOn(problem -> problem.text().contains("has no effect"))
                .extracting(Problem::key)
                .containsExactly("quorate.transport-" + before);
    }

    @ParameterizedTest
    @CsvSource({"tcp, tcp, 1", "grpc, grpc, 1", "grpc, tcp, 0"})
    void acceptedPlaintextGetsOneWarningIfItsTransportRuns(String chosen, String section, int warnings) {
        String settings =
                storage("file", "log") + "transport = " + chosen + ", transport-" + section + ".tls.plain = Accepted";
        assertThat(Quorate.builder().internal().risks(config(1, settings)))
                .filteredOn(problem -> problem.text().contains("connections without TLS are accepted"))
                .hasSize(warnings);
    }

    @Test
    void anotherTransportGetsAWarningAboutTls() {
        String settings = "transport = unix, transport-unix.directory = sockets, transport-tcp.tls.directory = certs";
        assertThat(Quorate.builder()
                        .internal()
                        .risks(config(1, storage("file", "log") + settings))
                        .toString())
                .contains("may serve without TLS");
    }

    @Test
    void aGrpcPortCannotServeBothKinds() {
        String settings =
                storage("file", "log") + "transport = grpc, transport-grpc.tls { plain = accepted, directory = certs }";
        assertThat(Quorate.check(config(1, settings)).toString()).contains("either TLS or plaintext");
    }
}
