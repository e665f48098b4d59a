package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.StartException;
import io.quorate.client.Clients;
import io.quorate.client.internal.ClientDialer;
import io.quorate.examples.kv.KvStore;
import io.quorate.examples.kv.KvTransaction;
import io.quorate.examples.kv.Reply;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.system.Certificates;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Connects as many clients as a node admits to the leader, cuts all their connections, and lets them reconnect at once.
 *
 * <p>A leader that gets no processor time is replaced, too. So the test runs alone, cuts one connection after another, and
 * limits the handshakes of TLS. The clients share the machine with the nodes, and could otherwise keep the leader waiting
 * for longer than the election timeout.
 */
@Tag("process")
@Tag("search")
@Isolated
class ClientCrowdTest {
    /** The default of {@code quorate.clients.max}. */
    private static final int MAX = 1_024;

    /** The clients that connect together while the crowd is built up. */
    private static final int GROUP = 32;

    /** The default of {@code quorate.transport-tcp.max-handshakes}. With TLS, twice as many clients dial at a time. */
    private static final int MAX_HANDSHAKES = 64;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final KvCall COUNT = new KvCall(KvCall.Op.INCR, "count", "");

    @TempDir
    Path directory;

    private final List<String> monitoringAddresses = new ArrayList<>();
    private final List<Client<KvStore>> clients = new ArrayList<>();
    private final List<WatchedDialer> dialers = new ArrayList<>();
    private long count;

    @AfterEach
    void closeClients() {
        clients.forEach(Client::close);
    }

    @ParameterizedTest(name = "{0}, certificates: {1}")
    @CsvSource({"omnipaxos, false", "raft, true"})
    void aFullNodeKeepsLeadingWhileAllClientsReconnectAndRefusesOneMore(String protocol, boolean hasCertificates)
            throws IOException {
        try (KvCluster cluster = new KvCluster(directory, protocol)) {
            Certificates certificates = new Certificates(directory, "kv");
            for (String node : cluster.names()) {
                start(
                        cluster,
                        node,
                        hasCertificates ? certificates.issue(Role.NODE, node).toString() : "");
            }
            cluster.awaitServing(TIMEOUT);
            Optional<String> leader = await().atMost(TIMEOUT).until(cluster::leader, Optional::isPresent);
            String address = cluster.host(leader.orElseThrow()).address();
            Optional<Path> certificate =
                    hasCertificates ? Optional.of(certificates.issue(Role.CLIENT, "worker")) : Optional.empty();
            DialGate gate = new DialGate(2 * MAX_HANDSHAKES);
            connectAll(address, certificate, gate);
            List<String> leaderChanges = leaderChanges();

            reconnectAll(gate, protocol + (hasCertificates ? " with certificates" : " with the secret"));

            assertThat(leaderChanges()).as(cluster::outputs).isEqualTo(leaderChanges);
            assertThat(cluster.leader()).isEqualTo(leader);
            assertThat(cluster.process(leader.orElseThrow()).output())
                    .contains("more than " + MAX_HANDSHAKES + " connections have no finished handshake");
            assertOneMoreIsRefused(address, certificate);
        }
    }

    /** A client that returns to its own address gives up its place for a moment, so a single attempt may be admitted. */
    private static void assertOneMoreIsRefused(String address, Optional<Path> certificate) throws IOException {
        Clients oneMore = Clients.to(address).deadline(Duration.ofSeconds(2)).dialer(dialer(certificate));
        String refusal = address + " refuses this client: it has " + MAX + " clients already, which is the limit"
                + " quorate.clients.max: use another node, close clients, or raise the limit (a retry can help)";
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(
                                () -> oneMore.connect(KvTransaction.MACHINE).close())
                        .isInstanceOfSatisfying(
                                StartException.class,
                                e -> assertThat(e.subject()).isEqualTo(StartException.Subject.REFUSED))
                        .hasMessage(refusal));
    }

    private void start(KvCluster cluster, String node, String certificate) {
        String monitoring = FreePorts.address();
        monitoringAddresses.add(monitoring);
        cluster.start(node, String.format(Locale.ROOT, """
            quorate.clients.allow { anonymous = [KvCommand], worker = [KvCommand] }
            quorate.transport-tcp.tls.directory = "%s"
            kv.monitoring = "%s"
            """, certificate, monitoring));
    }

    private static Dialer dialer(Optional<Path> certificate) throws IOException {
        return certificate.isPresent() ? new ClientDialer().certified(certificate.get()) : new ClientDialer();
    }

    /** Real clients would spread over all members. These come back to the same node, which is the worst case. */
    private void connectAll(String address, Optional<Path> certificate, DialGate gate) throws IOException {
        Clients settings = Clients.to(address).deadline(TIMEOUT);
        while (clients.size() < MAX) {
            for (int i = 0; i < GROUP; i++) {
                WatchedDialer dialer = new WatchedDialer(gate.before(dialer(certificate)), chosen -> address);
                dialers.add(dialer);
                clients.add(settings.dialer(dialer).open(KvTransaction.MACHINE));
            }
            assertEachIsServedOnce(clients.subList(clients.size() - GROUP, clients.size()));
        }
    }

    private void reconnectAll(DialGate gate, String description) {
        int before = attempts();
        gate.whileShut(() -> dialers.forEach(ClientCrowdTest::cutAndAwaitNextAttempt));
        long begin = System.nanoTime();
        assertEachIsServedOnce(clients);
        long millis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
        int attempts = attempts() - before;
        assertThat(attempts).isGreaterThanOrEqualTo(MAX);
        System.out.printf(
                Locale.ROOT,
                "%s: %d clients are served again after %d ms and %d attempts to connect%n",
                description,
                MAX,
                millis,
                attempts);
    }

    /** A client whose ping was answered too late waits at the gate already, and begins no further attempt. */
    private static void cutAndAwaitNextAttempt(WatchedDialer dialer) {
        dialer.cut();
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(TIMEOUT)
                .until(dialer::isDialling);
    }

    private int attempts() {
        return dialers.stream().mapToInt(WatchedDialer::attempts).sum();
    }

    private void assertEachIsServedOnce(List<Client<KvStore>> some) {
        List<CompletableFuture<Outcome<Reply>>> outcomes =
                some.stream().map(COUNT::send).toList();
        List<Long> results = outcomes.stream()
                .map(outcome -> ((Reply.Int) outcome.join().orThrow()).value())
                .sorted()
                .toList();
        assertThat(results)
                .isEqualTo(LongStream.rangeClosed(count + 1, count + some.size())
                        .boxed()
                        .toList());
        count += some.size();
    }

    /** Returns the line of the metric for each node. */
    private List<String> leaderChanges() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String address : monitoringAddresses) {
            try (InputStream metrics =
                    URI.create("http://" + address + "/metrics").toURL().openStream()) {
                lines.add(new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("quorate_leader_changes_total"))
                        .findFirst()
                        .orElseThrow());
            }
        }
        return lines;
    }
}
