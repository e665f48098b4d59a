package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.internal.life.SimMachines;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose file names only itself starts with an empty directory. */
class SoleFounderTest {
    private static final NodeId N1 = NodeId.of("n1");

    private SimCluster cluster;
    private SimMachines machines;

    private void form(String protocol) {
        cluster =
                new SimCluster(SimSetup.of(Quorate.with().protocol(protocol), 1).withNodes(1));
        machines = new SimMachines(cluster);
        cluster.runFor(1_000);
    }

    private void grow(String protocol, String... voters) {
        form(protocol);
        List<SimNode> founder = machines.all();
        List.of("n2", "n3").forEach(name -> machines.start(NodeId.of(name), NodeId.of(name), founder));
        cluster.runFor(1_000);
        Replica<?> n1 = cluster.replica("n1").orElseThrow();
        Change change = n1.reconfigure(n1.status().configuration().orElseThrow().withVoters(voters));
        cluster.runFor(3_000);
        assertThat(change.result()).isCompletedWithValueMatching(Change.Result.Done.class::isInstance);
    }

    private SimNode startEmpty() {
        return machines.start(N1, N1, List.<SimNode>of());
    }

    private void assertFormsNoCluster() {
        machines.lose(cluster.node("n1"));
        cluster.runFor(30_000);
        SimNode empty = startEmpty();
        Operation write = cluster.propose("n1", "lost");

        cluster.runFor(15_000);

        assertThat(SimMachines.isBlank(empty)).isTrue();
        assertThat(write.isDecided()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aMemberWaitsToBeReplaced(String protocol) {
        grow(protocol, "n1", "n2", "n3");

        assertFormsNoCluster();

        assertThat(cluster.replicaStatus("n1").orElseThrow().health().detail()).contains("reconfigure --replace n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRemovedNodeWaitsToBeAdded(String protocol) {
        grow(protocol, "n2", "n3");

        assertFormsNoCluster();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aNodeThatARecoveryHasLeftBehindWaitsToBeAdded(String protocol) {
        grow(protocol, "n1", "n2", "n3");
        new SimDisasters(cluster).recover("n2");

        assertFormsNoCluster();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aFirstStartDecidesACommandThatIsProposedAtOnce(String protocol) {
        form(protocol);
        new SimDisasters(cluster).wipe("other");

        Operation write = cluster.propose("n1", "first");

        assertThat(cluster.runUntil(write::isDecided, 3_500)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRestartWithDataDoesNotWait(String protocol) {
        form(protocol);
        new SimDisasters(cluster).wipe("other");
        cluster.runFor(5_000);
        cluster.crash("n1");

        cluster.restart("n1");

        assertThat(cluster.runUntil(
                        () -> cluster.replicaStatus("n1")
                                .filter(ReplicaStatus::canServe)
                                .isPresent(),
                        500))
                .isTrue();
    }
}
