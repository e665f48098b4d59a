package io.quorate.omnipaxos;

import static io.quorate.omnipaxos.Servers.ballot;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Role;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.Admission;
import io.quorate.spi.Ballot;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testsupport.election.ScriptedElections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A voter that opens an epoch late, with a snapshot of entries from a ballot that it does not know. */
class LateVoterTest {
    private static final SnapshotPolicy TAKEN_OFTEN = new SnapshotPolicy(10, 1 << 20, 1, 0, 1 << 30, 12, 1 << 30);
    private static final int TIMEOUT = 20_000;

    private final ScriptedElections elections = new ScriptedElections();
    private final SimCluster cluster =
            new SimCluster(SimSetup.of(ModelledPaxos.factory(OmniPaxosSettings.DEFAULTS, elections), 1)
                    .withNodes(5)
                    .withSnapshots(TAKEN_OFTEN, TransferSettings.DEFAULT));

    @Test
    @DisplayName("the snapshot of a late voter does not make the leader of a lower ballot decide its own entries")
    void aLateVoterPassesOnNothingOfItsSnapshot() {
        cluster.runFor(2_000);
        elect("n1", ballot(1, "n1"));
        propose("n1", "first", 1);

        // n5 misses the hand-over to epoch 1. Its first leader is n1, with ballot 1@n1.
        connectOnly(List.of("n1", "n2", "n3", "n4"));
        assertThat(cluster.epochs().handOver(now -> now.withLeader("n1"))).isEqualTo(Admission.ACCEPTED);
        await(() -> List.of("n1", "n2", "n3", "n4").stream()
                .allMatch(node -> cluster.epochs().epoch(node) == 1));
        cluster.runFor(1_000);

        // n1 is alone with 60 commands. It bids 2@n1, which only n3 promises.
        connectOnly();
        propose("n1", "lonely", 60);
        elections.elect("n1", ballot(2, "n1"));
        cluster.runFor(200);
        connectOnly(List.of("n1", "n3"));
        await(() -> promised("n3").equals(ballot(2, "n1")));
        cluster.runFor(50);

        // n2 leads n3 and n4 in the higher ballot 2@n2. It decides other commands and a configuration.
        connectOnly(List.of("n2", "n3", "n4"));
        elect("n2", ballot(2, "n2"));
        propose("n2", "early", 10);
        cluster.replica("n2")
                .orElseThrow()
                .reconfigure(
                        cluster.status("n2").orElseThrow().configuration().withMetadata(Map.of("colour", "green")));
        cluster.runFor(2_000);
        propose("n2", "late", 30);

        // Followers of n2 give n5 a snapshot of these entries. n5 opens the epoch and is the third node to promise
        // 2@n1.
        connectOnly(List.of("n2", "n3", "n4"), List.of("n3", "n4", "n5"));
        await(() -> cluster.epochs().epoch("n5") == 1);
        connectOnly(List.of("n1", "n5"), List.of("n2", "n3", "n4"));
        cluster.runFor(3_000);
        assertThat(promised("n5")).isEqualTo(ballot(2, "n1"));

        cluster.heal();
        elect("n2", ballot(3, "n2"));
        await(cluster::converged);
        cluster.checkHistory();
    }

    private void elect(String node, Ballot ballot) {
        elections.elect(node, ballot);
        await(() -> cluster.status(node).orElseThrow().role() == Role.LEADER);
    }

    private void propose(String node, String command, int count) {
        for (int i = 1; i <= count; i++) {
            cluster.propose(node, command + i);
            cluster.runFor(10);
        }
        cluster.runFor(500);
    }

    private Ballot promised(String node) {
        return cluster.status(node).orElseThrow().promised();
    }

    private void await(BooleanSupplier event) {
        assertThat(cluster.runUntil(event, TIMEOUT)).isTrue();
    }

    /** Disconnects all nodes that share no group. */
    @SafeVarargs
    private void connectOnly(List<String>... groups) {
        cluster.heal();
        for (String one : cluster.names()) {
            for (String other : cluster.names()) {
                boolean together = List.of(groups).stream().anyMatch(group -> group.containsAll(List.of(one, other)));
                if (one.compareTo(other) < 0 && !together) {
                    cluster.cut(one, other);
                }
            }
        }
    }
}
