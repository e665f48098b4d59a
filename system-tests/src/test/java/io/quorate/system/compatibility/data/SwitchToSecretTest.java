package io.quorate.system.compatibility.data;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.system.compatibility.Baseline;
import io.quorate.system.sim.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows the procedures of {@code docs/tls.md} under load, beginning with baseline nodes without TLS. No write may fail.
 *
 * <p>The tests share their processes, because starting a JVM takes most of the time. At the deep level, each node has its own. They
 * do not inherit {@code QUORATE_SECRET}, and share a temporary home. The baseline's processes have {@code QUORATE_SECRET=none}.
 */
@Tag(Baseline.TAG)
class SwitchToSecretTest {
    private static final String PLAIN = "quorate.transport-tcp.tls.plain = accepted\n";
    private static final String[] ONLY_TLS = {"accepts only connections with TLS", "certificate or the secret"};
    private static final Map<String, String> NO_SECRET = Map.of("QUORATE_SECRET", "none");
    private static final Optional<Path> NONE = Optional.empty();
    private static final List<HostProcess> PROCESSES = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path home;

    private static List<HostProcess> old;
    private static List<HostProcess> upgraded;

    /** The same, but n3 runs the baseline, which keeps the way back open. */
    private static List<HostProcess> returnable;
    /** These two run the commands and the clients. */
    private static HostProcess oldUser;

    private static HostProcess user;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Cluster cluster;
    private BusyCluster busy;
    private String transport = "tcp";

    @BeforeAll
    static void launch() throws IOException {
        Build release = Build.of(Baseline.newest());
        Build present = release.upgraded().with(Setup.HOME);
        old = launchForNodes(release, NO_SECRET);
        upgraded = launchForNodes(present, Map.of());
        oldUser = Level.isDeep() ? launch(release, NO_SECRET) : old.get(0);
        user = launch(present, Map.of());
        returnable = List.of(upgraded.get(0), upgraded.get(1), launch(release.with(Setup.HOME), Map.of()));
        PROCESSES.forEach(process -> process.assertRuns(process.build()));
    }

    private static List<HostProcess> launchForNodes(Build build, Map<String, String> variables) throws IOException {
        return Level.isDeep()
                ? List.of(launch(build, variables), launch(build, variables), launch(build, variables))
                : Collections.nCopies(3, launch(build, variables));
    }

    private static HostProcess launch(Build build, Map<String, String> variables) throws IOException {
        Path log = home.resolve(build.name() + "-" + PROCESSES.size() + ".log");
        HostProcess process = new HostProcess(build, log, variables);
        PROCESSES.add(process);
        return process;
    }

    @AfterEach
    void endLoad() {
        if (busy != null) {
            busy.close();
        }
    }

    @AfterAll
    static void endProcesses() {
        PROCESSES.forEach(HostProcess::kill);
    }

    static List<String> raftFirst() {
        return Level.protocols("raft");
    }

    static Stream<Arguments> protocolsAndTransports() {
        return Stream.of(Arguments.of("raft", "tcp"), Arguments.of("omnipaxos", "grpc"))
                .limit(Level.isDeep() ? 2 : 1);
    }

    static List<String> omnipaxosFirst() {
        return Level.protocols("omnipaxos");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("raftFirst")
    void aLoopbackClusterSwitchesToTheHomeSecretAndBack(String protocol) throws IOException {
        start(protocol, old, node -> PLAIN);

        switchAndReturn(node -> "", "", NONE);

        assertThat(home.resolve(".quorate/secret")).exists();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("omnipaxosFirst")
    void aClusterBeyondLoopbackSwitchesToASecretDirectoryAndBack(String protocol) throws IOException {
        Function<Node, String> bind =
                node -> "quorate.transport-tcp.bind = \"" + node.address().replace("127.0.0.1", "0.0.0.0") + "\"\n";
        start(protocol, old, node -> bind.apply(node) + PLAIN);
        Path secret = directory.resolve("tls");
        quorate(user, "secret", secret);
        Node first = cluster.node(1);
        busy.stop(first);
        first.useSettings(bind.apply(first));
        assertThatThrownBy(() -> first.start(upgraded.get(0)))
                .hasMessageContainingAll("n1 has no secret and no certificate", "docs/tls.md");
        first.useSettings(bind.apply(first) + PLAIN);
        first.start(old.get(0));
        cluster.awaitService();
        busy.add(first);

        switchAndReturn(bind, tls(secret), Optional.of(secret));
    }

    /**
     * @param own the settings that a node has throughout
     * @param secret the setting that names the secret, if one is needed
     * @param credentials the directory for clients and commands, if one is needed
     */
    private void switchAndReturn(Function<Node, String> own, String secret, Optional<Path> credentials)
            throws IOException {
        Function<Node, String> both = node -> own.apply(node) + secret + PLAIN;
        Caller plainClient = busy.add(connect(oldUser, NONE));

        busy.restartOneByOne(returnable, both, () -> {
            compareStates(oldUser, NONE);
            compareStates(user, credentials);
            assertThatThrownBy(() -> admin(user, cluster.node(2), credentials, "status"))
                    .hasMessageContaining("perhaps it runs without TLS");
        });
        Caller client = busy.add(connect(user, credentials));
        busy.stop(plainClient);
        busy.restartOneByOne(returnable, node -> own.apply(node) + secret, () -> compareStates(user, credentials));

        assertThatThrownBy(() -> connect(oldUser, NONE)).hasMessageContainingAll(ONLY_TLS);
        for (Node node : cluster.nodes()) {
            assertThatThrownBy(() -> admin(oldUser, node, NONE, "status")).hasMessageContainingAll(ONLY_TLS);
        }

        busy.restartOneByOne(returnable, both, () -> {});
        busy.add(connect(oldUser, NONE));
        busy.stop(client);
        busy.restartOneByOne(old, node -> own.apply(node) + PLAIN, () -> compareStates(oldUser, NONE));
        busy.finish();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("omnipaxosFirst")
    void aNodeThatSkipsTheFirstStepNamesItWhileTheOthersServe(String protocol) throws IOException {
        String remedy =
                "it runs without TLS. To upgrade a running cluster, first set transport-tcp.tls.plain = accepted";
        start(protocol, old, node -> PLAIN);
        busy.add(connect(oldUser, NONE));
        Node first = cluster.node(1);

        busy.stop(first);
        first.useSettings("");
        first.start(upgraded.get(0));

        first.await("names the remedy", status -> status.health().contains(remedy));
        busy.awaitWrites();
        assertThat(first.status().serves()).isFalse();
        assertThat(first.adminStatus(user)).contains(remedy);

        first.useSettings(PLAIN);
        first.restart();
        first.await("serves", status -> status.serves() && !status.health().contains("TLS"));
        busy.add(first);
        busy.finish();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("raftFirst")
    void aClusterWithCertificatesNeedsNoStep(String protocol) throws IOException {
        Path certs = directory.resolve("certs");
        quorate(oldUser, "certs", certs, "n1", "n2", "n3", "--admin=anna", "--client=worker", "--cluster=orders");
        Function<Node, String> settings = node -> tls(certs.resolve(node.name()));
        start(protocol, old, settings);
        busy.add(connect(oldUser, Optional.of(certs.resolve("worker"))));
        busy.add(connect(user, Optional.of(certs.resolve("worker"))));

        busy.restartOneByOne(upgraded, settings, () -> {
            compareStates(oldUser, Optional.of(certs.resolve("anna")));
            compareStates(user, Optional.of(certs.resolve("anna")));
        });

        busy.finish();
    }

    /** The baseline's programs take part with certificates that are issued from the secret. */
    @ParameterizedTest(name = "{0} over {1}")
    @MethodSource("protocolsAndTransports")
    void aRotationKeepsAllClientsAndLocksTheOldSecretOut(String protocol, String transport) throws IOException {
        this.transport = transport;
        String before = quorate(user, "secret").strip();
        String after = quorate(user, "secret").strip();
        List<Path> holders =
                Stream.of("n1", "n2", "n3", "client").map(directory::resolve).toList();
        Path issuer = directory.resolve("issuer");
        distribute(holders, before);
        issue(issuer, before);
        Path stolen = issue(directory.resolve("stolen"), before);
        Function<Node, String> settings = node -> tls(directory.resolve(node.name()));
        start(protocol, upgraded, settings);
        busy.add(connect(user, Optional.of(directory.resolve("client"))));
        busy.add(connect(user, Optional.of(issuer.resolve("worker"))));
        busy.add(connect(oldUser, Optional.of(issuer.resolve("worker"))));
        compareStates(oldUser, Optional.of(issuer.resolve("anna")));

        distribute(holders, before, after);
        awaitAnswer("serving", after, before);

        issue(issuer, after, before);
        distribute(holders, after, before);
        awaitAnswer("serving", after);

        distribute(holders, after);
        awaitAnswer("uses another secret", before, after);

        // The thief trusts the new CA, which is public, so only the nodes can refuse.
        Files.writeString(stolen.resolve("worker/ca.pem"), Files.readString(issuer.resolve("worker/ca.pem")));
        assertThatThrownBy(() -> connect(user, Optional.of(stolen))).hasMessageContaining("uses another secret");
        assertThatThrownBy(() -> connect(user, Optional.of(stolen.resolve("worker"))))
                .hasMessageContaining("refuses the certificate of this end");

        // Until now, the certificates came with both CAs. The restart makes their holders connect again.
        issue(issuer, after);
        busy.restartOneByOne(upgraded, settings, () -> {});
        compareStates(oldUser, Optional.of(issuer.resolve("anna")));
        busy.finish();
    }

    @Tag("search")
    @Test
    void aSecretInTheVariableIsRotatedWithThreeRollingRestarts() throws IOException {
        String before = quorate(user, "secret").strip();
        String after = quorate(user, "secret").strip();
        HostProcess first = launchWithSecrets(before);
        start("raft", Collections.nCopies(3, first), node -> "");
        Caller client = busy.add(connect(first, NONE));

        for (String secrets : List.of(before + "," + after, after + "," + before, after)) {
            HostProcess next = launchWithSecrets(secrets);
            busy.restartOneByOne(Collections.nCopies(3, next), node -> "", () -> {});
            Caller previous = client;
            client = busy.add(connect(next, NONE));
            busy.stop(previous);
        }

        assertThatThrownBy(() -> connect(first, NONE)).hasMessageContaining("uses another secret");
        busy.finish();
    }

    private static HostProcess launchWithSecrets(String secrets) throws IOException {
        return launch(user.build(), Map.of("QUORATE_SECRET", secrets));
    }

    private static void distribute(List<Path> holders, String... secrets) throws IOException {
        for (Path holder : holders) {
            Path draft = Files.write(Files.createDirectories(holder).resolve("draft"), List.of(secrets));
            Files.move(draft, holder.resolve("secret"), ATOMIC_MOVE);
        }
    }

    private static Path issue(Path issuer, String... secrets) throws IOException {
        distribute(List.of(issuer), secrets);
        quorate(user, "certs", issuer, "--client=worker", "--admin=anna");
        return issuer;
    }

    /** Waits until each node has read its file, which shows in its answer to an administrator with these secrets. */
    private void awaitAnswer(String answer, String... secrets) throws IOException {
        Path own = directory.resolve("operator");
        distribute(List.of(own), secrets);
        for (Node node : cluster.nodes()) {
            node.await("answers '" + answer + "'")
                    .until(() -> attempt(user, node, Optional.of(own), "status"), text -> text.contains(answer));
        }
        busy.awaitWrites();
    }

    private void start(String protocol, List<HostProcess> hosts, Function<Node, String> settings) throws IOException {
        String rights = "quorate.clients.allow.worker = [ledger]\n";
        cluster = Cluster.create(directory, "orders", protocol, Application.EVERYDAY, rights);
        cluster.useTransport(transport);
        busy = new BusyCluster(cluster, hosts, settings);
    }

    private String tls(Path credentials) {
        return "quorate.transport-" + transport + ".tls.directory = \"" + credentials + "\"\n";
    }

    private Caller connect(HostProcess process, Optional<Path> credentials) {
        return RemoteClient.connect(cluster, process, transport, credentials);
    }

    /** Asks n1, which is the first node to be restarted. */
    private void compareStates(HostProcess process, Optional<Path> credentials) {
        Node first = cluster.node(1);
        assertThat(first.await("compares the states")
                        .until(
                                () -> attempt(process, first, credentials, "check"),
                                text -> text.matches(".*states (differ|are equal).*")))
                .contains("all states are equal");
    }

    private static String attempt(HostProcess process, Node node, Optional<Path> credentials, String command) {
        try {
            return admin(process, node, credentials, command);
        } catch (AssertionError e) {
            return e.getMessage();
        }
    }

    private static String admin(HostProcess process, Node node, Optional<Path> credentials, String command) {
        List<String> words = node.admin(command);
        credentials.ifPresent(place -> words.add("--tls=" + place));
        return process.ask(words);
    }

    private static String quorate(HostProcess process, Object... arguments) {
        return process.ask(Stream.concat(Stream.of("quorate"), Stream.of(arguments))
                .map(String::valueOf)
                .toList());
    }
}
