package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Release;
import io.quorate.spi.Transport;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks which refused handshakes the receiver of n1 hears of. The test plays its peer n2, with release 0.4.0. */
final class IncompatibleReleaseTest extends TcpCase {
    private static final Release OLD = new Release("0.4.0", 1, 2);

    private final List<String> reports = new CopyOnWriteArrayList<>();
    private final String address = FreePorts.address();
    private final TcpTransport transport = new TcpTransport(new Settings().build());
    private ServerSocket peer;

    @BeforeEach
    void dialThePeer() throws IOException {
        peer = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        peer.setSoTimeout((int) TIMEOUT.toMillis());
        Hello plain = RawSocket.hello("orders", "n1", 1);
        Hello self = new Hello("orders", N1, plain.incarnation(), plain.start(), address, plain.protocols());
        transport.start(self, new Transport.Receiver() {
            @Override
            public void connected(Hello other) {}

            @Override
            public void disconnected(NodeId other) {}

            @Override
            public void received(Hello from, ByteBuffer frame) {}

            @Override
            public void incompatible(NodeId other, Release release) {
                reports.add(other + " " + release.version());
            }
        });
        transport.dial(Map.of(N2, "127.0.0.1:" + peer.getLocalPort()));
    }

    @AfterEach
    void close() throws IOException {
        transport.close();
        peer.close();
    }

    private Handshake.Answer greet(String cluster, String node) throws IOException {
        try (RawSocket socket = RawSocket.dial(address)) {
            Handshake.Greeting greeting = new Handshake.Greeting(RawSocket.hello(cluster, node, 1), N1);
            return socket.send(Handshake.bytes(greeting, OLD).array()).answer();
        }
    }

    @Test
    void ofTheNodesThatDialOnlyThePeerIsReported() throws IOException {
        try (RawSocket dialed = new RawSocket(peer.accept())) {
            assertThat(dialed.expected()).isEqualTo(N2);
            assertThat(List.of(greet("billing", "n2"), greet("orders", "n9")))
                    .allMatch(Handshake.Refused.class::isInstance);
            assertThat(reports).isEmpty();
            assertThat(greet("orders", "n2")).isInstanceOf(Handshake.Refused.class);
            assertThat(reports).containsExactly("n2 0.4.0");
        }
    }

    private void refuse(Handshake.Answer refusal) throws IOException {
        try (RawSocket dialed = new RawSocket(peer.accept())) {
            assertThat(dialed.expected()).isEqualTo(N2);
            dialed.send(Handshake.bytes(refusal, OLD).array());
        }
    }

    @Test
    void aRefusingNodeIsReportedOnlyIfItIsThePeer() throws IOException {
        refuse(ConnectionAcceptor.wrongCluster("billing", "orders"));
        refuse(mismatchOf("n3"));
        // The transport dials again only after it has handled the previous refusal.
        refuse(ConnectionAcceptor.wrongCluster("billing", "orders"));
        assertThat(reports).isEmpty();
        refuse(mismatchOf("n2"));
        await("a report", () -> !reports.isEmpty());
        assertThat(reports).containsExactly("n2 0.4.0");
    }

    private static Handshake.Answer mismatchOf(String node) {
        return new Handshake.Refused(RefusalReason.UNKNOWN_FORMAT, OLD.mismatch(node, "n1", Release.PRESENT));
    }
}
