package io.quorate.transport.tcp;

import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same contract over encrypted connections, while a thread of the caller does the work, as for replicas. */
@Tag("slow")
class TlsTransportContractTest extends TcpTransportContractTest {
    @TempDir
    private static Path directory;

    private final TlsCase certificates = new TlsCase(directory);

    @Override
    protected boolean polls() {
        return true;
    }

    @Override
    Transport transport(TcpSettings settings) {
        return certificates.transport(settings, SocketTypes.best());
    }

    @Override
    protected Optional<Dialer> dialer() throws IOException {
        return Optional.of(new TcpDialer().certified(certificates.administrator("anna")));
    }
}
