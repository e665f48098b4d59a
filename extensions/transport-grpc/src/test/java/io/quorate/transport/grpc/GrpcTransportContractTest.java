package io.quorate.transport.grpc;

import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.stream.StreamTransport;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.testkit.contract.TransportContract;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("search")
@Isolated("the contract counts threads and open files")
class GrpcTransportContractTest extends TransportContract {
    @Override
    protected Transport transport() {
        return new StreamTransport(new GrpcStreams(Optional.empty(), Optional.empty(), Optional.empty()));
    }

    @Override
    protected Optional<Dialer> dialer() {
        return Optional.of(new GrpcDialer(CredentialSource.none()));
    }
}
