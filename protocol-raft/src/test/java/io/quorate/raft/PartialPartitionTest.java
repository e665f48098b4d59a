package io.quorate.raft;

import static io.quorate.raft.RaftCluster.E;
import static io.quorate.raft.RaftCluster.H;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Role;
import io.quorate.spi.Admission;
import io.quorate.spi.support.Randomness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Partial partitions: the effects and the limits of pre-vote, vote guard and check-quorum. */
@Tag("slow")
class PartialPartitionTest {
    @Test
    @DisplayName("Chain: the ends do not hear each other, and the leader stays")
    void chained() {
        RaftCluster three = RaftCluster.of(3);
        three.elect("n1");
        three.cores.cut("n1", "n3");
        three.cores.run(30 * E);
        assertThat(three.cores.leader()).contains("n1");
        assertThat(three.term("n1")).isEqualTo(1);
        assertThat(three.cores.propose("n1", "x")).isEqualTo(Admission.ACCEPTED);
        three.cores.deliverAll();
        assertThat(three.cores.decided("n2")).endsWith("x");
    }

    @Test
    @DisplayName("Loss of the quorum: only n3 reaches a majority, so the leader steps down and n3 succeeds it")
    void quorumLoss() {
        RaftCluster five = RaftCluster.of(5);
        five.elect("n1");
        for (String one : five.names()) {
            for (String other : five.names()) {
                if (!one.equals("n3") && !other.equals("n3") && !one.equals(other)) {
                    five.cores.cut(one, other);
                }
            }
        }
        five.cores.runUntil(() -> five.cores.leader().equals(java.util.Optional.of("n3")), 20 * E);
        five.cores.run(2 * H);
        assertThat(five.cores.propose("n3", "x")).isEqualTo(Admission.ACCEPTED);
        five.cores.run(2 * H);
        assertThat(five.cores.decided("n5")).endsWith("x");
    }

    @Test
    @DisplayName(
            "The only node with a quorum has an old log: no leader is elected, no entry is lost, and the cluster recovers later")
    void constrained() {
        RaftCluster five = RaftCluster.of(5);
        five.elect("n1");
        five.cores.isolate("n3");
        five.cores.propose("n1", "x");
        five.cores.run(H);
        assertThat(five.decided("n1")).isEqualTo(2);
        assertThat(five.status("n3").last()).isEqualTo(1);
        five.cores.heal();
        five.cores.isolate("n1");
        for (String one : five.names()) {
            for (String other : five.names()) {
                if (!one.equals("n3") && !other.equals("n3") && !one.equals(other)) {
                    five.cores.cut(one, other);
                }
            }
        }
        five.cores.run(30 * E);
        assertThat(five.cores.leader()).isEmpty();
        five.cores.heal();
        five.cores.runUntil(() -> five.cores.leader().isPresent(), 10 * E);
        five.cores.run(2 * H);
        assertThat(five.cores.decided("n3")).startsWith("", "x");
    }

    @Test
    @DisplayName("In random partitions, two nodes are leaders at once for less than one election timeout")
    void neverTwoLeadersForLong() {
        for (int seed = 1; seed <= 20; seed++) {
            Randomness random = Randomness.of(seed, "partitions");
            RaftCluster five = RaftCluster.of(5, RaftCluster.SETTINGS, seed);
            long together = 0;
            for (int tick = 0; tick < 30 * E; tick++) {
                if (tick % E == 0) {
                    five.cores.heal();
                    cutAtRandom(five, random);
                }
                five.cores.run(1);
                long leaders = five.names().stream()
                        .filter(node -> five.role(node) == Role.LEADER)
                        .count();
                together = leaders > 1 ? together + 1 : 0;
                assertThat(together)
                        .as("ticks with %d leaders, seed %d", leaders, seed)
                        .isLessThan(E);
            }
        }
    }

    private static void cutAtRandom(RaftCluster five, Randomness random) {
        double share = 0.2 * random.below(5);
        for (String from : five.names()) {
            for (String to : five.names()) {
                if (!from.equals(to) && random.chance(share)) {
                    five.cores.cutOneWay(from, to);
                }
            }
        }
    }
}
