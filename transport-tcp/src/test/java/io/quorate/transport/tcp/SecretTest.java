package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Reception;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.spi.tls.Secret;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes and visitors whose certificates are derived from a secret. */
final class SecretTest extends TcpCase {
    @TempDir
    private Path directory;

    private Path secret(String name) throws IOException {
        Secret.create(directory.resolve(name));
        return directory.resolve(name);
    }

    private TransportNode start(NodeId id, String secret) throws IOException {
        return start(id, new Settings().tls(secret(secret), false));
    }

    private static CompletableFuture<Hello> probe(TransportNode from, String address) {
        return from.transport().probe(address).toCompletableFuture();
    }

    @Test
    void nodesWithTheSameSecretConnectAndShowNoExpiry() throws IOException {
        TransportNode one = start(N1, "orders");
        TransportNode two = start(N2, "orders");
        one.dial(two);
        one.awaitConnected(N2);
        one.send(N2, "hello");
        two.awaitText("hello");
        assertThat(one.transport().peersWithoutTls()).isEmpty();
        assertThat(one.transport().certifiedUntil()).isEmpty();
    }

    @Test
    void aProbeTellsAnotherSecretAndPlaintextFromAProxyWithoutANode() throws IOException {
        TransportNode one = start(N1, "orders");
        assertThatThrownBy(probe(one, start(N2, "billing").hello().address())::join)
                .hasMessageContainingAll(
                        "it uses another secret",
                        "this node has " + Secret.in(secret("orders")).orElseThrow())
                .hasRootCauseInstanceOf(CertificateException.class);
        TransportNode plain = start(N2, new Settings());
        assertThatThrownBy(probe(one, plain.hello().address())::join)
                .hasMessageContainingAll("it runs without TLS", "tls.plain = accepted")
                .hasRootCauseInstanceOf(CertificateException.class);
        assertThatThrownBy(probe(plain, one.hello().address())::join)
                .hasRootCauseInstanceOf(CertificateException.class);

        try (ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            CompletableFuture<Hello> answer = probe(one, "127.0.0.1:" + proxy.getLocalPort());
            var unused = CompletableFuture.runAsync(() -> closeAllConnections(proxy), work -> new Thread(work).start());
            assertThatThrownBy(answer::join).rootCause().isNotInstanceOf(CertificateException.class);
        }
    }

    private static void closeAllConnections(ServerSocket proxy) {
        try {
            while (true) {
                proxy.accept().close();
            }
        } catch (IOException e) {
            // The test has closed the proxy.
        }
    }

    @Test
    void aVisitorNeverFallsBackToPlaintext() throws IOException {
        String plain = start(N1, new Settings()).hello().address();
        Secret.create(directory.resolve(".quorate"));
        Dialer visitor = new TcpDialer(new CredentialSource(Optional.empty(), "", directory));
        assertThatThrownBy(() -> visitor.dial(plain, TIMEOUT))
                .hasMessageContainingAll("without TLS", "QUORATE_SECRET=none");
    }

    @Test
    void administratorsWithTheSecretDoNotShareTheLimitOfOneName() throws IOException {
        TransportNode node = node(
                N1,
                FreePorts.address(),
                new Settings().tls(secret("orders"), false).build());
        node.transport().receive(new Reception() {
            @Override
            public Optional<String> refusal(Visitor visitor) {
                return Optional.empty();
            }

            @Override
            public void asked(Visitor visitor, ByteBuffer request) {}

            @Override
            public void left(Visitor visitor) {}
        });
        // As for admin --config, which never starts the transport.
        Dialer dialer = new TcpTransport(
                        new Settings().tls(secret("orders"), false).build())
                .dialer()
                .orElseThrow();
        String address = node.start().hello().address();
        List<Dialer.Conversation> open = new ArrayList<>();
        try {
            while (open.size() < Visitors.MAX_VISITORS) {
                open.add(dialer.dial(address, TIMEOUT));
            }
            assertThatThrownBy(() -> dialer.dial(address, TIMEOUT)).hasMessageContaining("16 visitors already");
        } finally {
            open.forEach(Dialer.Conversation::close);
        }
    }

    @Test
    void removingASecretClosesTheConnectionsThatDependOnIt() throws IOException {
        Path file = secret("orders").resolve("secret");
        String old = Files.readString(file);
        Files.writeString(
                Files.createDirectory(directory.resolve("left behind")).resolve("secret"), old);
        TransportNode one = start(N1, "orders");
        TransportNode two = start(N2, "left behind");
        two.dial(one);
        two.awaitConnected(N1);

        Files.writeString(file, Secret.generate());
        two.awaitDisconnected(N1);
        assertThatThrownBy(probe(two, one.hello().address())::join).hasMessageContaining("it uses another secret");
    }
}
