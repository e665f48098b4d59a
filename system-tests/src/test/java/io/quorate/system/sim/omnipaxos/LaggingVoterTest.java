package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.omnipaxos.MakingOmniPaxos;
import io.quorate.spi.Admission;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A voter that misses a stop-sign while another node is dead. */
class LaggingVoterTest {
    private static final long SOON_MILLIS = 500;

    @Test
    @DisplayName("it asks the nodes that have opened the next epoch, and not the dead one")
    void itAsksTheNodesThatHaveTheLog() {
        SimCluster cluster =
                new SimCluster(SimSetup.of(new MakingOmniPaxos().get(), 1).withNodes(5));
        assertThat(cluster.runUntil(cluster::converged, 20_000)).isTrue();
        String leader = cluster.leader().orElseThrow();
        List<String> followers =
                cluster.names().stream().filter(name -> !name.equals(leader)).toList();
        cluster.crash(followers.get(0));
        String late = followers.get(3);
        cluster.cut(leader, late);
        cluster.propose(leader, "missed");
        cluster.runFor(20);
        assertThat(cluster.epochs().handOver(now -> now)).isEqualTo(Admission.ACCEPTED);
        assertThat(cluster.runUntil(() -> cluster.epochs().epoch(late) == 1, SOON_MILLIS))
                .isTrue();
    }
}
