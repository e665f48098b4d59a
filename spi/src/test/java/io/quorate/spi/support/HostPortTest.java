package io.quorate.spi.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    @ParameterizedTest
    @CsvSource({"a:7400/0, a, 0", "10.0.0.1:7400/7, 10.0.0.1, 7", "[fd00::1]:7400/9999, fd00::1, 9999"})
    void theAddressOfANodeMayEndWithAGroup(String address, String host, int group) {
        assertThat(HostPort.ofNode(address)).isEqualTo(new HostPort(host, 7400));
        assertThat(HostPort.group(address)).hasValue(group);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:7400", "a/7:7400", "[fd00::1]:7400"})
    void anAddressWithoutANumberKeepsItsMeaning(String address) {
        assertThat(HostPort.ofNode(address)).isEqualTo(HostPort.parse(address));
        assertThat(HostPort.group(address)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:7400/", "a:7400/07", "a:7400/-1", "a:7400/10000", "a:7400/orders", "a:7400/ 7"})
    void aWrongNumberIsExplained(String address) {
        assertThatThrownBy(() -> HostPort.ofNode(address)).hasMessageContainingAll(address, "write 0 to 9999");
    }

    @Test
    void otherAddressesHaveNoGroup() {
        assertThatThrownBy(() -> HostPort.parse("a:7400/7")).hasMessageContaining("is not host:port");
    }
}
