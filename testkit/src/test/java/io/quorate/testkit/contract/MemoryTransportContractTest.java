package io.quorate.testkit.contract;

import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** A transport without a flaw passes. */
@Tag("slow")
final class MemoryTransportContractTest extends TransportContract {
    private final MemoryNetwork network = new MemoryNetwork();

    @Override
    protected Transport transport() {
        return new MemoryTransport(network, Optional.empty());
    }

    @Override
    protected int maxFrameBytes() {
        return MemoryTransport.MAX_FRAME_BYTES;
    }

    @Override
    protected long maxWaitingBytes() {
        return 2 * MemoryTransport.MAX_WAITING_BYTES;
    }

    @Override
    protected Optional<Dialer> dialer() {
        return Optional.empty();
    }
}
