package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.admin.AdminClient;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.spi.plugin.Dialer;
import io.quorate.system.history.Linearizability;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three voters and two standbys in real processes, under load. The only work of an operator is to change the protocol.
 * The test prints the time of each repair, and {@code AutopilotTest} bounds it in virtual time.
 */
@Tag("process")
@Tag("search")
class SelfRepairTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
    private static final String AUTOPILOT = "autopilot { voters = 3, replace-after = 5s }\n";
    /** A standby must be steady for 10 s before it takes the vote of a dead voter. */
    private static final Duration CALM = Duration.ofSeconds(11);

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Pattern TOLERANCE = Pattern.compile("(?m)^quorate_failure_tolerance\\S* (\\d+)");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private Machines machines;
    private Path withMembers;
    private Path withJoin;
    private int lastName = NODES.size();

    @BeforeEach
    void writeFiles() throws IOException {
        machines = new Machines(root);
        String members = NODES.stream()
                .limit(3)
                .map(node -> node + " = \"" + machines.address(node) + "\"")
                .collect(Collectors.joining(", "));
        withMembers = machines.file("members.conf", AUTOPILOT + "protocol = omnipaxos, members { " + members + " }");
        withJoin = machines.file("join.conf", AUTOPILOT + "join = \"kv.test:" + machines.transport + "\"");
    }

    @AfterEach
    void stop() {
        machines.close();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void theClusterOutlivesAllItsMachines() throws IOException, InterruptedException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        for (String node : NODES) {
            machines.start(node, withMembers);
        }
        NODES.forEach(node -> waitUntil(node + " is ready", () -> machines.admitIfReady(node)));
        try (BalancedClients clients = new BalancedClients(machines)) {
            killTheLeader();
            deleteTheDirectoryOfAVoter();
            replaceAllMachines(false);
            changeProtocol("raft");
            killTheLeader();
            replaceAllMachines(false);
            replaceAllMachines(true);
            changeProtocol("omnipaxos");
            replaceAllMachines(true);
            waitUntil("the machines are the members", this::isComplete);
            clients.stop();

            System.out.println(clients.history.size() + " commands, of which the slowest took "
                    + clients.slowest().toMillis() + " ms");
            Linearizability.check(clients.history, new KvCall.Rules()).orThrow();
            assertThat(clients.failures).isEmpty();
            assertThat(clients.history.size()).isGreaterThan(1_000);
        }
        assertThat(admin().check().isEqual()).as("all replicas are equal").isTrue();
    }

    /** Nobody is replaced meanwhile, because {@code replace-after} has its default. */
    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void aVoterThatRestartsAtAnotherAddressVotesAgain() throws IOException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        for (Path file : List.of(withMembers, withJoin)) {
            Files.writeString(file, "quorate.autopilot.replace-after = 5m\n", StandardOpenOption.APPEND);
        }
        Files.writeString(
                withMembers, "quorate.join = \"kv.test:" + machines.transport + "\"\n", StandardOpenOption.APPEND);
        for (String node : NODES.subList(0, 3)) {
            machines.start(node, withMembers);
        }
        machines.names().forEach(node -> waitUntil(node + " is ready", () -> machines.admitIfReady(node)));

        machines.kill("n3");
        machines.start("n13", "n3", withJoin);

        waitUntil("n3 is ready at its new address", () -> machines.admitIfReady("n13"));
        assertThat(configuration().voters()).anyMatch(voter -> voter.address().equals(machines.address("n13")));
        machines.kill("n2");
        waitUntil(
                "n1 and n3 decide a change",
                () -> admin().change(
                                        new ChangeRequest.Reconfigure(
                                                configuration().withMetadata(Map.of("moved", "n3"))),
                                        step -> {})
                        instanceof Change.Result.Done);
    }

    /** The killed node returns with its directory, and becomes a standby. */
    private void killTheLeader() throws IOException {
        await().during(CALM).atMost(TIMEOUT).until(this::isComplete);
        String leader = status().leader().orElseThrow().text();
        machines.kill(leader);
        waitUntil(
                "the tolerance is back after the leader " + leader + " was killed",
                () -> !voters().contains(leader) && machines.names().stream().allMatch(this::toleratesOneFailure));
        start(leader, withMembers);
    }

    private void deleteTheDirectoryOfAVoter() throws IOException {
        String voter = voters().get(0);
        machines.deleteDirectory(voter);
        waitUntil(
                voter + " has noticed the loss of its directory",
                () -> machines.page(voter, "/health/live").isEmpty());
        machines.kill(voter);
        machines.deleteDirectory(voter);
        start(voter, withMembers);
    }

    /** Destroys the next machine as soon as the successor of the last one is ready. */
    private void replaceAllMachines(boolean hasNewNames) throws IOException {
        for (String node : machines.names()) {
            machines.kill(node);
            machines.deleteDirectory(node);
            start(hasNewNames ? "n" + ++lastName : node, hasNewNames ? withJoin : withMembers);
        }
    }

    private void start(String node, Path file) throws IOException {
        machines.start(node, file);
        waitUntil(node + " is ready", () -> machines.admitIfReady(node));
    }

    /** Repeats the request, because a step of the autopilot may come first. */
    private void changeProtocol(String protocol) {
        waitUntil(
                "the cluster runs " + protocol,
                () -> admin().change(
                                        new ChangeRequest.Reconfigure(
                                                configuration().withProtocol(protocol)),
                                        step -> {})
                        instanceof Change.Result.Done);
    }

    private boolean isComplete() throws IOException {
        List<String> members = configuration().members().stream()
                .map(one -> one.id().text())
                .sorted()
                .toList();
        return members.equals(machines.names())
                && voters().size() == 3
                && members.stream().allMatch(this::toleratesOneFailure);
    }

    private boolean toleratesOneFailure(String node) {
        Matcher value = TOLERANCE.matcher(machines.page(node, "/metrics").orElse(""));
        return value.find() && value.group(1).equals("1");
    }

    private List<String> voters() throws IOException {
        return configuration().voters().stream().map(one -> one.id().text()).toList();
    }

    private Configuration configuration() throws IOException {
        return status().configuration().orElseThrow();
    }

    private ReplicaStatus status() throws IOException {
        return admin().status().status();
    }

    private AdminClient admin() {
        Dialer dialer = ServiceLoader.load(Dialer.class).findFirst().orElseThrow();
        return new AdminClient(dialer, machines.address(machines.names().get(0)), TIMEOUT);
    }

    private void waitUntil(String event, Callable<Boolean> condition) {
        long begin = System.nanoTime();
        await(event + "; the logs are in " + root)
                .pollInterval(Duration.ofMillis(100))
                .atMost(TIMEOUT)
                .until(condition);
        Duration time = Duration.ofNanos(System.nanoTime() - begin);
        System.out.println(time.toMillis() + " ms until " + event);
    }
}
