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

    /** The sentence of that release, which it sends before it compares the clusters. */
    private static final String REFUSAL = "n2 runs release 0.4.0 (formats 1 to 2), the node that dials it runs "
            + Release.PRESENT + "; upgrade n2 first, to a release that also knows format 3";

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

    /** Refuses all greetings, and answers a number of probes. */
    private void answerProbes(int count, Handshake.Answer answer) throws IOException {
        for (int left = count; left > 0; ) {
            try (RawSocket socket = new RawSocket(peer.accept())) {
                ByteBuffer head = ByteBuffer.wrap(socket.read(Handshake.HEAD_BYTES));
                socket.read(head.getInt(8));
                boolean isProbe = head.getInt(4) == Handshake.VISIT_FORMAT;
                Handshake.Answer refusal = new Handshake.Refused(RefusalReason.UNKNOWN_FORMAT, REFUSAL);
                socket.send(Handshake.bytes(isProbe ? answer : refusal, OLD).array());
                left -= isProbe ? 1 : 0;
            }
        }
    }

    @Test
    void aRefusingNodeIsReportedOnlyIfItBelongsToTheCluster() throws IOException {
        answerProbes(3, ConnectionAcceptor.wrongCluster("billing", "orders"));
        assertThat(reports).isEmpty();
        answerProbes(1, new Handshake.Welcome(RawSocket.hello("orders", "n2", 1)));
        await("a report", () -> !reports.isEmpty());
        assertThat(reports).containsOnly("n2 0.4.0");
    }
}
