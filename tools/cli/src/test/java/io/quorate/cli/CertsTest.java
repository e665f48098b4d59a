package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigUtil;
import io.quorate.api.Outcome;
import io.quorate.spi.support.HostPort;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Makes certificates, and runs a cluster with them. */
@Tag("slow")
final class CertsTest {
    private static final Pattern END = Pattern.compile("certificate valid until (\\S+)");

    @TempDir
    private Path directory;

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorate");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void recordLog() {
        log.start();
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(log);
    }

    @AfterEach
    void stopRecording() {
        logger.detachAppender(log);
        logger.setAdditive(true);
        logger.setLevel(null);
    }

    private String run(int exitCode, String... args) {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out);
        assertThat(Main.commandLine().setOut(writer).setErr(writer).execute(args))
                .as("%s", out)
                .isEqualTo(exitCode);
        return out.toString();
    }

    private String certs(int exitCode, String... more) {
        List<String> args =
                new ArrayList<>(List.of("certs", directory.resolve("certs").toString()));
        args.addAll(List.of(more));
        return run(exitCode, args.toArray(new String[0]));
    }

    private String admin(int exitCode, AdminNodes nodes, String node, String owner, String... more) {
        List<String> args = new ArrayList<>(List.of("admin", "--connect", nodes.address(node)));
        if (!owner.isEmpty()) {
            args.addAll(
                    List.of("--tls", directory.resolve("certs").resolve(owner).toString()));
        }
        args.addAll(List.of(more));
        return run(exitCode, args.toArray(new String[0]));
    }

    /** Runs in its own process, because only the environment turns the secret off. */
    private static String plainStatus(int exitCode, AdminNodes nodes, String node) throws IOException {
        Child.Result result = Child.java(Main.class)
                .add("admin", "--connect", nodes.address(node), "status")
                .with(Map.of("QUORATE_SECRET", "none"))
                .run();
        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
        return result.output();
    }

    @Test
    void aSecretIsPrintedOrWrittenButNeverReplaced() throws IOException {
        assertThat(run(0, "secret")).matches("\\S{44}\n").isNotEqualTo(run(0, "secret"));
        Path file = directory.resolve("certs/secret");
        String answer = run(0, "secret", file.getParent().toString());
        String secret = Files.readString(file);
        assertThat(answer).contains(file.toString()).doesNotContain(secret.strip());
        assertThat(run(2, "secret", file.getParent().toString())).contains("has a secret already");
        assertThat(file).hasContent(secret);
    }

    @Test
    void aSecretIssuesCertificatesForItsCluster() throws IOException {
        Path certs = directory.resolve("certs");
        run(0, "secret", certs.toString());
        assertThat(certs(0, "--admin", "anna", "--client", "worker"))
                .contains("quorate://*/admin/anna", "quorate://*/client/worker")
                .doesNotContain("the new authority");
        assertThat(certs(2, "--client", "secret")).contains("reserved");
        try (AdminNodes nodes = new AdminNodes(directory, "raft")) {
            nodes.configure("transport-tcp.tls.directory = " + ConfigUtil.quoteString(certs.toString()));
            List.of("n1", "n2", "n3").forEach(nodes::start);
            nodes.write("n1");
            assertThat(admin(0, nodes, "n1", "anna", "status")).doesNotContain("valid until");
            admin(0, nodes, "n1", ".", "status");
            assertThat(admin(1, nodes, "n1", "worker", "status")).contains("only administrators");
            assertThat(admin(1, nodes, "n1", "", "status")).contains("uses another secret");
            admin(0, nodes, "n1", "", "--config", nodes.file("n1").toString(), "status");
        }
    }

    /** The nodes would refuse renewed certificates from the secret. */
    @Test
    void aLaterSecretDoesNotReplaceTheAuthority() throws IOException {
        certs(0, "n1", "--cluster", "orders");
        run(0, "secret", directory.resolve("certs").toString());
        assertThat(certs(0)).contains("quorate://orders/node/n1");
        Files.move(directory.resolve("certs/authority"), directory.resolve("safe"));
        assertThat(certs(2)).contains("authority is missing");
    }

    @Test
    void theCommandLineIsChecked() {
        assertThat(certs(2, "n1")).contains("--cluster is missing");
        assertThat(certs(2, "--cluster", "orders")).contains("name at least one node, administrator or client");
        assertThat(certs(2, "N1", "--cluster", "orders")).contains("not a node name");
        assertThat(certs(2, "authority", "--cluster", "orders")).contains("reserved");
        assertThat(certs(2, "n1", "--admin", "n1", "--cluster", "orders")).contains("choose another name");
        assertThat(certs(0, "n1", "--admin", "anna,ben", "--cluster", "orders"))
                .contains("the new authority", "quorate://orders/node/n1", "quorate://orders/admin/ben");
        assertThat(certs(2, "n1", "--cluster", "other")).contains("has the certificates of cluster 'orders'");
        assertThat(certs(0, "anna")).contains("quorate://orders/admin/anna").doesNotContain("n1", "the new authority");
    }

    @Test
    void aClientKeepsItsRole() {
        assertThat(certs(0, "n1", "--admin", "anna", "--client", "worker,audit", "--cluster", "orders"))
                .contains("quorate://orders/client/worker", "quorate://orders/client/audit");
        assertThat(certs(0, "worker")).contains("quorate://orders/client/worker");
        assertThat(certs(2, "--admin", "worker")).contains("there is a client with the name worker");
        assertThat(certs(2, "--client", "anna")).contains("there is an administrator with the name anna");
        assertThat(certs(2, "n2", "--client", "n2")).contains("there is a node with the name n2");
    }

    /** The nodes would refuse each other while the certificates of a new authority are copied to them. */
    @Test
    void aRenewalNeedsTheAuthority() throws IOException {
        certs(0, "n1", "--cluster", "orders");
        Files.move(directory.resolve("certs/authority"), directory.resolve("safe"));
        assertThat(certs(2)).contains("authority is missing");
        assertThat(directory.resolve("certs/n1/ca.pem")).hasSameTextualContentAs(directory.resolve("safe/ca.pem"));
    }

    /**
     * Everything that an operator does with certificates, while clients use the cluster. The clusters of other tests write
     * to the same log, so no other test may use this administrator's name.
     */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aClusterRunsWithCertificatesAndRenewsThem(String protocol) throws IOException {
        certs(0, "n1", "n2", "n3", "--admin", "rita", "--cluster", "orders", "--days", "20");
        try (AdminNodes nodes = new AdminNodes(directory, protocol)) {
            nodes.encrypt(directory.resolve("certs"), "refused");
            nodes.start("n1");
            nodes.start("n2");
            nodes.start("n3");
            nodes.write("n1");
            assertThat(admin(1, nodes, "n1", "", "status")).contains("uses another secret or CA", "--tls");
            assertThat(admin(1, nodes, "n1", "n2", "status")).contains("only administrators");
            String status = admin(0, nodes, "n1", "rita", "status");
            assertThat(status).contains("note: the certificate of n1 ends on", "in 19 days: renew it");
            assertThat(admin(1, nodes, "n1", "rita", "reconfigure", "--learners", "n3"))
                    .containsPattern("quorate admin --tls .*rita'? --connect \\S+ reconfigure --voters n1,n2 --retain");
            admin(0, nodes, "n1", "rita", "transfer", nodes.follower());
            assertThat(logged("administration request from rita at"))
                    .singleElement()
                    .asString()
                    .contains(": transfer n");
            renewUnderLoad(nodes, end(status));
            assertThat(admin(0, nodes, "n1", "rita", "status")).doesNotContain("renew it");
        }
    }

    /** The command runs in its own process, because the password is in its environment. */
    @Test
    @Tag("search")
    void anAdministratorUsesAKeyStoreFromOpenssl() throws Exception {
        assumeTrue(execute("", "sh", "-c", "command -v openssl").contains("openssl"), "openssl is not installed");
        certs(0, "n1", "n2", "n3", "--admin", "anna", "--cluster", "orders");
        execute(
                "only-for-tests",
                "sh",
                "-c",
                "cd certs/anna && openssl pkcs12 -export -inkey key.pem -in cert.pem -certfile ca.pem"
                        + " -passout env:QUORATE_TLS_PASSWORD -out ../../anna.p12");
        try (AdminNodes nodes = new AdminNodes(directory, "raft")) {
            nodes.encrypt(directory.resolve("certs"), "refused");
            nodes.start("n1");
            nodes.start("n2");
            nodes.start("n3");
            nodes.write("n1");
            String[] status = Child.java(Main.class)
                    .add("admin", "--connect", nodes.address("n1"), "--tls", "anna.p12", "status")
                    .builder()
                    .command()
                    .toArray(String[]::new);
            assertThat(execute("only-for-tests", status)).containsPattern(END);
            assertThat(execute("hunter2", status))
                    .contains("the variable QUORATE_TLS_PASSWORD does not open anna.p12")
                    .doesNotContain("hunter2");
        }
    }

    private String execute(String password, String... command) throws IOException, InterruptedException {
        try (Child child = Child.command(command)
                .in(directory)
                .with(Map.of("QUORATE_TLS_PASSWORD", password))
                .start(Files.createTempFile(directory, "output", ".log"))) {
            Process process = child.process();
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            return child.output();
        }
    }

    /** A program on the machine of the leader begins handshakes all the time, and has no certificate. */
    @Test
    @Tag("search")
    void aStormOfHandshakesDoesNotStopTheCluster() throws Exception {
        certs(0, "n1", "n2", "n3", "--cluster", "orders");
        try (AdminNodes nodes = new AdminNodes(directory, "raft")) {
            nodes.encrypt(directory.resolve("certs"), "refused");
            nodes.start("n1");
            nodes.start("n2");
            nodes.start("n3");
            nodes.write("n1");
            HostPort leader = HostPort.parse(nodes.address(nodes.leader()));
            FutureTask<Integer> storm = new FutureTask<>(() -> knock(leader, 100));
            new Thread(storm, "storm").start();
            while (!storm.isDone()) {
                for (String node : List.of("n1", "n2", "n3")) {
                    assertThat(nodes.propose(node).toCompletableFuture().join()).isInstanceOf(Outcome.Decided.class);
                }
            }
            assertThat(storm.get()).as("accepted strangers").isZero();
        }
    }

    /** Returns the number of handshakes that succeed. */
    private static int knock(HostPort place, int count) throws IOException {
        int accepted = 0;
        for (int i = 0; i < count; i++) {
            try (Socket socket = SSLSocketFactory.getDefault().createSocket(place.host(), place.port())) {
                ((SSLSocket) socket).startHandshake();
                accepted++;
            } catch (SSLException e) {
                // This program does not know the authority of the node, so the handshake ends in its middle.
            }
        }
        return accepted;
    }

    /** The nodes restart one by one: first to accept both, and then only TLS. */
    @Test
    void aRunningClusterIsSwitchedToTls() throws IOException {
        certs(0, "n1", "n2", "n3", "--admin", "anna", "--cluster", "orders");
        try (AdminNodes nodes = new AdminNodes(directory, "raft")) {
            nodes.usePlaintext();
            nodes.start("n1");
            nodes.start("n2");
            nodes.start("n3");
            nodes.write("n1");
            for (String plain : List.of("accepted", "refused")) {
                nodes.encrypt(directory.resolve("certs"), plain);
                for (String node : List.of("n1", "n2", "n3")) {
                    nodes.stop(node);
                    nodes.write(node.equals("n1") ? "n2" : "n1");
                    nodes.start(node);
                    nodes.write(node);
                    if (plain.equals("accepted") && node.equals("n1")) {
                        Awaitility.await()
                                .atMost(AdminNodes.TIMEOUT)
                                .untilAsserted(() -> assertThat(admin(0, nodes, "n1", "anna", "status"))
                                        .contains("note: n1 connects to [n2, n3] without TLS"));
                        assertThat(plainStatus(0, nodes, "n2")).doesNotContain("without TLS");
                    }
                }
                String status = admin(0, nodes, "n1", "anna", "status");
                assertThat(status).doesNotContain("without TLS");
                assertThat(status.contains("note: n1 still accepts plaintext"))
                        .as(status)
                        .isEqualTo(plain.equals("accepted"));
                plainStatus(plain.equals("accepted") ? 0 : 1, nodes, "n1");
                admin(0, nodes, "n1", "anna", "status");
            }
        }
    }

    /** Each node opens its two connections again. Meanwhile, no command fails. */
    private void renewUnderLoad(AdminNodes nodes, String before) {
        long connected = connections(nodes);
        certs(0);
        List<CompletionStage<Outcome<Long>>> outcomes = new ArrayList<>();
        Awaitility.await("six new connections").atMost(AdminNodes.TIMEOUT).until(() -> {
            List.of("n1", "n2", "n3").forEach(node -> outcomes.add(nodes.propose(node)));
            return connections(nodes) >= connected + 6 && outcomes.size() > 20;
        });
        for (String node : List.of("n1", "n2", "n3")) {
            assertThat(end(admin(0, nodes, node, "rita", "status"))).isNotEqualTo(before);
        }
        assertThat(outcomes)
                .hasSizeGreaterThan(20)
                .extracting(outcome ->
                        outcome.toCompletableFuture().join().getClass().getSimpleName())
                .containsOnly("Decided");
    }

    /** Counts the connections to these nodes. The clusters of other tests write to the same log. */
    private long connections(AdminNodes nodes) {
        return Stream.of("n1", "n2", "n3")
                .flatMap(node -> logged("connected to " + node + " at " + nodes.address(node)).stream())
                .count();
    }

    private List<String> logged(String begin) {
        synchronized (log) {
            return log.list.stream()
                    .map(ILoggingEvent::getFormattedMessage)
                    .filter(line -> line.startsWith(begin))
                    .toList();
        }
    }

    private static String end(String status) {
        Matcher end = END.matcher(status);
        assertThat(end.find()).as(status).isTrue();
        return end.group(1);
    }
}
