package io.quorate.transport.tcp;

import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** Runs the same contract with the sockets of the JDK, which are used on systems without epoll. */
@Tag("slow")
final class NioTransportContractTest extends TcpTransportContractTest {
    @Override
    Transport transport(TcpSettings settings) {
        return new TcpTransport(settings, SocketTypes.NIO);
    }

    /** The superclass tests visitors. */
    @Override
    protected Optional<Dialer> dialer() {
        return Optional.empty();
    }
}
