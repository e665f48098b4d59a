package io.quorate.transport.tcp;

import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** Runs the same contract with the loop for old versions of Netty. */
@Tag("slow")
final class UnpolledTransportContractTest extends TcpTransportContractTest {
    @Override
    Transport transport(TcpSettings settings) {
        return new TcpTransport(settings, SocketTypes.UNPOLLED_NIO);
    }

    /** The superclass tests visitors. */
    @Override
    protected Optional<Dialer> dialer() {
        return Optional.empty();
    }
}
