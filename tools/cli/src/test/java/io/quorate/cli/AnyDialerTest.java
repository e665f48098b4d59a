package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AnyDialerTest {
    private static Dialer failing(IOException failure) {
        return (address, timeout) -> {
            throw failure;
        };
    }

    @Test
    void theDialerThatReachesTheNodeDecidesWhateverItsPlace() {
        IOException answer = new Dialer.RefusedException("the node answers");
        Dialer other = failing(new ConnectException());
        assertThatThrownBy(
                        () -> new AnyDialer(List.of(other, failing(answer), other)).dial("n1:1", Duration.ofSeconds(1)))
                .isSameAs(answer);
    }

    @Test
    void aLaterDialerDoesNotHideASilentNode() {
        IOException silence = new SocketTimeoutException();
        Dialer any = new AnyDialer(List.of(failing(silence), failing(new ConnectException())));
        assertThatThrownBy(() -> any.dial("n1:1", Duration.ofSeconds(1))).isSameAs(silence);
    }

    @Test
    void aCertificateThatNoDialerCanUseIsRefused() {
        assertThatThrownBy(() -> new AnyDialer(List.of(failing(new ConnectException()))).certified(Path.of("anna")))
                .hasMessageContaining("does not support certificates");
    }
}
