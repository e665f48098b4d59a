package io.quorate.examples.transport;

import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.stream.StreamDialer;
import io.quorate.spi.stream.StreamTransport;
import io.quorate.testkit.contract.TransportContract;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UnixTransportTest extends TransportContract {
    @TempDir
    static Path directory;

    @Override
    protected Transport transport() {
        return new StreamTransport(new UnixStreams(directory));
    }

    @Override
    protected Closeable silentListener(String address) throws IOException {
        return new UnixStreams(directory).listen(address);
    }

    @Override
    protected Optional<Dialer> dialer() {
        return Optional.of(new StreamDialer(new UnixStreams(directory)) {});
    }
}
