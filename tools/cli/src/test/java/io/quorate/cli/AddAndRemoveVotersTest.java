package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.platform.Linux;
import io.quorate.testsupport.fake.Relay;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code admin reconfigure --add} and {@code --remove} against replicas with real connections. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class AddAndRemoveVotersTest {
    @TempDir
    Path directory;

    private AdminNodes nodes;

    private void start(String protocol, String... joining) throws IOException {
        nodes = new AdminNodes(directory, protocol);
        List.of("n1", "n2", "n3").forEach(nodes::start);
        nodes.write("n1");
        for (String node : joining) {
            nodes.join(node);
        }
        await(() -> nodes.status("n1").waiting().size() == joining.length
                && nodes.status("n2").waiting().size() == joining.length);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(AdminNodes.TIMEOUT).until(condition);
    }

    private AdminRun reconfigure(String through, String options) {
        return AdminRun.of(nodes.address(through), "reconfigure --timeout 60s " + options);
    }

    private CompletableFuture<AdminRun> begin(String address, String options) {
        return CompletableFuture.supplyAsync(
                () -> AdminRun.of(address, "reconfigure --timeout 60s " + options), task -> new Thread(task).start());
    }

    private AdminRun repeatUntilDone(String through, String options) {
        return Awaitility.await()
                .atMost(AdminNodes.TIMEOUT)
                .until(() -> reconfigure(through, options), run -> run.exitCode() == ExitCode.OK);
    }

    /** Returns the configuration after the node has caught up with the cluster. */
    private Configuration configuration(String node) {
        nodes.write(node);
        return nodes.status(node).configuration().orElseThrow();
    }

    private List<String> voters(String node) {
        return configuration(node).voterIds().stream().map(NodeId::text).toList();
    }

    /** Follows "Replace a node" in docs/operations.md. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aVoterIsReplacedInOneChangeThatCanBeRepeated(String protocol) throws IOException {
        start(protocol, "n4");
        assertThat(reconfigure("n1", "--add n4 --remove n3 --dry-run --json").plan())
                .contains("make learners: [n4]", "remove: [n3]")
                .filteredOn(step -> step.contains("[n1, n2, n4]"))
                .hasSize(1);
        assertThat(voters("n1")).containsExactly("n1", "n2", "n3");

        assertThat(reconfigure("n1", "--add n4 --remove n3").ended(ExitCode.OK))
                .contains("voters [n1, n2, n4], learners []")
                .doesNotContain("no effect", "quorums");
        await(() -> nodes.status("n3").health().state() == State.REMOVED);
        assertThat(reconfigure("n3", "--add n4 --remove n3").ended(ExitCode.OK)).contains("no effect");
        nodes.stop("n3");
        Configuration replaced = configuration("n2");

        assertThat(reconfigure("n2", "--add n4 --remove n3 --dry-run --json").plan())
                .containsExactly(
                        "nothing changes",
                        "--add n4 has no effect: n4 is already a voter; if it has lost its directory, use --replace",
                        "--remove n3 has no effect: n3 is not a voter");
        assertThat(reconfigure("n2", "--add n4 --remove n3 --json").ended(ExitCode.OK))
                .contains("{\"detail\":\"--remove n3 has no effect: n3 is not a voter\",\"progress\":\"planning\"}");
        assertThat(configuration("n2").at(replaced.id())).isEqualTo(replaced);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRetainedVoterStaysALearnerUntilItIsAddedAgain(String protocol) throws IOException {
        start(protocol);
        reconfigure("n1", "--remove n3 --retain --leader n2").ended(ExitCode.OK);
        Configuration retained = configuration("n1");

        for (String repeated : List.of("--remove n3 --retain --leader n2", "--remove n3")) {
            assertThat(reconfigure("n1", repeated).ended(ExitCode.OK))
                    .contains("n3 is a learner; use remove-learner", "voters [n1, n2], learners [n3]");
            assertThat(configuration("n1").at(retained.id())).isEqualTo(retained);
        }
        assertThat(reconfigure("n1", "--remove n1,n2").ended(ExitCode.FAILED)).contains("no voter would remain");
        assertThat(reconfigure("n1", "--add n3 --require-learners").ended(ExitCode.OK))
                .contains("voters [n1, n2, n3], learners []");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRemovedNodeCanBeAddedAgainAfterTheRetention(String protocol) throws IOException {
        start(protocol);
        reconfigure("n1", "--remove n3").ended(ExitCode.OK);

        assertThat(reconfigure("n1", "--add n3").ended(ExitCode.TRY_AGAIN))
                .contains("n3 has just been removed", "reconfiguration-policy.retention, which is 10 s")
                .doesNotContain("empty directory");

        await(() -> !nodes.status("n1").waiting().isEmpty());
        assertThat(reconfigure("n1", "--add n3").ended(ExitCode.OK)).contains("voters [n1, n2, n3]");
    }

    @Test
    void anInterruptedCommandSaysThatTheChangeContinues() throws IOException, InterruptedException {
        Linux.assume("signals");
        start("raft");
        reconfigure("n1", "--remove n3 --retain").ended(ExitCode.OK);
        nodes.stop("n3");

        try (Child admin = Child.java(Main.class)
                .add("admin", "--connect", nodes.address("n1"), "reconfigure", "--add", "n3")
                .start(directory.resolve("admin.log"))) {
            await(() -> admin.output().contains("n3 cannot serve"));
            admin.signal("TERM");

            assertThat(admin.exitCode()).isEqualTo(143);
            assertThat(admin.output()).contains("the change continues", nodes.address("n1") + " status");
        }
        nodes.start("n3");
        await(() -> voters("n1").contains("n3"));
    }

    /** Follows the steps for a permanently lost voter in docs/upgrades.md. */
    @Test
    void aLostVoterIsRemovedWithoutAReplacement() throws IOException {
        start("raft");
        nodes.stop("n3");
        nodes.write("n1");

        assertThat(repeatUntilDone("n1", "--remove n3").output()).contains("voters [n1, n2], learners []");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void twoOperatorsWhoRaceKeepEachOthersVoter(String protocol) throws IOException {
        start(protocol, "n4", "n5");

        CompletableFuture<AdminRun> first = begin(nodes.address("n1"), "--add n4");
        CompletableFuture<AdminRun> second = begin(nodes.address("n2"), "--add n5 --remove n3");
        CompletableFuture.allOf(first, second).join();
        if (first.join().exitCode() != ExitCode.OK) {
            repeatUntilDone("n1", "--add n4");
        }
        if (second.join().exitCode() != ExitCode.OK) {
            repeatUntilDone("n2", "--add n5 --remove n3");
        }

        assertThat(voters("n1")).containsExactly("n1", "n2", "n4", "n5");
    }

    @Test
    void aChangeBetweenReadingTheVotersAndTheRequestIsNotUndone() throws IOException {
        start("raft", "n4");
        // The tool prints the note about n9 after it has read the voters, and before it sends its request.
        StringWriter interrupted = new StringWriter() {
            @Override
            public void write(String text, int offset, int length) {
                if (text.contains("n9 has no effect")) {
                    reconfigure("n1", "--add n4").ended(ExitCode.OK);
                }
                super.write(text, offset, length);
            }
        };

        AdminRun late = AdminRun.of(nodes.address("n1"), "reconfigure --remove n3,n9", interrupted);

        assertThat(late.ended(ExitCode.FAILED)).contains("another change came first");
        assertThat(voters("n1")).containsExactly("n1", "n2", "n3", "n4");
    }

    /** The first command would drop n4, and the second one seems to have nothing to do. */
    @ParameterizedTest
    @ValueSource(strings = {"--remove n2", "--remove n4"})
    void aNodeWithAStaleConfigurationNeitherUndoesAChangeNorReportsSuccess(String options) throws IOException {
        nodes = new AdminNodes(directory, "raft");
        try (Relay relay = new Relay()) {
            nodes.startBehind("n3", relay);
            List.of("n1", "n2").forEach(nodes::start);
            nodes.write("n3");
            nodes.join("n4");
            AdminRun.of(nodes.address("n1"), "transfer n1").ended(ExitCode.OK);
            relay.cut();
            await(() -> !nodes.status("n1").waiting().isEmpty());
            repeatUntilDone("n1", "--add n4");
            assertThat(nodes.status("n3").configuration().orElseThrow().voters())
                    .hasSize(3);

            CompletableFuture<AdminRun> stale = begin(relay.target(), options);
            await(() -> stale.isDone()
                    || !AdminRun.of(relay.target(), "status").output().contains("none under way"));
            relay.heal();

            assertThat(stale.join().exitCode())
                    .as(stale.join().output())
                    .isIn(ExitCode.FAILED, ExitCode.UNKNOWN, ExitCode.TRY_AGAIN);
            assertThat(voters("n3")).containsExactly("n1", "n2", "n3", "n4");
        }
    }

    /** Follows the manual changes beside the autopilot in docs/upgrades.md, docs/autopilot.md and docs/plan.md. */
    @Test
    void votesMoveBetweenVotersAndStandbysOfTheAutopilot() throws IOException {
        nodes = new AdminNodes(directory, "raft");
        nodes.configure("autopilot.voters = 3");
        List.of("n1", "n2", "n3").forEach(nodes::start);
        nodes.join("n4");
        nodes.join("n5");
        await(() -> configuration("n1").learners().size() == 2);

        assertThat(repeatUntilDone("n1", "--add n4,n5").output()).contains("voters [n1, n2, n3, n4, n5]");
        assertThat(repeatUntilDone("n1", "--remove n4,n5").output()).contains("voters [n1, n2, n3]");
        await(() -> configuration("n1").learners().size() == 2);
        nodes.stop("n3");
        assertThat(repeatUntilDone("n1", "--add n4 --remove n3").output()).contains("voters [n1, n2, n4]");
        assertThat(repeatUntilDone("n1", "--add n1,n2,n5 --remove n3,n4").output())
                .contains("voters [n1, n2, n5]");
    }
}
