package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Quorums;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code admin reconfigure} keeps flexible quorums, or names the quorums that replace them. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ReconfigureQuorumsTest {
    @TempDir
    Path directory;

    private AdminNodes nodes;

    private void start(int prepare, int accept) throws IOException {
        nodes = new AdminNodes(directory, "omnipaxos");
        nodes.configure("quorums { prepare = " + prepare + ", accept = " + accept + " }");
        List.of("n1", "n2", "n3").forEach(nodes::start);
        nodes.write("n1");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private AdminRun reconfigure(String options) {
        return AdminRun.of(nodes.address("n1"), "reconfigure --timeout 60s " + options);
    }

    private void awaitWaitingNode() {
        Awaitility.await()
                .atMost(AdminNodes.TIMEOUT)
                .until(() -> !nodes.status("n1").waiting().isEmpty());
    }

    private void assertQuorums(int prepare, int accept) {
        Awaitility.await()
                .untilAsserted(() -> assertThat(
                                nodes.status("n1").configuration().orElseThrow().quorums())
                        .isEqualTo(new Quorums(prepare, accept)));
    }

    @Test
    void theQuorumsStayWithAsManyVotersAsBefore() throws IOException {
        start(1, 3);
        nodes.join("n4");
        awaitWaitingNode();

        assertThat(reconfigure("--voters n1,n2,n4 --retain --protocol omnipaxos")
                        .ended(ExitCode.OK))
                .doesNotContain("quorums");
        assertQuorums(1, 3);

        for (int run = 0; run < 2; run++) {
            assertThat(reconfigure("--add n3 --remove n4 --retain").ended(ExitCode.OK))
                    .contains("voters [n1, n2, n3], learners [n4]")
                    .doesNotContain("quorums");
            assertQuorums(1, 3);
        }
    }

    @Test
    void theDryRunAndTheOutputNameTheQuorumsOfFewerVoters() throws IOException {
        start(1, 3);
        String note =
                "change the quorums from prepare = 1, accept = 3 of 3 voters to prepare = 2, accept = 2 of 2 voters";

        assertThat(reconfigure("--voters n1,n2 --dry-run --json").plan()).containsOnlyOnce(note);
        assertThat(reconfigure("--voters n1,n2").ended(ExitCode.OK)).contains(note);

        assertQuorums(2, 2);
    }

    @Test
    void aSwitchToRaftThatListsTheVotersChangesToMajoritiesAndSaysSo() throws IOException {
        start(1, 3);

        assertThat(reconfigure("--voters n1,n2,n3 --protocol raft").ended(ExitCode.OK))
                .contains("to prepare = 2, accept = 2 of 3 voters", "under raft");

        assertQuorums(2, 2);
    }

    @Test
    void aReplacementUnderTheSameNameRestoresTheQuorumsInItsSecondChange() throws IOException {
        start(3, 2);
        AdminRun.of(nodes.address("n1"), "transfer n1").ended(ExitCode.OK);
        nodes.loseDirectory("n3");
        awaitWaitingNode();

        String output = Awaitility.await()
                .atMost(AdminNodes.TIMEOUT)
                .until(() -> reconfigure("--replace n3"), run -> run.exitCode() != ExitCode.TRY_AGAIN)
                .ended(ExitCode.OK);

        assertThat(output).contains("the quorums are majorities until the second change");
        assertQuorums(3, 2);
    }
}
