package etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {
    private static Settings at(String host) {
        return Settings.of(ConfigFactory.parseString("quorate { cluster = etcd, node = n1 }\n"
                + "etcd { port = 2379, quota = 1MiB, recoveries = 0, host = \"" + host + "\" }"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "192.0.2.1"})
    void aHostBeyondLoopbackIsRefused(String host) {
        assertThatThrownBy(() -> at(host)).hasMessageContainingAll("etcd.host", "must be a loopback address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.0.0.2", "::1", "localhost"})
    void everyLoopbackHostIsAccepted(String host) {
        assertThat(at(host).address().getPort()).isEqualTo(2379);
    }
}
