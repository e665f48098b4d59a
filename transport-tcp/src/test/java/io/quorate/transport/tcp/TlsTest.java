package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Reception;
import io.quorate.spi.plugin.Dialer.Conversation;
import io.quorate.spi.plugin.Dialer.RefusedException;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.spi.tls.Credentials;
import io.quorate.spi.tls.PemFiles;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests who may connect to a node with TLS. */
@Tag("slow")
final class TlsTest extends TcpCase {
    @TempDir
    private Path directory;

    private TlsCase certificates;
    private final Guests guests = new Guests();

    /** Accepts every visitor that the transport admits, and notes the administrator. */
    private static final class Guests implements Reception {
        private final List<Optional<String>> administrators = new CopyOnWriteArrayList<>();

        @Override
        public Optional<String> refusal(Visitor visitor) {
            administrators.add(visitor.administrator());
            return Optional.empty();
        }

        @Override
        public void asked(Visitor visitor, ByteBuffer request) {
            visitor.answer(request);
        }

        @Override
        public void left(Visitor visitor) {}
    }

    @BeforeEach
    void createAuthority() {
        certificates = new TlsCase(directory);
    }

    private TransportNode certified(NodeId id, boolean acceptsPlain) throws IOException {
        Settings settings = new Settings().tls(certificates.node(id.text()), acceptsPlain);
        TransportNode node = node(id, FreePorts.address(), settings.build());
        node.transport().receive(guests);
        return node.start();
    }

    /** Connects with a certificate, and controls every byte inside of TLS. */
    private static RawSocket dial(TransportNode node, Path certificate) throws IOException {
        return RawSocket.dial(node.hello().address(), Credentials.read(certificate));
    }

    private static void assertRefused(RawSocket socket, Hello hello, String reason) throws IOException {
        Handshake.Answer answer = socket.send(RawSocket.greeting(hello, "n1")).answer();
        assertThat(answer).isInstanceOf(Handshake.Refused.class);
        assertThat(((Handshake.Refused) answer).sentence()).contains(reason);
        socket.awaitClosed();
    }

    private static void assertConnected(TransportNode from, TransportNode to, String text) {
        from.dial(to);
        from.awaitConnected(to.id());
        from.send(to.id(), text);
        to.awaitText(text);
    }

    @Test
    void aCertificateAdmitsOnlyTheNodeThatItNames() throws IOException {
        TransportNode node = certified(N1, false);
        Hello n2 = RawSocket.hello("orders", "n2", 1);
        try (RawSocket right = dial(node, certificates.node("n2"));
                RawSocket other = dial(node, certificates.node("n3"));
                RawSocket admin = dial(node, certificates.administrator("n2"));
                RawSocket cluster =
                        dial(node, certificates.certified(CertifiedName.node("billing", NodeId.of("n2"))))) {
            right.enter(n2, "n1");
            assertRefused(other, n2, "is for quorate://orders/node/n3, not for quorate://orders/node/n2");
            assertRefused(admin, n2, "is for quorate://orders/admin/n2, not for");
            assertRefused(cluster, n2, "is for quorate://billing/node/n2, not for");
            right.send(RawSocket.frame(1, new byte[] {'x'}));
            node.awaitText("x");
        }
    }

    @Test
    void anotherAuthorityIsRefusedAtBothEnds() throws IOException {
        TransportNode node = certified(N1, false);
        TlsCase others = new TlsCase(directory);
        assertThatThrownBy(() -> new TcpDialer()
                        .certified(others.administrator("anna"))
                        .dial(node.hello().address(), TIMEOUT))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("is not from a CA in ca.pem");
        TransportNode stranger = node(
                N2,
                FreePorts.address(),
                new Settings().tls(others.node("n2"), false).build());
        stranger.start();
        stranger.dial(node);
        node.dial(stranger);
        await(
                "both are refused",
                () -> counters(node).refused.sum() > 1
                        && counters(stranger).refused.sum() > 1);
        assertThat(node.events()).isEmpty();
        assertThat(stranger.events()).isEmpty();
        assertConnected(certified(NodeId.of("n3"), false), node, "from a member");
    }

    @Test
    void anExpiredAdministratorIsRefusedOnOpenAndNewConnections() throws IOException {
        TransportNode node = certified(N1, false);
        Path place = certificates.administrator("anna");
        Instant end = Instant.now().plusSeconds(3);
        certificates
                .authority
                .issue(Credentials.read(place).name(), end.minusSeconds(60), end)
                .write(place);
        var dialer = new TcpDialer().certified(place);
        try (Conversation open = dialer.dial(node.hello().address(), TIMEOUT)) {
            await("the certificate has expired", () -> Instant.now().isAfter(end.plusSeconds(1)));
            open.say(ByteBuffer.allocate(1));
            assertThatThrownBy(() -> open.hear(TIMEOUT)).isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> dialer.dial(node.hello().address(), TIMEOUT))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("refuses the certificate");
    }

    @Test
    void aRefusalIsExplainedIfTheNodeClosesBeforeTheHandshakeIsWritten() throws IOException {
        HostPort node = HostPort.parse(certified(N1, false).hello().address());
        Path place = certificates.administrator("anna");
        Instant now = Instant.now();
        PemFiles foreign = CertificateAuthority.create(now.minusSeconds(60))
                .issue(Credentials.read(place).name(), now.minusSeconds(60), now.plusSeconds(3_600));
        String both = foreign.authorities() + PemFiles.read(place).authorities();
        var credentials = Optional.of(new Credentials(new PemFiles(both, foreign.certificate(), foreign.key())));
        var address = new InetSocketAddress(node.host(), node.port());
        assertThatThrownBy(() ->
                        TcpConversation.open(new LateSocket(), address, Handshake.Knock.VISIT, TIMEOUT, credentials))
                .hasMessageContaining("refuses the certificate");
    }

    /** Sends the first encrypted record, which has the certificate. Later writes meet a closed connection. */
    private static final class LateSocket extends VisitorSocket {
        private static final byte ENCRYPTED = 23;

        private boolean hasSentCertificate;

        LateSocket() {
            super(OptionalInt.empty());
        }

        @Override
        void send(byte[] bytes, int offset, int length) throws IOException {
            while (hasSentCertificate) {
                await("the alert of the node has arrived", this::hasUnreadBytes);
                super.send(bytes, offset, length);
            }
            super.send(bytes, offset, length);
            hasSentCertificate = bytes[offset] == ENCRYPTED;
        }

        private boolean hasUnreadBytes() {
            try {
                return getInputStream().available() > 0;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Test
    void onlyACertifiedAdministratorMayVisit() throws IOException {
        TransportNode node = certified(N1, false);
        String address = node.hello().address();
        try (Conversation anna =
                new TcpDialer().certified(certificates.administrator("anna")).dial(address, TIMEOUT)) {
            assertThat(anna.host()).isEqualTo(node.hello());
        }
        assertThatThrownBy(
                        () -> new TcpDialer().certified(certificates.node("n2")).dial(address, TIMEOUT))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("quorate://orders/admin/NAME, not for quorate://orders/node/n2");
        assertThatThrownBy(() -> new TcpDialer(CredentialSource.none()).dial(address, TIMEOUT))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("--tls");
        Path foreign = certificates.certified(new CertifiedName("billing", CertifiedName.Role.ADMIN, "ben"));
        assertThatThrownBy(() -> new TcpDialer().certified(foreign).dial(address, TIMEOUT))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("not for its cluster");
        assertThat(guests.administrators).containsExactly(Optional.of("anna"));
    }

    @Test
    void oneAdministratorLeavesRoomForOthers() throws IOException {
        TransportNode node = certified(N1, false);
        String address = node.hello().address();
        var robot = new TcpDialer().certified(certificates.administrator("robot"));
        List<Conversation> open = new ArrayList<>();
        for (int i = 0; i < Visitors.MAX_PER_ADMINISTRATOR; i++) {
            open.add(robot.dial(address, TIMEOUT));
        }
        assertThatThrownBy(() -> robot.dial(address, TIMEOUT))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("robot has 4 connections already");
        open.add(new TcpDialer().certified(certificates.administrator("anna")).dial(address, TIMEOUT));
        open.forEach(Conversation::close);
    }

    @Test
    void aPlainNodeIsToldWhatToSet() throws IOException {
        TransportNode node = certified(N1, false);
        try (RawSocket plain = RawSocket.dial(node.hello().address())) {
            assertRefused(plain, RawSocket.hello("orders", "n2", 1), "set quorate.transport-tcp.tls.directory");
        }
        TransportNode old = start(N2, new Settings());
        assertThatThrownBy(() -> new TcpDialer()
                        .certified(certificates.administrator("anna"))
                        .dial(old.hello().address(), TIMEOUT))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("perhaps it runs without TLS");
        old.dial(node);
        node.dial(old);
        await(
                "both have tried",
                () -> counters(node).refused.sum() > 2 && counters(old).broken.sum() > 1);
        assertThat(node.events()).isEmpty();
        assertThat(old.events()).isEmpty();
    }

    @Test
    void aWrongCertificateIsRefusedAtTheStart() throws IOException {
        Settings settings = new Settings().tls(certificates.node("n2"), false);
        assertThatThrownBy(() -> node(N1, FreePorts.address(), settings.build()).start())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is for quorate://orders/node/n2, but this node is quorate://orders/node/n1");
    }

    /** A removed node keeps its certificate. */
    @Test
    void aCertificateGivesNoMorePlacesThanItsNameHas() throws IOException {
        TransportNode node = certified(N1, false);
        TransportNode peer = certified(N2, false);
        node.dial(peer);
        assertConnected(peer, node, "before");
        Path removed = certificates.node("n4");
        List<RawSocket> open = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            open.add(dial(node, removed).enter(RawSocket.hello("orders", "n4", 1, new UUID(7, i)), "n1"));
        }
        open.get(5).awaitClosed();
        open.get(9).send(RawSocket.frame(1, new byte[] {'x'}));
        node.awaitText("x");
        peer.send(N1, "after");
        node.awaitText("after");
        for (RawSocket socket : open) {
            socket.close();
        }
    }

    @Test
    void aNewAuthorityShutsOutTheCertificatesOfTheOldOne() throws IOException {
        Path place = certificates.node("n1");
        TransportNode node =
                node(N1, FreePorts.address(), new Settings().tls(place, false).build());
        node.start();
        Path old = certificates.node("n4");
        try (RawSocket removed = dial(node, old);
                RawSocket late = dial(node, old)) {
            removed.enter(RawSocket.hello("orders", "n4", 1), "n1");
            // This connection finishes the handshake of TLS before the change, and its introduction afterwards.
            byte[] greeting = RawSocket.greeting(RawSocket.hello("orders", "n4", 2), "n1");
            late.send(Arrays.copyOf(greeting, 1));
            TlsCase next = new TlsCase(directory);
            TlsCase.write(next.authority, CertifiedName.node("orders", N1), place);
            removed.awaitClosed();
            late.sendUntilClosed(Arrays.copyOfRange(greeting, 1, greeting.length));
            assertThatThrownBy(late::answer).isInstanceOf(IOException.class);
        }
    }

    /** Otherwise, the operator would notice the wrong certificate only when the second round splits the cluster. */
    @Test
    void aWrongCertificateDoesNotLeadToAPlainConnectionDuringTheSwitch() throws IOException {
        TransportNode node = certified(N1, true);
        TransportNode other = start(N2, new Settings().tls(new TlsCase(directory).node("n2"), true));
        node.dial(other);
        await(
                "three attempts",
                () -> counters(other).refused.sum() > 2 || !node.events().isEmpty());
        assertThat(node.events()).isEmpty();
    }

    /** The program at the address has a certificate of the same authority, and claims to be n2. */
    @Test
    void theEndThatDialsChecksTheCertificateToo() throws Exception {
        TransportNode node = certified(N1, false);
        var anna = new TcpDialer().certified(certificates.administrator("anna"));
        Credentials foreign = Credentials.read(certificates.certified(CertifiedName.node("billing", N2)));
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + server.getLocalPort();
            FutureTask<Conversation> visit = new FutureTask<>(() -> anna.dial(address, TIMEOUT));
            new Thread(visit, "anna").start();
            try (RawSocket impostor = accept(server, foreign)) {
                impostor.welcome(RawSocket.hello("billing", "n2", 1));
                assertThatThrownBy(visit::get).hasMessageContaining("not for quorate://orders/node/n2");
            }
            node.transport().dial(Map.of(N2, address));
            try (RawSocket impostor = accept(server, Credentials.read(certificates.node("n3")))) {
                impostor.welcome(RawSocket.hello("orders", "n2", 1)).awaitClosed();
            }
            assertThat(node.events()).isEmpty();
        }
    }

    private static RawSocket accept(ServerSocket server, Credentials certificate) throws IOException {
        SSLSocket socket = certificate.over(server.accept());
        socket.setUseClientMode(false);
        return new RawSocket(socket);
    }

    /** A running cluster is switched in two rounds: first, all nodes accept both, and then only TLS. */
    @Test
    void plainAndEncryptedNodesConnectDuringTheSwitch() throws IOException {
        TransportNode plain = start(N1, new Settings());
        TransportNode both = certified(N2, true);
        TransportNode encrypted = certified(NodeId.of("n3"), false);
        assertConnected(plain, both, "plain to both");
        assertConnected(both, plain, "both to plain");
        assertConnected(both, encrypted, "both to encrypted");
        assertConnected(encrypted, both, "encrypted to both");
        assertThat(both.transport()
                        .probe(plain.hello().address())
                        .toCompletableFuture()
                        .join())
                .isEqualTo(plain.hello());
    }

    @Test
    void aNewCertificateIsUsedWithoutARestart() throws IOException {
        Path place = certificates.node("n1");
        TransportNode node =
                node(N1, FreePorts.address(), new Settings().tls(place, false).build());
        node.start();
        TransportNode peer = certified(N2, false);
        assertConnected(node, peer, "before");
        Instant end = node.transport().certifiedUntil().orElseThrow().plusSeconds(1000);
        certificates
                .authority
                .issue(CertifiedName.node("orders", N1), Instant.now().minusSeconds(60), end)
                .write(place);
        await("the new certificate", () -> node.transport().certifiedUntil().equals(Optional.of(end)));
        await("a new connection", () -> node.events().equals(List.of("+n2", "-n2", "+n2")));
        node.send(N2, "after");
        peer.awaitText("after");
    }

    @Test
    void anUnusableNewCertificateIsReportedAndThePreviousOneStays() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(TcpTransport.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            Path place = certificates.node("n1");
            TransportNode node = node(
                    N1, FreePorts.address(), new Settings().tls(place, false).build());
            node.start();
            Optional<Instant> end = node.transport().certifiedUntil();
            TlsCase.write(certificates.authority, CertifiedName.node("orders", N2), place);
            await("a warning", () -> {
                synchronized (log) {
                    return log.list.stream()
                            .anyMatch(event -> event.getFormattedMessage().contains("the previous one stays"));
                }
            });
            assertThat(node.transport().certifiedUntil()).isEqualTo(end);
            assertConnected(certified(N2, false), node, "still certified");
        } finally {
            logger.detachAppender(log);
        }
    }
}
