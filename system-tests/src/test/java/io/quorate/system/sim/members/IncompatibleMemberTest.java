package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.spi.Release;
import io.quorate.spi.Transport;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The health of n1 when its transport reports members without a common format. A crashed node stands for such a member. */
class IncompatibleMemberTest {
    private static final Release OLD = new Release("0.4.0", 1, 2);
    private static final String OWN = "n1 (Quorate " + Release.PRESENT.version() + ") cannot share a cluster with ";

    private final SimCluster cluster =
            new SimCluster(SimSetup.of(Quorate.with().protocol("raft"), 1).withNodes(3));

    @BeforeEach
    void awaitService() {
        awaitHealth(Health.State.SERVING);
    }

    private Health health() {
        return cluster.replicaStatus("n1").orElseThrow().health();
    }

    private void awaitHealth(Health.State state) {
        cluster.runFor(5_000);
        assertThat(health().state()).isEqualTo(state);
    }

    private void report(String node, Release release) {
        ((Transport.Receiver) cluster.replica("n1").orElseThrow()).incompatible(NodeId.of(node), release);
        cluster.runFor(100);
    }

    private void crash(Health.State expected, String... nodes) {
        List.of(nodes).forEach(cluster::crash);
        awaitHealth(expected);
    }

    @Test
    void aStartingNodeNamesTheMembersUntilEachIsUpgraded() {
        List.of("n1", "n2", "n3").forEach(cluster::crash);
        cluster.restart("n1");
        awaitHealth(Health.State.WAITING_FOR_MEMBERS);
        report("n2", OLD);
        report("n3", new Release("0.3.0", 1, 2));
        assertThat(health().detail())
                .contains(
                        "if this directory is the newest",
                        OWN
                                + "n2 (Quorate 0.4.0), n3 (Quorate 0.3.0): upgrade [n2, n3], as docs/upgrades.md describes");
        for (Operation request : List.of(cluster.propose("n1", "early"), cluster.read("n1"))) {
            cluster.runUntil(() -> request.outcome().isPresent(), 30_000);
            assertThat(request.outcome().orElseThrow()).asString().contains("Dropped", OWN + "n2 (Quorate 0.4.0)");
        }

        cluster.restart("n2");
        awaitHealth(Health.State.SERVING);
        assertThat(health().detail()).contains(OWN + "n3 (Quorate 0.3.0): upgrade [n3]");

        cluster.restart("n3");
        awaitHealth(Health.State.SERVING);
        assertThat(health()).isEqualTo(Health.SERVING);
    }

    @Test
    void aNodeWithoutAQuorumAsksForItsOwnUpgradeIfItIsTheOlderOne() {
        crash(Health.State.NO_QUORUM, "n2", "n3");
        report("n2", new Release("9.1.0", 5, 7));
        assertThat(health().detail()).contains(OWN + "n2 (Quorate 9.1.0): upgrade n1");
    }

    @Test
    void theNoteEndsWhenTheMemberIsRemoved() {
        crash(Health.State.SERVING, "n3");
        report("n3", OLD);
        assertThat(health().detail()).contains(OWN + "n3");
        var replica = cluster.replica("n1").orElseThrow();
        var two = replica.status().configuration().orElseThrow().withVoters("n1", "n2");
        var result = replica.reconfigure(two).result().toCompletableFuture();
        assertThat(cluster.runUntil(result::isDone, 60_000)).isTrue();
        awaitHealth(Health.State.SERVING);
        report("n3", OLD);
        assertThat(health().detail()).doesNotContain("Quorate");
    }

    @Test
    void neitherAStrangerNorTheNamesakeOfAConnectedMemberCounts() {
        report("n9", OLD);
        report("n2", OLD);
        assertThat(health()).isEqualTo(Health.SERVING);
    }
}
