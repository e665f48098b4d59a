package io.quorate.omnipaxos;

import static io.quorate.omnipaxos.Servers.ballot;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Quorums;
import io.quorate.api.Role;
import io.quorate.spi.Admission;
import io.quorate.spi.Ballot;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testsupport.election.ScriptedElections;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A node that misses a whole epoch and hears only of the one after it. */
class SkippedEpochTest {
    private static final int TIMEOUT = 20_000;

    private final ScriptedElections elections = new ScriptedElections();
    private final SimCluster cluster =
            new SimCluster(SimSetup.of(ModelledPaxos.factory(OmniPaxosSettings.DEFAULTS, elections), 1)
                    .withLater(1));

    /**
     * Node n3 has its own stop-sign at the index where epoch 2 ends. Both entries have round 5: 1@n3 of three voters, and
     * 1@n2 of four voters.
     */
    @Test
    @DisplayName("an undecided stop-sign is not taken for that of a later epoch with the same index and round")
    void aStopSignOfAnotherEpochIsAnotherStopSign() {
        cluster.runFor(1_000);
        cluster.crash("n4");
        cluster.restart("n4");
        cluster.runFor(1_000);
        elect("n3", ballot(1, "n3"));
        propose("n3", "first");

        // Node n3 is alone with time stamps, commands and a stop-sign.
        cluster.isolate("n3");
        cluster.propose("n3", "alone");
        propose("n3", "lonely");
        assertThat(cluster.epochs().change("n3", now -> now.withLeader("n3").nextEpoch()))
                .isEqualTo(Admission.ACCEPTED);
        long sign = cluster.status("n3").orElseThrow().last() + 1;
        cluster.runFor(100);

        // The others end epoch 0 two entries earlier, and epoch 2 at the index of that stop-sign.
        elect("n2", ballot(2, "n2"));
        handOver(1, "n1", "n2", "n3", "n4");
        handOver(2, "n1", "n2", "n3", "n4");
        handOver(3, "n1", "n2", "n3", "n4");
        assertThat(cluster.status("n2").orElseThrow().last()).isEqualTo(sign);

        cluster.heal();
        await(() -> cluster.epochs().converged(cluster.names(), 3));
        cluster.checkHistory();
    }

    private void elect(String node, Ballot ballot) {
        elections.elect(node, ballot);
        await(() -> cluster.status(node).orElseThrow().role() == Role.LEADER);
    }

    /** Begins an epoch. Two nodes can decide, because the restarted n4 waits two seconds for n3 before it takes part. */
    private void handOver(long epoch, String... voters) {
        assertThat(cluster.epochs()
                        .handOver(now -> now.withVoters(voters).withLeader("n2").withQuorums(new Quorums(3, 2))))
                .isEqualTo(Admission.ACCEPTED);
        await(() -> List.of("n1", "n2", "n4").stream()
                .allMatch(node -> cluster.epochs().epoch(node) == epoch));
    }

    private void propose(String node, String command) {
        cluster.propose(node, command);
        cluster.runFor(100);
    }

    private void await(BooleanSupplier event) {
        assertThat(cluster.runUntil(event, TIMEOUT)).as(cluster::statuses).isTrue();
    }
}
