package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.NodeId;
import io.quorate.examples.transport.UnixStreams;
import io.quorate.spi.Hello;
import io.quorate.spi.Release;
import io.quorate.spi.Transport;
import io.quorate.spi.stream.StreamTransport;
import io.quorate.spi.stream.Streams;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import io.quorate.system.ShortDirectory;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks which refused greetings the receiver of a {@link StreamTransport} hears of. The test plays its peer n2, with release 0.4.0. */
@Timeout(120)
final class IncompatibleStreamsTest {
    private static final Release OLD = new Release("0.4.0", 1, 2);
    private static final long MAGIC = 0x51535431;
    private static final NodeId N1 = NodeId.of("n1");

    private final List<String> reports = new CopyOnWriteArrayList<>();
    private Streams streams;
    private Streams.Listener peer;
    private Transport transport;

    private static Hello hello(String cluster, String node) {
        return new Hello(
                cluster, NodeId.of(node), new UUID(1, 2), new Hello.Start(1, 1, 1), node + ":1", List.of("raft"));
    }

    @BeforeEach
    void start(@TempDir(factory = ShortDirectory.class) Path directory) throws IOException {
        streams = new UnixStreams(directory);
        peer = streams.listen("n2:1");
        transport = new StreamTransport(streams);
        transport.start(hello("bank", "n1"), new Transport.Receiver() {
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
    }

    @AfterEach
    void close() throws IOException {
        transport.close();
        peer.close();
    }

    private static void write(ByteChannel channel, WireOutput frame) throws IOException {
        byte[] bytes = frame.toBytes();
        channel.write(ByteBuffer.allocate(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .flip());
    }

    private static WireInput read(ByteChannel channel) throws IOException {
        DataInputStream in = new DataInputStream(Channels.newInputStream(channel));
        return new WireInput(in.readNBytes(in.readInt()));
    }

    /** Returns true if n1 accepts the greeting. */
    private boolean greet(String purpose, String cluster, String node) throws IOException {
        try (ByteChannel channel = streams.connect("n1:1")) {
            WireOutput greeting = new WireOutput(1_000).bits(MAGIC).text(OLD.version());
            greeting.number(OLD.oldest()).number(OLD.newest()).text(purpose).text(cluster);
            greeting.optional(Optional.of(N1), (one, to) -> to.node(one));
            write(channel, greeting.optional(Optional.of(hello(cluster, node)), (one, to) -> to.hello(one)));
            return read(channel).flag();
        }
    }

    private void refuse(String reason) throws IOException {
        try (ByteChannel channel = peer.accept()) {
            read(channel);
            write(channel, new WireOutput(1_000).flag(false).text(reason));
        }
    }

    @Test
    void ofTheNodesThatDialOnlyThePeerIsReported() throws IOException {
        transport.dial(Map.of(NodeId.of("n2"), "n2:1"));
        assertThat(greet("NODE", "shop", "n2")).isFalse();
        assertThat(greet("NODE", "bank", "n9")).isFalse();
        assertThat(reports).isEmpty();
        assertThat(greet("NODE", "bank", "n2")).isFalse();
        assertThat(reports).containsExactly("n2 0.4.0");
    }

    @Test
    void aRefusingNodeIsReportedOnlyIfItIsThePeer() throws IOException {
        transport.dial(Map.of(NodeId.of("n2"), "n2:1"));
        refuse("it belongs to cluster shop, not to bank");
        refuse(OLD.mismatch("n3", "the other end", Release.PRESENT));
        refuse(OLD.mismatch("n2", "the other end", Release.PRESENT));
        await().atMost(Members.TIMEOUT).until(() -> !reports.isEmpty());
        assertThat(reports).containsExactly("n2 0.4.0");
    }

    /** Otherwise, a new node would form a second cluster beside the one at its address of {@code join}. */
    @Test
    void probesPassInBothDirections() throws IOException {
        assertThat(greet("PROBE", "bank", "n2")).isTrue();
        CompletableFuture<Hello> found = transport.probe("n2:1").toCompletableFuture();
        try (ByteChannel channel = peer.accept()) {
            WireInput greeting = read(channel);
            greeting.bits();
            Release offered = new Release(greeting.text(100), (int) greeting.number(), (int) greeting.number());
            assertThat(OLD.common(offered)).isPresent();
            write(channel, new WireOutput(1_000).flag(true).hello(hello("bank", "n2")));
            assertThat(found.join()).isEqualTo(hello("bank", "n2"));
        }
    }
}
