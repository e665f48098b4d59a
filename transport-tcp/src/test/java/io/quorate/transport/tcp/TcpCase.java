package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;

/** Provides nodes with short timeouts, and closes them after each test. */
abstract class TcpCase {
    static final NodeId N1 = NodeId.of("n1");
    static final NodeId N2 = NodeId.of("n2");
    static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** Longer than any test. */
    static final Duration LONG = Duration.ofMinutes(5);

    private final List<TransportNode> nodes = new ArrayList<>();

    /** Settings of which a test changes a few. */
    static final class Settings {
        int maxFrameBytes = 16 << 20;
        long queueBytes = 64 << 20;
        Duration handshake = LONG;
        Duration keepAlive = Duration.ofMillis(20);
        Duration silence = LONG;
        Duration redialMin = Duration.ofMillis(1);
        Duration redialMax = Duration.ofMillis(20);
        int maxHandshakes = 64;
        int maxConnections = 256;
        Optional<TcpSettings.Tls> tls = Optional.empty();

        Settings tls(Path directory, boolean acceptsPlain) {
            tls = Optional.of(new TcpSettings.Tls(Optional.of(directory), acceptsPlain));
            return this;
        }

        TcpSettings build() {
            return new TcpSettings(
                    Optional.empty(),
                    maxFrameBytes,
                    queueBytes,
                    handshake,
                    keepAlive,
                    silence,
                    redialMin,
                    redialMax,
                    maxHandshakes,
                    maxConnections,
                    tls);
        }
    }

    final TransportNode start(NodeId id, Settings settings) throws IOException {
        return node(id, FreePorts.address(), settings.build()).start();
    }

    final TransportNode node(NodeId id, String address, TcpSettings settings) {
        Hello plain = RawSocket.hello("orders", id.text(), 1);
        Hello hello = new Hello("orders", id, plain.incarnation(), plain.start(), address, plain.protocols());
        TransportNode node = new TransportNode(hello, new TcpTransport(settings), TIMEOUT);
        nodes.add(node);
        return node;
    }

    static TcpCounters counters(TransportNode node) {
        return ((TcpTransport) node.transport()).counters();
    }

    /** Checks that the node still serves a correct peer. */
    final void assertUnharmed(TransportNode node) throws IOException {
        TransportNode honest = start(NodeId.of("honest"), new Settings());
        honest.dial(node);
        honest.awaitConnected(node.id());
        honest.send(node.id(), "still there?");
        node.awaitText("still there?");
    }

    static void await(String what, BooleanSupplier holds) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!holds.getAsBoolean()) {
            assertThat(System.nanoTime()).as("not within %s: %s", TIMEOUT, what).isLessThan(deadline);
            Thread.onSpinWait();
        }
    }

    @AfterEach
    final void closeAll() {
        nodes.forEach(TransportNode::release);
        nodes.forEach(TransportNode::close);
    }
}
