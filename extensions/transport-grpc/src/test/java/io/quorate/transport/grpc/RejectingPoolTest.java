package io.quorate.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The calls of an application whose pool is full or shut down. The test runs the tasks that the pool accepts. */
@Timeout(60)
final class RejectingPoolTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final BlockingQueue<Runnable> accepted = new LinkedBlockingQueue<>();
    private final Semaphore rejections = new Semaphore(0);
    private final AtomicInteger handled = new AtomicInteger();
    private final CompletableFuture<String> listenerThread = new CompletableFuture<>();
    private final CompletableFuture<Status.Code> end = new CompletableFuture<>();
    private volatile boolean isFull;
    /** True after the last event that a call has without input from its client. */
    private boolean isReady;

    private ServerCall<byte[], byte[]> running;
    private Server server;
    private ManagedChannel channel;

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private void execute(Runnable task) {
        if (isFull) {
            rejections.release();
            throw new RejectedExecutionException("the test says so");
        }
        accepted.add(task);
    }

    private ServerCall.Listener<byte[]> handle(ServerCall<byte[], byte[]> call, Metadata headers) {
        handled.incrementAndGet();
        Context.current()
                .addListener(
                        ended -> listenerThread.complete(Thread.currentThread().getName()), Runnable::run);
        running = call;
        return new ServerCall.Listener<>() {
            @Override
            public void onReady() {
                isReady = true;
            }
        };
    }

    private ClientCall<byte[], byte[]> call(MethodType type) throws IOException {
        MethodDescriptor<byte[], byte[]> work = ConnectMethod.DESCRIPTOR.toBuilder()
                .setType(type)
                .setFullMethodName("shop.Orders/Work")
                .build();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(ServerServiceDefinition.builder("shop.Orders")
                        .addMethod(work, this::handle)
                        .build());
        GrpcService.setExecutor(builder, this::execute);
        server = builder.build().start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        return call(work, end);
    }

    private ClientCall<byte[], byte[]> call(
            MethodDescriptor<byte[], byte[]> method, CompletableFuture<Status.Code> code) {
        ClientCall<byte[], byte[]> call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        code.complete(status.getCode());
                    }
                },
                new Metadata());
        return call;
    }

    @ParameterizedTest
    @EnumSource(names = {"UNARY", "SERVER_STREAMING", "CLIENT_STREAMING", "BIDI_STREAMING"})
    void aRejectedCallFailsAndLeavesTheServer(MethodType type) throws Exception {
        isFull = true;
        ClientCall<byte[], byte[]> call = call(type);
        call.sendMessage(new byte[1]);
        call.halfClose();

        assertThat(end).succeedsWithin(TIMEOUT).isEqualTo(Status.Code.INTERNAL);
        assertThat(server.shutdown().awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
    }

    @Test
    void aRejectedCallDoesNotRunWhenThePoolHasRoomAgain() throws Exception {
        isFull = true;
        ClientCall<byte[], byte[]> call = call(MethodType.BIDI_STREAMING);
        rejections.acquire();
        isFull = false;
        call.sendMessage(new byte[1]);
        call.halfClose();

        assertThat(end).succeedsWithin(TIMEOUT).isEqualTo(Status.Code.INTERNAL);
        assertThat(server.shutdown().awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        accepted.forEach(Runnable::run);
        assertThat(handled).hasValue(0);
    }

    /** Returns when the server has read the earlier frames of the connection. It lacks this method, so the call needs no pool. */
    private void awaitEarlierFrames() {
        CompletableFuture<Status.Code> code = new CompletableFuture<>();
        call(ConnectMethod.DESCRIPTOR, code);
        assertThat(code).succeedsWithin(TIMEOUT).isEqualTo(Status.Code.UNIMPLEMENTED);
    }

    enum Input {
        MESSAGE,
        BUFFERED_MESSAGE,
        HALF_CLOSE
    }

    @ParameterizedTest
    @EnumSource
    void aRunningCallIsCancelledIfThePoolRejectsItsNextInput(Input input) throws Exception {
        ClientCall<byte[], byte[]> call = call(MethodType.BIDI_STREAMING);
        while (!isReady) {
            accepted.take().run();
        }
        isFull = true;
        switch (input) {
            case MESSAGE -> {
                running.request(1);
                call.sendMessage(new byte[1]);
            }
            case BUFFERED_MESSAGE -> {
                call.sendMessage(new byte[1]);
                awaitEarlierFrames();
                running.request(1);
            }
            case HALF_CLOSE -> call.halfClose();
        }

        assertThat(end).succeedsWithin(TIMEOUT).isEqualTo(Status.Code.INTERNAL);
        assertThat(listenerThread).succeedsWithin(TIMEOUT).asString().startsWith("grpc-default-executor");
    }
}
