package io.quorate.transport.tcp;

import java.io.IOException;
import io.quorate.spi.plugin.Dialer;
import java.util.Optional;
import io.quorate.spi.Transport;

/** Runs the same contract with the sockets of the JDK, which are used on systems without epoll. */
final class NioTransportContractTest extends TcpTransportContractTest {
    @Override
    Transport transport(TcpSettings settings) {
        return new TcpTransport(settings, SocketTypes.nio());
    }

    /** The superclass tests visitors. */
    @Override
    protected Optional<Dialer> dialer() {
        return Optional.empty();
    }
}
