package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.api.Replica;
import io.quorate.api.StartException;
import io.quorate.api.StartException.Subject;
import io.quorate.client.Clients;
import io.quorate.client.internal.ClientDialer;
import io.quorate.internal.admin.AdminClient;
import io.quorate.internal.messages.RemoteCodec;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.spi.tls.Credentials;
import io.quorate.spi.tls.PemFiles;
import io.quorate.system.client.Bank.Balance;
import io.quorate.system.client.Bank.Deposit;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.tcp.TcpDialer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Connects clients to a node with real TLS. */
@Tag("slow")
@Timeout(60)
class ClientCertificatesTest {
    private static final Instant BEGIN = Instant.now().minusSeconds(3_600);
    private static final CertificateAuthority AUTHORITY = CertificateAuthority.create(BEGIN);
    private static final int NODE_FORMAT = 1;

    @TempDir
    private static Path directory;

    private static Members<Bank> members;

    @BeforeAll
    static void start() throws IOException {
        issue("n1", AUTHORITY, new CertifiedName("bank", Role.NODE, "n1"));
        members = new Members<>(
                directory.resolve("data"),
                1,
                Bank.MACHINE,
                "clients.allow { worker = [Deposit], audit = [Balance], n2 = [bank], anonymous = [bank] }\n"
                        + "transport-tcp.tls.directory = "
                        + ConfigUtil.quoteString(directory.resolve("n1").toString()));
    }

    @AfterAll
    static void stop() {
        members.close();
    }

    private static Path issue(String place, CertificateAuthority authority, CertifiedName name) throws IOException {
        authority.issue(name, BEGIN, Instant.now().plusSeconds(3_600)).write(directory.resolve(place));
        return directory.resolve(place);
    }

    private static Path certificate(Role role, String name) throws IOException {
        return issue(role + "-" + name, AUTHORITY, new CertifiedName("bank", role, name));
    }

    private static Clients clients() {
        return Clients.to(members.address("n1")).deadline(Members.TIMEOUT);
    }

    private static void assertRefused(Clients clients, Subject subject, String... words) {
        assertThatThrownBy(() -> clients.connect(Bank.MACHINE))
                .isInstanceOfSatisfying(
                        StartException.class,
                        e -> assertThat(e.subject()).as("%s", e).isEqualTo(subject))
                .hasMessageContainingAll(words);
    }

    @Test
    void aClientHasTheRightsOfItsNameAndRenewsItAtTheNextConnection() throws IOException {
        Path place = issue("renewed", AUTHORITY, new CertifiedName("bank", Role.CLIENT, "worker"));
        try (var client = clients().tls(place).connect(Bank.MACHINE)) {
            issue("renewed", AUTHORITY, new CertifiedName("bank", Role.CLIENT, "audit"));
            assertThat(client.propose(new Deposit("a", 7)).join().orThrow()).isEqualTo(7);
            assertThat(client.query(new Balance("a")).join().toString()).contains("the client worker lacks the right");

            members.replica("n1").close();
            members.start("n1");
            assertThat(client.query(new Balance("a")).join().orThrow()).isEqualTo(7);
            assertThat(client.propose(new Deposit("a", 1)).join().toString())
                    .contains("the client audit lacks the right");
        }
    }

    @Test
    void anUnlistedNameDoesNotCountAsAnonymous() throws IOException {
        assertRefused(
                clients().tls(certificate(Role.CLIENT, "guest")),
                Subject.REFUSED,
                "quorate.clients.allow.guest on all nodes, and restart them one by one");
    }

    @Test
    void aPlainClientIsRefused() {
        Clients plain = clients().dialer(new ClientDialer(CredentialSource.none()));
        assertRefused(plain, Subject.REFUSED, "only connections with TLS", "give the client a certificate");
        assertRefused(clients(), Subject.REFUSED, "uses another secret or CA", "Give it its certificate");
    }

    @Test
    void aListedNameIsRefusedWithAnotherRoleOrCluster() throws IOException {
        for (CertifiedName name : List.of(
                new CertifiedName("bank", Role.ADMIN, "worker"),
                new CertifiedName("bank", Role.NODE, "worker"),
                new CertifiedName("shop", Role.CLIENT, "worker"))) {
            assertRefused(
                    clients().tls(issue("wrong", AUTHORITY, name)),
                    Subject.REFUSED,
                    "quorate://bank/client/NAME, not for " + name);
        }
    }

    @Test
    void anotherAuthorityIsRefusedByBothEnds() throws IOException {
        Path place =
                issue("foreign", CertificateAuthority.create(BEGIN), new CertifiedName("bank", Role.CLIENT, "worker"));
        assertRefused(clients().tls(place), Subject.REFUSED, "from its current CA or secret");

        PemFiles own = PemFiles.read(place);
        String both = own.authorities() + PemFiles.read(directory.resolve("n1")).authorities();
        new PemFiles(both, own.certificate(), own.key()).write(place);
        assertRefused(clients().tls(place), Subject.REFUSED, "the other end refuses the certificate");
    }

    @Test
    void anExpiredCertificateIsRefusedByBothEnds() throws IOException {
        Path place = directory.resolve("expiring");
        Instant end = Instant.now().plusSeconds(3);
        AUTHORITY
                .issue(new CertifiedName("bank", Role.CLIENT, "worker"), BEGIN, end)
                .write(place);
        Dialer loadedInTime = new ClientDialer().certified(place);
        Awaitility.await().until(() -> Instant.now().isAfter(end));

        assertRefused(clients().tls(place), Subject.TRANSPORT, "the certificate has expired");
        assertRefused(clients().dialer(loadedInTime), Subject.REFUSED, "the other end refuses the certificate");
    }

    @Test
    void aClientCannotAdminister() throws IOException {
        Path client = certificate(Role.CLIENT, "worker");
        assertThatThrownBy(
                        new AdminClient(new TcpDialer().certified(client), members.address("n1"), Members.TIMEOUT)
                                ::status)
                .hasMessageContaining("only administrators may administer it");

        assertThat(answerToStatus(new TcpDialer().certified(certificate(Role.ADMIN, "anna"))))
                .isLessThan(RemoteCodec.MESSAGES);
        assertThat(answerToStatus(new ClientDialer().certified(client))).isEqualTo(RemoteCodec.DISMISSAL);
    }

    /** Sends the frame with which an administrator asks for the status, and returns the kind of the answer. */
    private static byte answerToStatus(Dialer dialer) throws IOException {
        try (var conversation = dialer.dial(members.address("n1"), Members.TIMEOUT)) {
            conversation.say(ByteBuffer.wrap(new byte[] {1}));
            Optional<ByteBuffer> answer = Optional.empty();
            while (answer.isEmpty()) {
                answer = conversation.hear(Members.TIMEOUT);
            }
            return answer.get().get();
        }
    }

    @Test
    void aClientCannotActAsANode() throws IOException {
        Path client = certificate(Role.CLIENT, "n2");
        String tls = "transport-tcp.tls.directory = " + ConfigUtil.quoteString(client.toString());
        assertThatThrownBy(() -> startN2(members.address("n1"), tls).close())
                .hasMessageContainingAll("quorate://bank/client/n2", "quorate://bank/node/n2");

        byte[] greeting = greetingOfN2();
        HostPort node = HostPort.parse(members.address("n1"));
        try (Socket socket = Credentials.read(client).over(new Socket(node.host(), node.port()))) {
            socket.getOutputStream().write(greeting);
            assertThat(new String(handshake(socket), StandardCharsets.ISO_8859_1))
                    .contains("the certificate is for quorate://bank/client/n2, not for quorate://bank/node/n2");
        }
    }

    private static Replica<Bank> startN2(String n1, String more) {
        String text = "quorate { cluster = bank, protocol = raft, node = n2, members { n1 = \"" + n1 + "\", n2 = \""
                + FreePorts.address() + "\" }, storage-file.directory = "
                + ConfigUtil.quoteString(
                        directory.resolve("n2-" + more.length()).toString()) + "\n" + more + "}";
        return Members.builder(more).start(ConfigFactory.parseString(text), Bank.MACHINE);
    }

    /** Records the handshake of a real node. */
    private static byte[] greetingOfN2() throws IOException {
        try (ServerSocket n1 = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"));
                Replica<Bank> n2 = startN2("127.0.0.1:" + n1.getLocalPort(), Members.PLAINTEXT)) {
            while (true) {
                try (Socket socket = n1.accept()) {
                    byte[] bytes = handshake(socket);
                    if (ByteBuffer.wrap(bytes).getInt(4) == NODE_FORMAT) {
                        return bytes;
                    }
                }
            }
        }
    }

    /** Reads magic, format, length, checksum and body. */
    private static byte[] handshake(Socket socket) throws IOException {
        byte[] head = socket.getInputStream().readNBytes(16);
        byte[] body = socket.getInputStream().readNBytes(ByteBuffer.wrap(head).getInt(8));
        return ByteBuffer.allocate(head.length + body.length)
                .put(head)
                .put(body)
                .array();
    }
}
