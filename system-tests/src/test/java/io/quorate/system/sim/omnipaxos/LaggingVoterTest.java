package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.omnipaxos.MakingOmniPaxos;
import io.quorate.spi.Admission;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A voter that misses a stop-sign. */
class LaggingVoterTest {
    private static final long SOON_MILLIS = 500;

    @Test
    @DisplayName("it asks the nodes that have opened the next epoch, and not a dead one")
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

    /** A paused process gets all frames that have waited for it in one turn, before its log has any of their entries. */
    @Test
    @DisplayName("it keeps the entries that it accepts in the turn in which it hears of the next epoch")
    void itKeepsTheEntriesOfTheSameTurn() {
        SimCluster cluster = new SimCluster(SimSetup.of(new MakingOmniPaxos().get(), 1));
        assertThat(cluster.runUntil(cluster::converged, 20_000)).isTrue();
        String leader = cluster.leader().orElseThrow();
        String late = cluster.others(leader).get(0);
        String other = cluster.others(leader).get(1);
        cluster.propose(leader, "before");
        cluster.runFor(100);
        long before = cluster.decided();
        cluster.node(late).pause(SOON_MILLIS * 1_000);
        for (String command : List.of("first", "second", "third")) {
            cluster.propose(leader, command);
            cluster.runFor(20);
        }
        cluster.cutOneWay(leader, late);
        assertThat(cluster.epochs().handOver(now -> now)).isEqualTo(Admission.ACCEPTED);
        assertThat(cluster.runUntil(() -> cluster.epochs().epoch(other) == 1, SOON_MILLIS / 2))
                .isTrue();
        assertThat(cluster.status(late).orElseThrow().last()).isEqualTo(before);

        assertThat(cluster.runUntil(() -> cluster.epochs().epoch(late) == 1, 2 * SOON_MILLIS))
                .isTrue();
        cluster.heal();
        assertThat(cluster.runUntil(() -> cluster.epochs().converged(cluster.names(), 1), 20_000))
                .isTrue();
        cluster.checkHistory();
    }
}
