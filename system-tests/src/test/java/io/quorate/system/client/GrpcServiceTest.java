package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.quorate.Quorate;
import io.quorate.QuorateModule;
import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.api.StartException;
import io.quorate.client.Clients;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.grpc.GrpcDialer;
import io.quorate.transport.grpc.GrpcService;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class GrpcServiceTest {
    private static final int THREADS = 4;
    private static final Bank.Deposit DEPOSIT = new Bank.Deposit("anna", 1);
    private static final MethodDescriptor<InputStream, InputStream> PAY = MethodDescriptor.newBuilder(
                    new Raw(), new Raw())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("shop.Shop/Pay")
            .build();
    private static final Metadata.Key<String> STAY_OPEN =
            Metadata.Key.of("stay-open", Metadata.ASCII_STRING_MARSHALLER);

    @TempDir
    Path directory;

    private final List<Host> hosts = new ArrayList<>();
    private final Set<String> handlerThreads = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<String> listenerThread = new CompletableFuture<>();

    private static final class Raw implements MethodDescriptor.Marshaller<InputStream> {
        @Override
        public InputStream stream(InputStream message) {
            return message;
        }

        @Override
        public InputStream parse(InputStream message) {
            return message;
        }
    }

    /** An application with a node, and with a service whose handler waits for a command. */
    private final class Host {
        private final ExecutorService pool =
                Executors.newFixedThreadPool(THREADS, task -> new Thread(task, "application"));
        private final Server shared;
        private final Replica<Bank> replica;
        private final ManagedChannel channel;
        private final String address;

        Host(int index, List<Integer> ports) throws IOException {
            address = "127.0.0.1:" + ports.get(index);
            Config config = config(index, ports);
            InetSocketAddress place = new InetSocketAddress("127.0.0.1", ports.get(index));
            NettyServerBuilder serverBuilder = NettyServerBuilder.forAddress(place)
                    .addService(ServerServiceDefinition.builder("shop.Shop")
                            .addMethod(PAY, this::handle)
                            .build());
            // @start region=service
            GrpcService service = new GrpcService();
            GrpcService.setExecutor(serverBuilder, pool); // instead of serverBuilder.executor(pool)
            Server server = serverBuilder.addService(service).build().start();
            Injector injector = Guice.createInjector(
                    QuorateModule.of(Bank.class, Bank.MACHINE, config),
                    binder -> binder.bind(GrpcService.class).toInstance(service));
            // @end region=service
            shared = server;
            replica = injector.getInstance(new Key<Replica<Bank>>() {});
            channel = NettyChannelBuilder.forAddress(place).usePlaintext().build();
        }

        private ServerCall.Listener<InputStream> handle(ServerCall<InputStream, InputStream> call, Metadata headers) {
            Context.current()
                    .addListener(
                            ended -> listenerThread.complete(
                                    Thread.currentThread().getName()),
                            Runnable::run);
            handlerThreads.add(Thread.currentThread().getName());
            Outcome<Long> outcome = replica.propose(DEPOSIT).join();
            if (headers.containsKey(STAY_OPEN)) {
                return new ServerCall.Listener<>() {};
            }
            call.close(Status.ABORTED.withDescription(outcome.getClass().getSimpleName()), new Metadata());
            return new ServerCall.Listener<>() {};
        }

        /** Returns the kind of the outcome, which the handler sends in its status. */
        CompletableFuture<String> pay() {
            CompletableFuture<String> outcome = new CompletableFuture<>();
            ClientCall<InputStream, InputStream> call = channel.newCall(PAY, CallOptions.DEFAULT);
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            outcome.complete(status.getDescription());
                        }
                    },
                    new Metadata());
            call.halfClose();
            return outcome;
        }

        Client<Bank> connect() {
            return Clients.to(address)
                    .dialer(new GrpcDialer(CredentialSource.none()))
                    .deadline(Members.TIMEOUT)
                    .connect(Bank.MACHINE);
        }
    }

    @AfterEach
    void closeHosts() {
        for (Host host : hosts) {
            host.channel.shutdownNow();
            host.replica.close();
            host.shared.shutdownNow();
            host.pool.shutdown();
        }
    }

    private Config config(int index, List<Integer> ports) {
        StringBuilder text = new StringBuilder("cluster = bank, protocol = raft, transport = grpc, node = n" + index
                + ", transport-grpc.tls.plain = accepted, clients.allow.anonymous = [Deposit], storage-file.directory = "
                + ConfigUtil.quoteString(directory.resolve("n" + index).toString()));
        for (int i = 0; i < ports.size(); i++) {
            text.append(", members.n" + i + " = \"127.0.0.1:" + ports.get(i) + "\"");
        }
        return ConfigFactory.parseString(text.toString()).atKey("quorate");
    }

    /** Starts a cluster, and returns its leader. */
    private Host start(int nodes) throws IOException {
        List<Integer> ports = Stream.generate(FreePorts::next).limit(nodes).toList();
        for (int i = 0; i < nodes; i++) {
            hosts.add(new Host(i, ports));
        }
        await().atMost(Members.TIMEOUT)
                .until(() -> hosts.stream()
                        .allMatch(host -> host.replica.propose(DEPOSIT).join() instanceof Outcome.Decided));
        return hosts.stream()
                .filter(host -> host.replica.status().role() == Role.LEADER)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aReplicaServesInTheServerOfItsApplication() throws IOException {
        Host host = start(1);
        try (Client<Bank> client = host.connect()) {
            assertThat(client.propose(new Bank.Deposit("bob", 3)).join().orThrow())
                    .isEqualTo(3);
            host.replica.close();
            assertThat(host.shared.isShutdown()).isFalse();
            assertThatThrownBy(() -> new GrpcDialer(CredentialSource.none()).dial(host.address, Members.TIMEOUT))
                    .hasCauseInstanceOf(ConnectException.class);
        }
    }

    /** The application's server may listen anywhere, and cannot present a certificate that the node has derived. */
    @Test
    void aReplicaInThatServerNeedsACertificateEvenOnLoopback() {
        Config config = config(0, List.of(FreePorts.next())).withoutPath("quorate.transport-grpc.tls.plain");
        assertThatThrownBy(() -> Quorate.builder()
                        .provide(GrpcService.class, new GrpcService())
                        .start(config, Bank.MACHINE))
                .isInstanceOf(StartException.class)
                .hasMessageContainingAll("must present a certificate", "quorate certs", "transport-grpc.tls.directory");
    }

    @Test
    void fourTimesAsManyCallersAsThreadsAllSucceed() throws IOException {
        Host leader = start(3);
        for (int round = 0; round < 5; round++) {
            List<CompletableFuture<String>> calls = hosts.stream()
                    .flatMap(host -> Stream.generate(host::pay).limit(4 * THREADS))
                    .toList();
            assertThat(CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new)))
                    .succeedsWithin(Members.TIMEOUT);
            assertThat(calls).extracting(CompletableFuture::join).containsOnly("Decided");
        }
        assertThat(leader.replica.status().role()).isEqualTo(Role.LEADER);
        assertThat(handlerThreads).containsOnly("application");
    }

    /** A listener that waited for a command there would block the messages that decide it. */
    @Test
    void aCancellationListenerDoesNotRunOnANetworkThread() throws IOException {
        ClientCall<InputStream, InputStream> call = start(1).channel.newCall(PAY, CallOptions.DEFAULT);
        Metadata headers = new Metadata();
        headers.put(STAY_OPEN, "true");
        call.start(new ClientCall.Listener<>() {}, headers);
        call.halfClose();
        await().atMost(Members.TIMEOUT).until(() -> !handlerThreads.isEmpty());

        call.cancel("the caller has left", null);

        assertThat(listenerThread).succeedsWithin(Members.TIMEOUT).asString().startsWith("grpc-default-executor");
    }

    @Test
    void aGracefulStopDecidesTheLastCommandsAndEndsDespitePeersAndClients() throws Exception {
        Host leader = start(3);
        try (Client<Bank> client = leader.connect()) {
            client.propose(DEPOSIT).join().orThrow();
            leader.shared.shutdown();
            await().during(Duration.ofSeconds(2))
                    .until(() -> leader.replica.propose(DEPOSIT).join().orThrow() > 0);
            assertThat(leader.shared.awaitTermination(8, TimeUnit.SECONDS)).isTrue();
        }
    }
}
