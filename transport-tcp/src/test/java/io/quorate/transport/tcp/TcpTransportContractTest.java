package io.quorate.transport.tcp;

import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.testkit.contract.TransportContract;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

class TcpTransportContractTest extends TransportContract {
    @Override
    protected final Transport transport() {
        return transport(TcpSettings.defaults().withoutTls());
    }

    @Override
    protected final Transport impatientTransport() {
        TcpCase.Settings settings = new TcpCase.Settings();
        settings.handshake = Duration.ofMillis(300);
        return transport(settings.build());
    }

    Transport transport(TcpSettings settings) {
        return new TcpTransport(settings);
    }

    @Override
    protected Optional<Dialer> dialer() throws IOException {
        return Optional.of(new TcpDialer(CredentialSource.none()));
    }
}
