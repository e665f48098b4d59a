package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
            assertThat(Quorate.with().risks(config))
                    .noneMatch(problem ->
                            problem.key().contains(".tls.") || problem.key().contains("max-application"))
                    .filteredOn(problem -> problem.text().contains("has no effect"))
                    .extracting(Problem::key)
                    .isEqualTo(idle == null ? List.of() : List.of("quorate." + idle));
        }
    }

    @ParameterizedTest
    @CsvSource({"tcp, grpc", "grpc, tcp"})
    void aChangeOfTheTransportDoesNotDropTls(String before, String now) {
        String plain = storage("file", "log") + "transport = " + now;
        String forgotten = plain + ", transport-" + before + ".tls.directory = certs";
        String needed = "transport-" + now + ".tls.directory";
        assertThat(Quorate.check(config(1, forgotten)).toString()).contains("without TLS", needed);
        assertThatThrownBy(() -> start(1, forgotten)).hasMessageContaining(needed);
        assertThat(Quorate.check(config(1, forgotten + ", " + needed + " = certs")))
                .isEmpty();
        assertThat(Quorate.check(config(1, plain))).isEmpty();
    }

    @Test
    void anotherTransportOnlyGetsAWarningAboutTls() {
        String settings = "transport = unix, transport-unix.directory = sockets, transport-tcp.tls.directory = certs";
        assertThat(Quorate.with()
                        .risks(config(1, storage("file", "log") + settings))
                        .toString())
                .contains("may serve without TLS");
    }
}
