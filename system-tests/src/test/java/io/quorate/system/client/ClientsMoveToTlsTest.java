package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigUtil;
import io.quorate.api.Client;
import io.quorate.api.StartException;
import io.quorate.client.Clients;
import io.quorate.client.internal.ClientDialer;
import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.system.client.Bank.Deposit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Switch a running cluster to TLS" in {@code docs/tls.md}, with a client that works after every restart. */
@Tag("slow")
class ClientsMoveToTlsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String ANONYMOUS = "clients.allow.anonymous = [bank]\n";

    private final Instant begin = Instant.now().minusSeconds(3_600);
    private final CertificateAuthority authority = CertificateAuthority.create(begin);

    @TempDir
    Path directory;

    private long balance;

    @Test
    void everyDepositCountsOnceAndPlainClientsAreRefusedInTheEnd() throws IOException {
        for (String node : NODES) {
            issue(Role.NODE, node);
        }
        issue(Role.CLIENT, "worker");
        String tls = "clients.allow.worker = [bank]\ntransport-tcp.tls.directory = "
                + ConfigUtil.quoteString(directory.resolve("NODE").toString()) + "\n";

        try (Members<Bank> members =
                new Members<>(directory.resolve("data"), NODES.size(), Bank.MACHINE, Members.PLAINTEXT + ANONYMOUS)) {
            Clients plain = Clients.to(NODES.stream().map(members::address).toArray(String[]::new))
                    .dialer(new ClientDialer(CredentialSource.none()))
                    .deadline(Members.TIMEOUT);
            try (Client<Bank> client = plain.connect(Bank.MACHINE)) {
                restartEach(members, tls + ANONYMOUS + "transport-tcp.tls.plain = accepted", client);
            }
            try (Client<Bank> client = plain.tls(directory.resolve("worker")).connect(Bank.MACHINE)) {
                deposit(client);
                restartEach(members, tls, client);
            }
            assertThatThrownBy(() -> plain.connect(Bank.MACHINE))
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining("give the client a certificate or the secret");
        }
    }

    private void issue(Role role, String name) throws IOException {
        authority
                .issue(new CertifiedName("bank", role, name), begin, begin.plusSeconds(7_200))
                .write(directory.resolve(name));
    }

    private void restartEach(Members<Bank> members, String settings, Client<Bank> client) {
        for (String node : NODES) {
            members.restart(node, settings);
            deposit(client);
        }
    }

    private void deposit(Client<Bank> client) {
        balance++;
        assertThat(client.propose(new Deposit("a", 1)).join().orThrow()).isEqualTo(balance);
    }
}
