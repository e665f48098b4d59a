package io.quorate.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Reception;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.stream.StreamTransport;
import io.quorate.spi.stream.Streams;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.spi.tls.Credentials;
import io.quorate.spi.tls.Secret;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Certificates and groups, which the contract does not cover. */
@Tag("slow")
final class GrpcStreamsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    private final String address = FreePorts.address();
    private final List<TransportNode> nodes = new ArrayList<>();
    private CertificateAuthority authority = newAuthority();

    /** Answers each request with the names of its visitor. */
    private static final class Names implements Reception {
        @Override
        public Optional<String> refusal(Visitor visitor) {
            return Optional.empty();
        }

        @Override
        public void asked(Visitor visitor, ByteBuffer request) {
            visitor.answer(StandardCharsets.UTF_8.encode(
                    visitor.administrator().orElse("-") + " " + visitor.client().orElse("-")));
        }

        @Override
        public void left(Visitor visitor) {}
    }

    /** Hides the certificate from its own transport, which would not start with it. */
    private record Unchecked(Streams streams, CountDownLatch attempts) implements Streams {
        @Override
        public Listener listen(String address) throws IOException {
            return streams.listen(address);
        }

        @Override
        public ByteChannel connect(String address) throws IOException {
            attempts.countDown();
            return streams.connect(address);
        }
    }

    @AfterEach
    void closeAll() {
        nodes.forEach(TransportNode::close);
    }

    private static CertificateAuthority newAuthority() {
        return CertificateAuthority.create(Instant.now().minusSeconds(60));
    }

    private Path issue(Role role, String name) throws IOException {
        return issue(new CertifiedName("shop", role, name), Duration.ofDays(1));
    }

    private Path issue(CertifiedName name, Duration life) throws IOException {
        Path place = directory.resolve(name.role() + "-" + name.name());
        authority
                .issue(name, Instant.now().minusSeconds(60), Instant.now().plus(life))
                .write(place);
        return place;
    }

    private Streams streams(Role role, String name) throws IOException {
        return new GrpcStreams(
                Optional.empty(), Optional.of(CredentialSource.of(Optional.of(issue(role, name)))), Optional.empty());
    }

    private TransportNode start(String name, String at, Streams streams) throws IOException {
        String cluster = ConnectMethod.group(at).map("shop/"::concat).orElse("shop");
        Hello hello =
                new Hello(cluster, NodeId.of(name), UUID.randomUUID(), new Hello.Start(1, 1, 1), at, List.of("raft"));
        TransportNode node = new TransportNode(hello, new StreamTransport(streams), TIMEOUT);
        nodes.add(node);
        node.transport().receive(new Names());
        return node.start();
    }

    private Dialer dialer(Role role, String name) throws IOException {
        return new GrpcDialer().certified(issue(role, name));
    }

    private static String names(Dialer dialer, String at) throws IOException {
        try (Dialer.Conversation visit = dialer.dial(at, TIMEOUT)) {
            return names(visit);
        }
    }

    private static String names(Dialer.Conversation visit) throws IOException {
        visit.say(ByteBuffer.allocate(1));
        return StandardCharsets.UTF_8.decode(visit.hear(TIMEOUT).orElseThrow()).toString();
    }

    private void assertRefused(Dialer dialer, String reason) {
        assertThatThrownBy(() -> names(dialer, address))
                .isInstanceOf(Dialer.RefusedException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void aCertificateAllowsOnlyItsRoleInItsCluster() throws IOException {
        start("n1", address, streams(Role.NODE, "n1"));
        assertThat(names(dialer(Role.ADMIN, "anna"), address)).isEqualTo("anna -");
        assertThat(names(dialer(Role.CLIENT, "audit").forClients(), address)).isEqualTo("- audit");

        assertRefused(dialer(Role.CLIENT, "audit"), "not for quorate://shop/admin/");
        assertRefused(dialer(Role.NODE, "n2"), "not for quorate://shop/admin/");
        assertRefused(dialer(Role.ADMIN, "anna").forClients(), "not for quorate://shop/client/");
        Path foreign = issue(new CertifiedName("bank", Role.ADMIN, "bob"), Duration.ofDays(1));
        assertRefused(new GrpcDialer().certified(foreign), "not for quorate://shop/admin/");
        assertThatThrownBy(() -> names(new GrpcDialer(CredentialSource.none()), address))
                .hasMessageContaining("TLS");
        authority = newAuthority();
        assertRefused(dialer(Role.ADMIN, "anna"), "is not from a CA");
    }

    @ParameterizedTest
    @CsvSource({"CLIENT, n2", "NODE, n3"})
    void aNodeWithAnotherCertificateIsNeverConnected(Role role, String name) throws Exception {
        TransportNode honest = start("n1", address, streams(Role.NODE, "n1"));
        Streams wrong = streams(role, name);
        assertThatThrownBy(() -> start("n2", FreePorts.address(), wrong)).hasMessageContaining("its own certificate");

        CountDownLatch attempts = new CountDownLatch(2);
        TransportNode impostor = start("n2", FreePorts.address(), new Unchecked(wrong, attempts));
        impostor.dial(honest);
        assertThat(attempts.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as("the first attempt has ended")
                .isTrue();
        assertThat(impostor.events()).isEmpty();
        assertThat(honest.transport().probe(impostor.hello().address()))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(IOException.class);
    }

    @Test
    void groupsShareAPortAndACertificate() throws IOException {
        TransportNode first = start("n1", address + "/1", streams(Role.NODE, "n1"));
        TransportNode second = start("n1", address + "/2", streams(Role.NODE, "n1"));
        TransportNode peer = start("n2", FreePorts.address() + "/2", streams(Role.NODE, "n2"));
        peer.dial(second);
        peer.awaitConnected(second.hello());
        Dialer anna = dialer(Role.ADMIN, "anna");
        assertRefused(anna, "add the number of the group");
        assertThatThrownBy(peer.transport().probe(address).toCompletableFuture()::join)
                .hasRootCauseInstanceOf(MalformedURLException.class);
        Streams plain = new GrpcStreams(Optional.empty(), Optional.empty(), Optional.empty());
        assertThatThrownBy(() -> start("n1", address + "/3", plain)).hasMessageContaining("tls.directory");

        first.close();
        assertThatThrownBy(() -> names(anna, address + "/1")).hasCauseInstanceOf(ConnectException.class);
        peer.send(second.id(), "still here");
        second.awaitText("still here");
    }

    @Test
    void groupsWithDifferentSecretsCannotShareAPort(@TempDir Path secrets) throws IOException {
        String shared = FreePorts.address();
        start("n1", shared + "/1", withSecret(secrets.resolve("one")));
        start("n1", shared + "/2", withSecret(secrets.resolve("one")));
        assertThatThrownBy(() -> start("n1", shared + "/3", withSecret(secrets.resolve("other"))))
                .hasMessageContaining("tls.directory");
    }

    private static Streams withSecret(Path place) throws IOException {
        Secret.create(place);
        return new GrpcStreams(
                Optional.empty(), Optional.of(CredentialSource.of(Optional.of(place))), Optional.empty());
    }

    @Test
    void aNewAuthorityEndsOldConnectionsAndServesNewOnes() throws IOException {
        TransportNode node = start("n1", address, streams(Role.NODE, "n1"));
        Dialer anna = dialer(Role.ADMIN, "anna");
        try (Dialer.Conversation visit = anna.dial(address, TIMEOUT)) {
            authority = newAuthority();
            Path renewed = issue(CertifiedName.node("shop", node.id()), Duration.ofDays(2));
            assertThatThrownBy(() -> visit.hear(TIMEOUT)).isInstanceOf(IOException.class);
            assertThat(node.transport().certifiedUntil())
                    .contains(Credentials.read(renewed).until());
        }
        issue(Role.ADMIN, "anna");
        assertThat(names(anna, address)).isEqualTo("anna -");
    }

    @Test
    void aNodeWithoutShadedNettyUsesTheNettyOfItsApplication() throws Exception {
        CredentialSource source = CredentialSource.of(Optional.of(issue(Role.NODE, "n1")));
        Streams unshaded = ClassPath.without("io.grpc.netty.shaded.", Optional.of(source));
        TransportNode node = start("n1", address, unshaded);
        TransportNode peer = start("n2", FreePorts.address(), streams(Role.NODE, "n2"));
        node.dial(peer);
        node.awaitConnected(peer.hello());
        assertThat(names(dialer(Role.ADMIN, "anna"), address)).isEqualTo("anna -");
        assertThatThrownBy(() -> unshaded.connect(FreePorts.address())).isInstanceOf(ConnectException.class);

        authority = newAuthority();
        issue(CertifiedName.node("shop", node.id()), Duration.ofDays(2));
        node.awaitDisconnected(peer.id());
        assertThat(names(dialer(Role.ADMIN, "anna"), address)).isEqualTo("anna -");
    }

    @Test
    void incompleteLibrariesAreNamedWithoutKillingAThread() throws Exception {
        Streams withoutNetty = ClassPath.without("io.grpc.netty.", Optional.empty());
        assertThatThrownBy(() -> start("n1", address, withoutNetty))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("grpc-java 1.63");
        assertThatThrownBy(() -> withoutNetty.connect(address))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("grpc-java 1.63");
    }

    @Test
    void onlyAVisitorTakesACertificateWithAnotherName() throws IOException {
        Path before = issue(new CertifiedName("lost", Role.CLIENT, "audit"), Duration.ofDays(1));
        Dialer audit = new GrpcDialer().certified(before).forClients();
        Streams node = streams(Role.NODE, "n1");
        start("n1", address, node);
        assertRefused(audit, "not for quorate://shop/client/");
        issue(Role.CLIENT, "audit");
        assertThat(names(audit, address)).isEqualTo("- audit");

        issue(new CertifiedName("bank", Role.NODE, "n1"), Duration.ofDays(1));
        assertThat(node.credentials().orElseThrow().name().cluster()).isEqualTo("shop");
    }

    @Test
    void aFailedConnectionIsReportedWithoutThePipelineOfNetty() throws IOException {
        start("n1", address, new GrpcStreams(Optional.empty(), Optional.empty(), Optional.empty()));
        assertThatThrownBy(() -> names(dialer(Role.ADMIN, "anna"), address))
                .hasMessageContaining("TLS")
                .hasMessageNotContaining("Pipeline");
    }

    @Test
    @Tag("search")
    void aVisitEndsWithItsCertificate() throws IOException {
        start("n1", address, streams(Role.NODE, "n1"));
        Path brief = issue(new CertifiedName("shop", Role.ADMIN, "anna"), Duration.ofSeconds(8));
        try (Dialer.Conversation visit = new GrpcDialer().certified(brief).dial(address, TIMEOUT)) {
            assertThat(visit.hear(Duration.ofSeconds(8))).isEmpty();
            assertThatThrownBy(() -> names(visit)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aNodeRefusesWhatOnlyTheServerOfItsApplicationAccepts() throws IOException {
        Path own = issue(Role.NODE, "n1");
        Dialer anna = dialer(Role.ADMIN, "anna");
        authority = newAuthority();
        Path foreign = issue(Role.ADMIN, "bob");
        Files.writeString(
                foreign.resolve("ca.pem"), Files.readString(own.resolve("ca.pem")), StandardOpenOption.APPEND);
        var trustsBoth = TlsServerCredentials.newBuilder()
                .keyManager(Credentials.read(own).keyManager())
                .trustManager(Credentials.read(foreign).trustManager())
                .clientAuth(TlsServerCredentials.ClientAuth.OPTIONAL)
                .build();
        GrpcService service = new GrpcService();
        InetSocketAddress place =
                new InetSocketAddress("127.0.0.1", HostPort.parse(address).port());
        start(
                "n1",
                address,
                new GrpcStreams(
                        Optional.empty(), Optional.of(CredentialSource.of(Optional.of(own))), Optional.of(service)));

        Server server = NettyServerBuilder.forAddress(place, trustsBoth)
                .addService(service)
                .build()
                .start();
        Server plain = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(service)
                .build()
                .start();
        try {
            assertThat(names(anna, address)).isEqualTo("anna -");
            assertRefused(new GrpcDialer().certified(foreign), "a certificate of its CA");
            assertThatThrownBy(() -> names(new GrpcDialer(CredentialSource.none()), "127.0.0.1:" + plain.getPort()))
                    .hasMessageContaining("only connections with TLS");
        } finally {
            server.shutdownNow();
            plain.shutdownNow();
        }
    }
}
