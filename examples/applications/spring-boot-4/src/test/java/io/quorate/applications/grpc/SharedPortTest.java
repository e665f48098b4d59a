package io.quorate.applications.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Int64Value;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.micrometer.core.instrument.binder.grpc.GrpcServerObservationContext;
import io.micrometer.observation.ObservationRegistry;
import io.quorate.api.Client;
import io.quorate.api.Replica;
import io.quorate.applications.Counter;
import io.quorate.applications.CounterController;
import io.quorate.client.Clients;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.Credentials;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.grpc.GrpcDialer;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs {@link GrpcApplication} as a cluster of one node. */
class SharedPortTest {
    private final int port = FreePorts.next();
    private final String address = "127.0.0.1:" + port;
    private Certificates certificates;
    private Credentials worker;
    private Credentials node;
    private ConfigurableApplicationContext application;
    private Replica<Counter> replica;

    @TempDir
    Path directory;

    @BeforeEach
    void issueCertificates() {
        certificates = new Certificates(directory);
        worker = certificates.issue(CertifiedName.Role.CLIENT, "worker", 30);
        node = certificates.issue(CertifiedName.Role.NODE, "n1", 30);
    }

    @AfterEach
    void stop() {
        application.close();
    }

    @Test
    void onlyTheApplicationsOwnCallsAreObserved() {
        start();
        Set<String> observed = ConcurrentHashMap.newKeySet();
        application
                .getBean(ObservationRegistry.class)
                .observationConfig()
                .observationHandler(context ->
                        context instanceof GrpcServerObservationContext call && observed.add(call.getServiceName()));

        assertThat(add()).isEqualTo(1);
        assertThat(sum()).isEqualTo(1);

        assertThat(observed).containsExactly("counter.Counter");
    }

    @Test
    void aClosedReplicaSendsItsCallersToAnotherNode() {
        start();
        add();

        replica.close();

        assertThatThrownBy(this::add).hasMessageStartingWith("UNAVAILABLE");
        assertThatThrownBy(new CounterController(replica).add(1)::join).hasMessageContaining("503");
    }

    @Test
    void thePortPresentsARenewedCertificate() throws IOException {
        start();
        assertThat(presentedExpiry()).isEqualTo(node.until());

        Credentials renewed = certificates.issue(CertifiedName.Role.NODE, "n1", 90);

        await().pollInterval(Duration.ofSeconds(2))
                .atMost(Duration.ofMinutes(3))
                .until(() -> presentedExpiry().equals(renewed.until()));
        assertThat(sum()).isZero();
    }

    @SuppressWarnings("unchecked") // The application has only this replica.
    private void start() {
        Stream<String> settings = Stream.of(
                "spring.config.name=none",
                "spring.main.web-application-type=none",
                "spring.grpc.server.address=127.0.0.1",
                "spring.grpc.server.port=" + port,
                "spring.grpc.server.ssl.bundle=renewing",
                "spring.grpc.server.ssl.client-auth=require",
                "logging.level.root=warn",
                "counter.token=secret",
                "quorate.cluster=counter",
                "quorate.node=n1",
                "quorate.protocol=raft",
                "quorate.transport=grpc",
                "quorate.members.n1=" + address,
                "quorate.storage-file.directory=" + directory.resolve("data"),
                "quorate.transport-grpc.tls.directory=" + directory.resolve("n1"),
                "quorate.clients.allow.worker=Sum");
        application = SpringApplication.run(
                GrpcApplication.class, settings.map("--"::concat).toArray(String[]::new));
        replica = application.getBean(Replica.class);
        await().atMost(Duration.ofMinutes(1)).until(() -> replica.status().canServe());
    }

    private long add() {
        Metadata headers = new Metadata();
        headers.put(TokenInterceptor.HEADER, "Bearer secret");
        ManagedChannel channel = Grpc.newChannelBuilder(address, Certificates.ofCaller(worker))
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .build();
        try {
            return ClientCalls.blockingUnaryCall(channel, CounterService.ADD, CallOptions.DEFAULT, Int64Value.of(1))
                    .getValue();
        } finally {
            channel.shutdownNow();
        }
    }

    private long sum() {
        Clients clients = Clients.to(address).tls(directory.resolve("worker"));
        try (Client<Counter> client =
                clients.dialer(new GrpcDialer()).deadline(Duration.ofMinutes(1)).connect(Counter.MACHINE)) {
            return client.query(new Counter.Sum()).join().orThrow();
        }
    }

    private Instant presentedExpiry() throws IOException {
        try (SSLSocket socket = worker.over(new Socket("127.0.0.1", port))) {
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getNotAfter()
                    .toInstant();
        }
    }
}
