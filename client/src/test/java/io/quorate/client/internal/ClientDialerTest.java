package io.quorate.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.spi.tls.Secret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClientDialerTest {
    @TempDir
    private Path home;

    @Test
    void aClientHasItsCredentialsBeforeItsFirstDial() throws IOException {
        Secret.create(home.resolve(".quorate"));
        CredentialSource source = new CredentialSource(Optional.empty(), "", home);

        var unused = new ClientDialer(source).forClients();
        Files.delete(home.resolve(".quorate/secret"));

        assertThat(source.ofVisitor(Role.CLIENT, true)).isPresent();
        assertThat(source.ofVisitor(Role.CLIENT, false))
                .as("the secret of the home directory, beyond loopback")
                .isEmpty();
    }

    @Test
    void anUnusableSecretFailsOnlyTheDial() throws IOException {
        Dialer dialer = new ClientDialer(new CredentialSource(Optional.empty(), "password", home)).forClients();

        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThatThrownBy(() -> dialer.dial("127.0.0.1:" + node.getLocalPort(), Duration.ofSeconds(1)))
                    .isInstanceOf(Dialer.RefusedException.class)
                    .hasMessageContaining("QUORATE_SECRET is not a secret");
        }
    }
}
