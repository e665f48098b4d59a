package io.quorate.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Reception;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.stream.StreamTransport;
import io.quorate.spi.stream.Streams;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The interceptors, limits and callers that the service meets in an application's server. */
@Tag("slow")
@Timeout(30)
final class ApplicationServerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final InetSocketAddress place = new InetSocketAddress("127.0.0.1", FreePorts.next());
    private final String address = "127.0.0.1:" + place.getPort();
    private final GrpcService service = new GrpcService();
    private final NettyServerBuilder builder =
            NettyServerBuilder.forAddress(place).addService(service);
    private final Streams streams = new GrpcStreams(Optional.empty(), Optional.empty(), Optional.of(service));
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    private static final class Echo implements Reception {
        @Override
        public Optional<String> refusal(Visitor visitor) {
            return Optional.empty();
        }

        @Override
        public void asked(Visitor visitor, ByteBuffer request) {
            visitor.answer(request);
        }

        @Override
        public void left(Visitor visitor) {}
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
    }

    private <T extends AutoCloseable> T closeLater(T one) {
        open.push(one);
        return one;
    }

    private Server start(NettyServerBuilder application) throws IOException {
        Server server = application.build().start();
        open.push(server::shutdownNow);
        return server;
    }

    private static ServerInterceptor passingIf(Predicate<ServerCall<?, ?>> test) {
        return new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                return test.test(call) ? next.startCall(call, headers) : new ServerCall.Listener<>() {};
            }
        };
    }

    /** Starts a call that never reads, as a program other than Quorate could. */
    private ClientCall<byte[], byte[]> call(CallOptions options) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(place)
                .usePlaintext()
                .flowControlWindow(1 << 16)
                .build();
        open.push(channel::shutdownNow);
        ClientCall<byte[], byte[]> call = channel.newCall(ConnectMethod.DESCRIPTOR, options);
        call.start(new ClientCall.Listener<>() {}, new Metadata());
        return call;
    }

    private static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    private static void write(ByteChannel channel, byte[] bytes) throws IOException {
        for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
            channel.write(rest);
        }
    }

    private static byte[] read(ByteChannel channel, int count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        while (bytes.hasRemaining()) {
            channel.read(bytes);
        }
        return bytes.array();
    }

    @Test
    void anIncompressibleAnswerPassesAGzipInterceptorBeforeTheClose() throws IOException {
        start(builder.intercept(passingIf(call -> {
            call.setCompression("gzip");
            return true;
        })));
        Streams.Listener listener = closeLater(streams.listen(address));
        ByteChannel caller = closeLater(streams.connect(address));
        try (ByteChannel node = listener.accept()) {
            write(node, random(200_000));
        }
        assertThat(read(caller, 200_000)).isEqualTo(random(200_000));
        assertThatThrownBy(() -> read(caller, 1)).isInstanceOf(EOFException.class);
    }

    @Test
    void theOwnServerAcceptsACompressedMessageUnlessItExpandsBeyondTheLimit() throws IOException {
        Streams.Listener listener =
                closeLater(new GrpcStreams(Optional.empty(), Optional.empty(), Optional.empty()).listen(address));
        ClientCall<byte[], byte[]> call = call(CallOptions.DEFAULT.withCompression("gzip"));
        byte[] full = random(ConnectMethod.MAX_MESSAGE_BYTES);
        call.sendMessage(full);
        ByteChannel node = closeLater(listener.accept());
        assertThat(read(node, full.length)).isEqualTo(full);

        call.sendMessage(new byte[full.length + 1]);
        assertThatThrownBy(() -> read(node, 1)).isInstanceOf(EOFException.class);
    }

    @Test
    void aPeerIsToldAboutTheSizeLimitOfTheServer() throws IOException {
        start(builder.maxInboundMessageSize(16 << 10));
        closeLater(streams.listen(address));
        ByteChannel caller = closeLater(streams.connect(address));
        write(caller, random(20_000));
        assertThatThrownBy(() -> read(caller, 1)).hasMessageContaining("maxInboundMessageSize is at least 65536");
        // The writing thread of a peer may close the channel before the reading thread reports the reason.
        caller.close();
        assertThatThrownBy(() -> read(caller, 1)).hasMessageContaining("maxInboundMessageSize");
    }

    @Test
    void aClientIsToldAboutTheSizeLimitOfTheServer() throws IOException {
        start(builder.maxInboundMessageSize(16 << 10));
        Hello hello = new Hello(
                "shop", NodeId.of("n1"), UUID.randomUUID(), new Hello.Start(1, 1, 1), address, List.of("raft"));
        TransportNode node = new TransportNode(hello, new StreamTransport(streams), TIMEOUT);
        node.transport().receive(new Echo());
        open.push(node.start()::close);
        try (Dialer.Conversation visit =
                new GrpcDialer(CredentialSource.none()).forClients().dial(address, TIMEOUT)) {
            visit.say(ByteBuffer.allocate(20_000));
            assertThatThrownBy(() -> visit.hear(TIMEOUT)).hasMessageContaining("maxInboundMessageSize");
        }
    }

    @Test
    @Tag("slow")
    void aGoAwayEndsTheCallOfANodeButNotThatOfAnOperator() throws IOException {
        Server server = start(builder);
        Streams.Listener listener = closeLater(streams.listen(address));
        ByteChannel operator =
                closeLater(new GrpcStreams(Optional.empty(), Optional.empty(), Optional.empty()).connect(address));
        ByteChannel ofOperator = listener.accept();
        ByteChannel peer = closeLater(streams.connect(address));

        server.shutdown();

        assertThatThrownBy(() -> read(peer, 1)).hasMessageContaining("has asked to close the connection");
        write(ofOperator, random(100));
        assertThat(read(operator, 100)).isEqualTo(random(100));
    }

    @Test
    void aServerThatStopsIsNotBlamedForItsSizeLimit() throws IOException {
        Server server = start(builder);
        Streams.Listener listener = closeLater(streams.listen(address));
        ByteChannel caller = closeLater(streams.connect(address));
        write(caller, random(ConnectMethod.MAX_MESSAGE_BYTES));
        read(listener.accept(), ConnectMethod.MAX_MESSAGE_BYTES);
        server.shutdownNow();
        assertThatThrownBy(() -> read(caller, 1))
                .isInstanceOf(EOFException.class)
                .hasMessageNotContaining("maxInboundMessageSize");
    }

    @ParameterizedTest
    @CsvSource({
        "UNAUTHENTICATED, send no token",
        "PERMISSION_DENIED, send no token",
        "RESOURCE_EXHAUSTED, interceptors",
        "UNKNOWN, interceptors",
        "UNIMPLEMENTED, add the GrpcService"
    })
    void aRejectedCallGetsNoAdviceAboutTls(Status.Code code, String advice) throws IOException {
        start(builder.intercept(passingIf(call -> {
            call.close(code.toStatus().withDescription("not today"), new Metadata());
            return false;
        })));
        assertThatThrownBy(() -> new GrpcDialer(CredentialSource.none()).dial(address, TIMEOUT))
                .hasMessageContainingAll(code.name(), "not today", advice)
                .hasMessageNotContaining("TLS");
    }

    @Test
    void theServerReleasesAClosedCallWhoseCallerDoesNotRead() throws Exception {
        Server server = start(builder);
        Streams.Listener listener = closeLater(streams.listen(address));
        call(CallOptions.DEFAULT);
        try (ByteChannel node = listener.accept()) {
            write(node, random(200_000));
        }
        // A server terminates only when it has no calls left.
        assertThat(server.shutdown().awaitTermination(15, TimeUnit.SECONDS)).isTrue();
    }
}
