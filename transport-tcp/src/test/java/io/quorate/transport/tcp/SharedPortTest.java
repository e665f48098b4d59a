package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.MalformedURLException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups behind one port. The node n1 of each group listens at one port, and n2 at another. */
@Tag("slow")
class SharedPortTest extends TcpCase {
    private final String first = FreePorts.address();
    private final String second = FreePorts.address();
    private final List<TransportNode> nodes = new ArrayList<>();
    private final List<RawSocket> sockets = new ArrayList<>();
    private TlsCase certificates;
    private boolean usesTls;
    private Duration handshake = LONG;

    @BeforeEach
    void createAuthority(@TempDir Path directory) {
        certificates = new TlsCase(directory);
    }

    @AfterEach
    void closeGroups() throws Exception {
        nodes.forEach(TransportNode::release);
        nodes.forEach(TransportNode::close);
        for (RawSocket socket : sockets) {
            socket.close();
        }
    }

    private TransportNode start(NodeId id, int group) throws IOException {
        return start(id, "shop/" + group, (id.equals(N1) ? first : second) + "/" + group, "shop");
    }

    private TransportNode start(NodeId id, String cluster, String address, String certified) throws IOException {
        Settings settings = new Settings();
        settings.handshake = handshake;
        if (usesTls) {
            settings.tls(certificates.certified(CertifiedName.node(certified, id)), false);
        }
        Hello plain = RawSocket.hello(cluster, id.text(), 1);
        Hello hello = new Hello(cluster, id, plain.incarnation(), plain.start(), address, plain.protocols());
        TransportNode node = new TransportNode(hello, new TcpTransport(settings.build()), TIMEOUT);
        nodes.add(node);
        return node.start();
    }

    private Dialer administrator(String cluster) throws IOException {
        return usesTls
                ? new TcpDialer().certified(certificates.certified(new CertifiedName(cluster, Role.ADMIN, "anna")))
                : new TcpDialer(CredentialSource.none());
    }

    private RawSocket raw() throws IOException {
        sockets.add(RawSocket.dial(first));
        return sockets.get(sockets.size() - 1);
    }

    private static void say(TransportNode from, TransportNode to, String text) {
        from.dial(to);
        from.awaitConnected(to.id());
        from.send(to.id(), text);
        to.awaitText(text);
    }

    private static Hello probe(TransportNode from, String address) {
        return from.transport().probe(address).toCompletableFuture().join();
    }

    @Test
    void thePrefixKeepsItsBytes() {
        assertThat(HexFormat.of().formatHex(GroupPrefix.bytes(7))).isEqualTo("5147525000000007");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachGroupGetsOnlyItsOwnFrames(boolean withTls) throws IOException {
        usesTls = withTls;
        TransportNode seven = start(N1, 7);
        TransportNode zero = start(N1, 0);
        say(start(N2, 7), seven, "for seven");
        say(start(N2, 0), zero, "for zero");
        assertThat(seven.texts()).containsExactly("for seven");
        assertThat(zero.texts()).containsExactly("for zero");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupThatRestartsLeavesTheConnectionsOfOthersOpen(boolean withTls) throws IOException {
        usesTls = withTls;
        TransportNode opener = start(N1, 1);
        TransportNode steady = start(N1, 2);
        TransportNode sender = start(N2, 2);
        TransportNode neighbour = start(N2, 1);
        say(sender, steady, "before");
        for (int round = 0; round < 5; round++) {
            say(neighbour, opener, "round " + round);
            opener.close();
            neighbour.awaitDisconnected(N1);
            sender.send(N1, "during " + round);
            steady.awaitText("during " + round);
            opener = start(N1, 1);
        }
        assertThat(sender.events()).containsExactly("+n1");
    }

    @Test
    void theLastGroupFreesThePort() throws IOException {
        TransportNode one = start(N1, 1);
        TransportNode two = start(N1, 2);
        int port = HostPort.parse(first).port();
        one.close();
        assertThatThrownBy(() -> new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close())
                .isInstanceOf(BindException.class);
        two.close();
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }

    @Test
    void aBlockedGroupHoldsFewConnectionsAndDelaysNoOther() throws IOException {
        TransportNode blocked = start(N1, 1);
        TransportNode healthy = start(N1, 2);
        TransportNode sender = start(N2, 1);
        say(sender, blocked, "open");
        blocked.stall();
        sender.send(N1, "blocks the loop");
        blocked.awaitStalled();
        for (int i = 0; i < SharedPort.MAX_PASSING; i++) {
            raw().send(GroupPrefix.bytes(1));
        }
        say(start(N2, 2), healthy, "still served");
        raw().send(GroupPrefix.bytes(1)).awaitClosed();
        assertThat(refusal(raw().send(GroupPrefix.bytes(3)).send(greeting())).code())
                .isEqualTo(RefusalReason.NO_GROUP.code());
    }

    private static byte[] greeting() {
        return RawSocket.greeting(RawSocket.hello("shop/7", "n2", 1), "n1");
    }

    private static Handshake.Refused refusal(RawSocket socket) throws IOException {
        return (Handshake.Refused) socket.answer();
    }

    @Test
    void thePrefixMayArriveInPieces() throws IOException {
        start(N1, 7);
        RawSocket socket = raw();
        for (byte one : GroupPrefix.bytes(7)) {
            socket.send(new byte[] {one});
            // This answer shows that the port has had a turn since.
            assertThat(raw().send(greeting()).answer()).isInstanceOf(Handshake.Refused.class);
        }
        assertThat(socket.send(greeting()).answer()).isInstanceOf(Handshake.Welcome.class);
    }

    @Test
    void aSilentConnectionIsRefusedInWords() throws IOException {
        handshake = Duration.ofMillis(100);
        start(N1, 7);
        RawSocket silent = raw();
        assertThat(refusal(silent).sentence()).contains("has not named its group");
        silent.awaitClosed();
    }

    @Test
    void aCrowdOfSilentConnectionsKeepsNoPeerOut() throws IOException {
        TransportNode node = start(N1, 7);
        for (int i = 0; i < SharedPort.MAX_SILENT + 10; i++) {
            raw();
        }
        say(start(N2, 7), node, "gets through");
        assertThat(refusal(sockets.get(0)).sentence()).contains("has not named its group");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnknownGroupCountsAsAClosedPort(boolean withTls) throws IOException {
        usesTls = withTls;
        TransportNode other = start(N1, 7);
        Dialer dialer = administrator("shop");
        assertThatThrownBy(() -> dialer.dial(first + "/8", TIMEOUT))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("does not run group 8");
        TransportNode asker = start(N2, 8);
        assertThatThrownBy(() -> probe(asker, first + "/8")).hasRootCauseInstanceOf(ConnectException.class);
        assertThat(counters(other).refused.sum()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMissingOrNeedlessNumberIsRefusedWithAdvice(boolean withTls) throws IOException {
        usesTls = withTls;
        TransportNode asker = start(N1, 7);
        start(N2, "shop", second, "shop");
        assertThatThrownBy(() -> probe(asker, first)).hasRootCauseInstanceOf(MalformedURLException.class);
        assertThatThrownBy(() -> probe(asker, second + "/7")).hasRootCauseInstanceOf(MalformedURLException.class);
        Dialer dialer = administrator("shop");
        assertThatThrownBy(() -> dialer.dial(first, TIMEOUT))
                .isInstanceOf(Dialer.RefusedException.class)
                .hasMessageContaining("add the number of the group");
        assertThatThrownBy(() -> dialer.dial(second + "/7", TIMEOUT))
                .isInstanceOf(Dialer.RefusedException.class)
                .hasMessageContaining("remove the number of the group");
    }

    @Test
    void aNumberOrAClusterExistsOnlyOnceAtAPort() throws IOException {
        TransportNode node = start(N1, 7);
        assertThatThrownBy(() -> start(N1, "other", first + "/7", ""))
                .isInstanceOf(BindException.class)
                .hasMessageContaining("already runs a replica of cluster 'shop/7'");
        assertThatThrownBy(() -> start(N1, "shop/7", first + "/8", ""))
                .isInstanceOf(BindException.class)
                .hasMessageContaining("give each group its own name");
        assertThatThrownBy(() -> start(N1, "alone", first, "")).hasMessageContaining("the port is in use");
        say(start(N2, 7), node, "unharmed");
    }

    @Test
    void theListeningAddressCannotNameAnotherGroup() throws IOException {
        assertThat(ListenAddress.group("a:1/7", Optional.of("0.0.0.0:1"))).hasValue(7);
        assertThat(ListenAddress.group("a:1/7", Optional.of("0.0.0.0:1/7"))).hasValue(7);
        for (String address : List.of("a:1/8", "a:1")) {
            assertThatThrownBy(() -> ListenAddress.group(address, Optional.of("0.0.0.0:1/7")))
                    .hasMessageContaining("remove the number from transport-tcp.bind");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberOfOneGroupDoesNotEnterAnother(boolean withTls) throws IOException {
        usesTls = withTls;
        TransportNode seven = start(N1, 7);
        TransportNode eight = start(N2, 8);
        eight.dial(seven);
        await("a refusal", () -> counters(seven).refused.sum() > 0);
        assertThatThrownBy(() -> probe(eight, first + "/7")).hasMessageContaining("belongs to cluster 'shop/7'");
        assertThat(eight.events()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bank", "sho", "shop/8", "shop/7"})
    void onlyTheClusterInTheOwnCertificateOpensAGroup(String other) throws IOException {
        usesTls = true;
        start(N1, 7);
        Dialer dialer = administrator(other);
        assertThatThrownBy(() -> dialer.dial(first + "/7", TIMEOUT))
                .hasMessageContaining("the certificate is not for its cluster");
    }

    @Test
    void aClusterWithASlashInItsNameKeepsItsOwnCertificates() throws IOException {
        usesTls = true;
        for (String address : List.of(first, first + "/8")) {
            assertThatThrownBy(() -> start(N1, "shop/7", address, "shop"))
                    .hasMessageContaining("each node needs its own certificate");
        }
        for (String address : List.of(first, first + "/7")) {
            TransportNode own = start(N1, "shop/7", address, "shop/7");
            TransportNode intruder = start(N2, 7);
            intruder.dial(own);
            await("a refusal", () -> counters(own).refused.sum() > 0);
            assertThat(intruder.events()).isEmpty();
            Dialer dialer = administrator("shop");
            assertThatThrownBy(() -> dialer.dial(address, TIMEOUT)).hasMessageContaining("not for its cluster");
            intruder.close();
            own.close();
        }
    }
}
