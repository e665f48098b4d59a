package io.quorate.transport.tcp;

import io.quorate.spi.plugin.Dialer;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** Runs the same contract while a thread of the caller does the work. */
@Tag("slow")
final class PolledTransportContractTest extends TcpTransportContractTest {
    @Override
    protected boolean polls() {
        return true;
    }

    /** {@link TlsTransportContractTest} tests visitors of a polled transport. */
    @Override
    protected Optional<Dialer> dialer() {
        return Optional.empty();
    }
}
