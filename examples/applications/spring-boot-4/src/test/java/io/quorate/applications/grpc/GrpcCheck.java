package io.quorate.applications.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Int64Value;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.quorate.api.Client;
import io.quorate.applications.Counter;
import io.quorate.client.Clients;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.transport.grpc.GrpcDialer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs three processes of {@link GrpcApplication} under load, and restarts them one by one. The script check starts it. */
public final class GrpcCheck {
    private static final int CALLERS = 4 * GrpcApplication.THREADS;
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final Int64Value ONE = Int64Value.of(1);
    /** The directory that grpc.yaml names. */
    private static final Path CERTS = Path.of("certs");

    private static final Certificates CERTIFICATES = new Certificates(CERTS);
    private static final ChannelCredentials WORKER =
            Certificates.ofCaller(CERTIFICATES.issue(Role.CLIENT, "worker", 365));

    private final List<Node> nodes = List.of(new Node(1), new Node(2), new Node(3));
    private final AtomicLong acknowledged = new AtomicLong();
    private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    private final List<Thread> callers = new ArrayList<>();
    private volatile boolean isRestarting;
    private volatile boolean isStarting;
    private volatile boolean isOver;

    private static final class Node {
        private final String name;
        private final int port;
        private final ManagedChannel channel;
        private final AtomicLong calls = new AtomicLong();
        private final AtomicReference<Metadata> lastHeaders = new AtomicReference<>();
        private volatile Process process;

        Node(int number) {
            name = "n" + number;
            port = 17700 + number;
            CERTIFICATES.issue(Role.NODE, name, 365);
            channel = Grpc.newChannelBuilderForAddress("127.0.0.1", port, WORKER)
                    .intercept(MetadataUtils.newCaptureMetadataInterceptor(lastHeaders, new AtomicReference<>()))
                    .build();
        }

        void start() throws IOException {
            process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx512m",
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            GrpcApplication.class.getName(),
                            "--quorate.node=" + name,
                            "--spring.grpc.server.port=" + port)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(new File("grpc-" + name + ".log")))
                    .start();
        }

        void stop() throws InterruptedException {
            long began = System.nanoTime();
            process.destroy();
            require(process.waitFor(10, TimeUnit.SECONDS), name + " stops within 10 s");
            System.out.println(
                    name + " has stopped after " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began) + " ms");
        }

        <Q, A> A call(MethodDescriptor<Q, A> method, Q request, String token) {
            Metadata headers = new Metadata();
            headers.put(TokenInterceptor.HEADER, "Bearer " + token);
            return ClientCalls.blockingUnaryCall(
                    ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                    method,
                    CallOptions.DEFAULT
                            .withCompression(request == ONE ? "gzip" : "identity")
                            .withDeadlineAfter(60, TimeUnit.SECONDS),
                    request);
        }

        Status.Code add(Int64Value amount, String token) {
            try {
                call(CounterService.ADD, amount, token);
                return Status.Code.OK;
            } catch (StatusRuntimeException e) {
                return e.getStatus().getCode();
            }
        }

        boolean serves() {
            require(process.isAlive(), name + " runs");
            channel.resetConnectBackoff();
            return add(Int64Value.of(0), "secret") == Status.Code.OK;
        }

        String leader() {
            return call(CounterService.LEADER, Empty.getDefaultInstance(), "secret")
                    .getValue();
        }
    }

    public static void main(String[] args) throws Exception {
        GrpcCheck check = new GrpcCheck();
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        check.run();
    }

    private void run() throws Exception {
        for (Node node : nodes) {
            node.start();
        }
        nodes.forEach(node -> eventually(node::serves, node.name + " serves"));
        checkServer(nodes.get(0));
        try (Client<Counter> client = Clients.to(
                        nodes.stream().map(node -> "127.0.0.1:" + node.port).toArray(String[]::new))
                .dialer(new GrpcDialer())
                .tls(CERTS.resolve("worker"))
                .deadline(TIMEOUT)
                .connect(Counter.MACHINE)) {
            startCaller(() -> client.propose(new Counter.Add(1)).join().orThrow(), new AtomicLong());
            // On a small machine, a cold JVM under the full load can stall for longer than the election timeout.
            startCallers(1);
            nodes.forEach(this::awaitCalls);
            String leader = nodes.get(0).leader();
            startCallers(CALLERS - 1);
            for (Node node : nodes) {
                awaitCalls(node);
                require(node.leader().equals(leader), leader + " stays the leader");
            }
            System.out.println("with " + CALLERS + " callers on each node, all calls succeed, and " + leader
                    + " stays the leader");
            restartAll(leader);
            isOver = true;
            for (Thread caller : callers) {
                caller.join();
            }
            long sum = client.query(new Counter.Sum()).join().orThrow();
            require(failures.isEmpty(), "no call fails: " + failures.peek());
            require(
                    sum == acknowledged.get(),
                    "the sum " + sum + " equals the " + acknowledged + " acknowledged commands");
            System.out.println("each of the " + sum + " acknowledged commands was applied once");
        }
    }

    private static void checkServer(Node node) {
        String encoding =
                node.lastHeaders.get().get(Metadata.Key.of("grpc-encoding", Metadata.ASCII_STRING_MARSHALLER));
        require("gzip".equals(encoding), "answers are compressed");
        require(node.add(ONE, "wrong") == Status.Code.UNAUTHENTICATED, "a wrong token is refused");
        UnknownFieldSet.Field padding = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(new byte[GrpcApplication.MAX_MESSAGE_BYTES]))
                .build();
        Int64Value large = Int64Value.newBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(2, padding).build())
                .build();
        require(node.add(large, "secret") == Status.Code.RESOURCE_EXHAUSTED, "the customizer's size limit applies");
    }

    /** Begins with the leader, so that at least one leader stops. */
    private void restartAll(String leader) throws IOException, InterruptedException {
        isRestarting = true;
        int first = nodes.stream().map(node -> node.name).toList().indexOf(leader);
        for (int i = 0; i < nodes.size(); i++) {
            Node node = nodes.get((first + i) % nodes.size());
            node.stop();
            isStarting = true;
            node.start();
            eventually(node::serves, node.name + " serves again");
            isStarting = false;
            awaitCalls(node);
        }
    }

    private void startCallers(int perNode) {
        for (Node node : nodes) {
            for (int i = 0; i < perNode; i++) {
                startCaller(() -> node.call(CounterService.ADD, ONE, "secret"), node.calls);
            }
        }
    }

    private void startCaller(Runnable call, AtomicLong count) {
        Thread caller = new Thread(() -> {
            while (!isOver) {
                try {
                    call.run();
                    acknowledged.incrementAndGet();
                    count.incrementAndGet();
                } catch (RuntimeException e) {
                    // A call that has failed with UNAVAILABLE must have had no effect, which the final sum proves.
                    if (!isRestarting || Status.fromThrowable(e).getCode() != Status.Code.UNAVAILABLE) {
                        failures.add(e);
                    }
                    pause();
                }
                // The full load would leave a starting JVM too little of a small machine.
                if (isStarting) {
                    pause();
                }
            }
        });
        caller.setDaemon(true);
        caller.start();
        callers.add(caller);
    }

    private void awaitCalls(Node node) {
        long goal = node.calls.get() + 20 * CALLERS;
        eventually(() -> node.calls.get() >= goal || !failures.isEmpty(), node.name + " answers its callers");
        require(failures.isEmpty(), "no call fails: " + failures.peek());
    }

    private static void eventually(BooleanSupplier condition, String expectation) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            require(System.nanoTime() - end < 0, expectation);
            pause();
        }
    }

    private static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }

    private static void require(boolean holds, String expectation) {
        if (!holds) {
            throw new AssertionError("expected: " + expectation);
        }
    }
}
