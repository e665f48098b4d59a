package io.quorate.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.spi.tls.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrpcDialerTest {
    @Test
    void aClientHasItsCredentialsBeforeItsFirstDial(@TempDir Path home) throws IOException {
        Secret.create(home.resolve(".quorate"));
        CredentialSource source = new CredentialSource(Optional.empty(), "", home);

        var unused = new GrpcDialer(source).forClients();
        Files.delete(home.resolve(".quorate/secret"));

        assertThat(source.ofVisitor(Role.CLIENT, true)).isPresent();
    }
}
