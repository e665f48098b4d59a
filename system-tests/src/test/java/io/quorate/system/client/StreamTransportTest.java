package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.client.Clients;
import io.quorate.examples.transport.UnixStreams;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.stream.StreamTransport;
import io.quorate.spi.stream.Streams;
import io.quorate.testkit.contract.TransportNode;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes and clients on a {@link StreamTransport} whose connections all come from other machines. */
final class StreamTransportTest {
    private static final Duration TIMEOUT = Members.TIMEOUT;

    @TempDir
    Path directory;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    private class Remote implements Streams {
        @Override
        public Listener listen(String address) throws IOException {
            return new UnixStreams(directory).listen(address);
        }

        @Override
        public ByteChannel connect(String address) throws IOException {
            return new UnixStreams(directory).connect(address);
        }
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        opened.push(resource);
        return resource;
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    private void startReplica(String settings) {
        String text =
                "quorate { cluster = bank, protocol = raft, node = n1, members.n1 = \"n1:1\", clients.insecure = true,"
                        + " clients.allow.anonymous = [Deposit], storage-file.directory = "
                        + ConfigUtil.quoteString(directory.resolve("log").toString()) + "\n" + settings + "}";
        closedLater(Quorate.builder()
                .replace(Transport.class, () -> new StreamTransport(new Remote()))
                .start(ConfigFactory.parseString(text), Bank.MACHINE));
    }

    private TransportNode node(String name, Streams streams) throws IOException {
        Hello hello = new Hello(
                "bank", NodeId.of(name), UUID.randomUUID(), new Hello.Start(1, 1, 1), name + ":1", List.of("raft"));
        TransportNode node = new TransportNode(hello, new StreamTransport(streams), TIMEOUT);
        opened.push(node::close);
        return node.start();
    }

    private Dialer dialer() {
        return new StreamTransport(new Remote()).dialer().orElseThrow();
    }

    @Test
    void aClientNeedsNoRightsOfAnAdministrator() {
        startReplica("");
        Client<Bank> client = closedLater(
                Clients.to("n1:1").dialer(dialer()).deadline(TIMEOUT).connect(Bank.MACHINE));
        assertThat(client.propose(new Bank.Deposit("anna", 3)).join().orThrow()).isEqualTo(3);
        assertThatThrownBy(() -> dialer().dial("n1:1", TIMEOUT)).hasMessageContaining("admin.insecure");
    }

    @Test
    void clientsAndSilentConnectionsLockOutNeitherNodesNorAdministrators() throws IOException {
        startReplica("admin.insecure = true, clients.max = 260");
        Dialer clients = dialer().forClients();
        for (int i = 0; i < 260; i++) {
            assertThat(closedLater(clients.dial("n1:1", TIMEOUT)).isDuplex()).isTrue();
            closedLater(new Remote().connect("n1:1"));
        }
        assertThatThrownBy(() -> clients.dial("n1:1", TIMEOUT)).hasMessageContaining("clients.max");
        closedLater(dialer().dial("n1:1", TIMEOUT));
        TransportNode peer = node("n2", new Remote());
        peer.transport().dial(Map.of(NodeId.of("n1"), "n1:1"));
        peer.awaitConnected(NodeId.of("n1"));
    }

    @Test
    void uncheckedExceptionsEndNeitherDialingNorAccepting() throws IOException {
        AtomicInteger dials = new AtomicInteger();
        TransportNode dialing = node("n1", new Remote() {
            @Override
            public ByteChannel connect(String address) throws IOException {
                return switch (dials.incrementAndGet()) {
                    case 1, 2 -> throw new UnresolvedAddressException();
                    case 3 -> throw new IllegalStateException("no route yet");
                    case 4 -> SocketChannel.open(); // A write throws NotYetConnectedException.
                    default -> super.connect(address);
                };
            }
        });
        TransportNode accepting = node("n2", new Remote() {
            @Override
            public Listener listen(String address) throws IOException {
                return new FailingOnce(super.listen(address), new AtomicBoolean());
            }
        });
        assertThat(dialing.transport().probe("n2:1"))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(UnknownHostException.class);
        dialing.dial(accepting);
        dialing.awaitConnected(accepting.id());
    }

    private record FailingOnce(Streams.Listener listener, AtomicBoolean hasFailed) implements Streams.Listener {
        @Override
        public ByteChannel accept() throws IOException {
            if (!hasFailed.getAndSet(true)) {
                throw new IllegalStateException("too many open files");
            }
            return listener.accept();
        }

        @Override
        public void close() throws IOException {
            listener.close();
        }
    }
}
