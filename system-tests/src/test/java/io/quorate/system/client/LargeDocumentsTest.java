package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigUtil;
import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.client.Clients;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.system.Certificates;
import io.quorate.system.client.Bank.Balance;
import io.quorate.system.client.Bank.Deposit;
import io.quorate.system.client.Bank.Reached;
import io.quorate.system.client.Bank.Statement;
import io.quorate.transport.grpc.GrpcDialer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends the largest requests, and fetches many large answers, over real sockets. */
@Tag("slow")
class LargeDocumentsTest {
    private static final String DOCUMENT = "x".repeat((4 << 20) - 100);

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "{0}, certificates: {1}")
    @CsvSource({"tcp, false", "tcp, true", "grpc, false", "grpc, true"})
    void everyKindOfRequestCarriesFourMebibytes(String transport, boolean hasCertificates) throws IOException {
        Certificates certificates = new Certificates(directory, "bank");
        String settings = "limits.command-bytes = 8MiB, transport = " + transport + "\n"
                + (hasCertificates
                        ? "clients.allow.till = [bank], transport-" + transport + ".tls.directory = "
                                + ConfigUtil.quoteString(
                                        certificates.issue(Role.NODE, "n1").toString())
                        : "clients.allow.anonymous = [bank]");
        try (Members<Bank> members = new Members<>(directory, 1, Bank.MACHINE, settings)) {
            Clients plain = Clients.to(members.address("n1")).deadline(Members.TIMEOUT);
            Clients dialling = transport.equals("grpc") ? plain.dialer(new GrpcDialer()) : plain;
            Clients clients = hasCertificates ? dialling.tls(certificates.issue(Role.CLIENT, "till")) : dialling;
            try (Client<Bank> client = clients.connect(Bank.MACHINE)) {
                use(client);
            }
        }
    }

    private static void use(Client<Bank> client) {
        CompletableFuture<Long> watch = client.watch(new Reached(DOCUMENT, 2));
        assertThat(client.propose(new Deposit(DOCUMENT, 1)).join().orThrow()).isEqualTo(1);
        assertThat(client.session().join().propose(new Deposit(DOCUMENT, 1)).join())
                .hasFieldOrPropertyWithValue("result", 2L);
        assertThat(watch.join()).isEqualTo(2);
        assertThat(client.query(new Balance(DOCUMENT)).join().orThrow()).isEqualTo(2);
        assertThat(client.propose(new Deposit(DOCUMENT + "x".repeat(200), 1)).join())
                .isInstanceOfSatisfying(
                        Outcome.Dropped.class,
                        dropped -> assertThat(dropped.reason()).contains("at most 4194304 bytes"));

        List<CompletableFuture<Integer>> lengths = Stream.generate(() -> client.query(new Statement(1 << 20))
                        .thenApply(outcome -> outcome.orThrow().length()))
                .limit(20)
                .toList();
        assertThat(lengths).extracting(CompletableFuture::join).containsOnly(1 << 20);
    }
}
