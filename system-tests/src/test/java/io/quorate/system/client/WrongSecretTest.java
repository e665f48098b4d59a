package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.StartException;
import io.quorate.client.Clients;
import io.quorate.spi.tls.Secret;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.grpc.GrpcDialer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with other credentials than its cluster says so in its health, and recovers when it gets the right ones. */
@Tag("slow")
final class WrongSecretTest {
    @TempDir
    private Path directory;

    private String settings(String transport, String secret) throws IOException {
        Secret.create(directory.resolve(secret));
        return "clients.allow.anonymous = [bank], transport = " + transport + ", transport-" + transport
                + ".tls.directory = "
                + ConfigUtil.quoteString(directory.resolve(secret).toString());
    }

    private static void awaitHealth(Replica<?> replica, String... parts) {
        await().atMost(Members.TIMEOUT)
                .untilAsserted(() -> assertThat(replica.health().detail()).contains(parts));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "grpc"})
    void aMemberAndItsPeersNameTheCauseUntilTheSecretIsCopied(String transport) throws IOException {
        try (Members<Bank> members =
                new Members<>(directory.resolve("data"), 3, Bank.MACHINE, settings(transport, "right"))) {
            members.replica("n1").close();
            members.start("n1", settings(transport, "wrong"));
            String own = Secret.in(directory.resolve("wrong")).orElseThrow().toString();
            awaitHealth(
                    members.replica("n1"),
                    "n1 cannot connect to n2 at " + members.address("n2"),
                    "uses another secret",
                    own);
            awaitHealth(members.replica("n2"), "n2 cannot connect to n1", "uses another secret");
            assertThat(members.replica("n2")
                            .propose(new Bank.Deposit("anna", 1))
                            .join()
                            .orThrow())
                    .isEqualTo(1);

            Clients clients = Clients.to(members.address("n2")).tls(directory.resolve("wrong"));
            assertThatThrownBy(() -> (transport.equals("grpc") ? clients.dialer(new GrpcDialer()) : clients)
                            .connect(Bank.MACHINE))
                    .isInstanceOf(StartException.class)
                    .hasMessageContainingAll("uses another secret", own);

            Files.copy(
                    directory.resolve("right/secret"),
                    directory.resolve("wrong/secret"),
                    StandardCopyOption.REPLACE_EXISTING);
            await().atMost(Members.TIMEOUT).untilAsserted(() -> {
                assertThat(members.replica("n1").status().canServe()).isTrue();
                assertThat(members.replica("n1").health().detail()
                                + members.replica("n2").health().detail())
                        .doesNotContain("secret");
            });
        }
    }

    private static String plaintext(String transport) {
        return transport.equals("tcp") ? Members.PLAINTEXT : "transport = grpc, transport-grpc.tls.plain = accepted";
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "grpc"})
    void aMemberAmongPlaintextNodesNamesTheFirstStepOfTheUpgrade(String transport) throws IOException {
        try (Members<Bank> members = new Members<>(directory.resolve("data"), 3, Bank.MACHINE, plaintext(transport))) {
            members.replica("n1").close();
            members.start("n1", settings(transport, "new"));
            awaitHealth(
                    members.replica("n1"), "it runs without TLS", "transport-" + transport + ".tls.plain = accepted");
        }
    }

    /** Its members list allows it to form a cluster alone, if it finds none at the address of join. */
    @ParameterizedTest
    @CsvSource({"tcp, uses another secret", "grpc, uses another secret", "tcp, without TLS", "grpc, without TLS"})
    void aNewNodeFormsNoSecondClusterBesideOneThatItCannotJoin(String transport, String cause) throws IOException {
        String theirs = cause.contains("secret") ? settings(transport, "right") : plaintext(transport);
        try (Members<Bank> members = new Members<>(directory.resolve("data"), 1, Bank.MACHINE, theirs)) {
            String text = "cluster = bank, protocol = raft, node = n9, members.n9 = \"" + FreePorts.address()
                    + "\", join = [\""
                    + members.address("n1") + "\"], storage-file.directory = "
                    + ConfigUtil.quoteString(directory.resolve("n9").toString())
                    + ", " + settings(transport, "wrong");
            try (Replica<Bank> newcomer =
                    Quorate.start(ConfigFactory.parseString(text).atKey("quorate"), Bank.MACHINE)) {
                awaitHealth(newcomer, "is refused at " + members.address("n1") + " of join", cause);
                assertThat(newcomer.status().configuration()).isEmpty();
            }
        }
    }
}
