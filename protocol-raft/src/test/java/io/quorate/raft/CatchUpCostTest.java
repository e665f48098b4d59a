package io.quorate.raft;

import static io.quorate.raft.RaftCluster.is;
import static io.quorate.raft.RaftCluster.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.RaftMessage.Append;
import io.quorate.spi.Admission;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.core.Envelope;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A node returns after other leaders have decided entries without it. The number of entries that it receives depends on
 * its missing entries, not on the length of the log.
 */
@Tag("slow")
class CatchUpCostTest {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 40);
    private static final RaftSettings SMALL = new RaftSettings(20, 4, 60, 3, 150, 4, 2_000, 8, 1_000);
    /** A few probes and one window that the node rejects. */
    private static final int MARGIN = 30;

    @Test
    @DisplayName("A returning node receives its missing entries and few others")
    void returningNode() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            assertThat(new Run(seed).excess())
                    .as("unneeded entries, seed %d", seed)
                    .isLessThanOrEqualTo(MARGIN);
        }
    }

    @Test
    @DisplayName("A new member that has received the log from other nodes does not receive it from the leader again")
    void newMember() {
        RaftCluster cluster = RaftCluster.of(3);
        cluster.elect("n1");
        cluster.join("n4");
        cluster.cores.isolate("n4");
        assertThat(cluster.reconfigure("n1", now -> now.withLearners("n4"))).isEqualTo(Admission.ACCEPTED);
        for (int i = 0; i < 2 * RaftCluster.E; i++) {
            cluster.cores.propose("n1", "a", "b", "c");
            cluster.cores.run(1);
        }
        cluster.cores.snapshots().take("n2");
        assertThat(cluster.cores.snapshots().install("n2", "n4")).isTrue();
        cluster.cores.heal();
        cluster.cores.tick("n1", RaftCluster.H);
        cluster.cores.deliverAll(is(Append.class).negate());
        assertThat(cluster.between("n1", "n4", Append.class))
                .hasSize(1)
                .allMatch(append -> append.entries().isEmpty());
        cluster.cores.deliverAll();
        cluster.cores.propose("n1", "last");
        assertThat(cluster.between("n1", "n4", Append.class))
                .hasSize(1)
                .allMatch(append -> append.entries().count() == 1);
    }

    private static final class Run {
        private final Randomness random;
        private final CoreCluster cluster;
        private final String node;
        private long sent;

        Run(int seed) {
            random = Randomness.of(seed, "return");
            int size = random.chance(0.5) ? 3 : 5;
            cluster = CoreCluster.of(ModelledRaft.factory(SMALL), size, seed);
            node = "n" + random.between(1, size);
        }

        /** Returns the number of received entries that the node already had. */
        long excess() {
            decide(100);
            boolean crash = random.chance(0.7);
            if (crash) {
                cluster.crash(node);
            } else {
                cluster.isolate(node);
            }
            cluster.run(4 * SMALL.electionTicks());
            for (long changes = random.below(3); changes > 0; changes--) {
                decide((int) random.below(20));
                String leader = leader();
                cluster.changes().transferLeadership(leader, another(leader));
                cluster.run(SMALL.electionTicks());
            }
            long missing = cluster.log(leader()).size() - common();
            if (crash) {
                cluster.restart(node);
            } else {
                cluster.heal();
            }
            catchUp();
            return sent - missing;
        }

        private void decide(int batches) {
            for (int i = 0; i < batches; i++) {
                cluster.propose(leader(), "a", "b", "c");
                cluster.run(1);
            }
        }

        private String leader() {
            cluster.runUntil(() -> cluster.leader().isPresent(), 20 * SMALL.electionTicks());
            return cluster.leader().orElseThrow();
        }

        private String another(String leader) {
            return cluster.names().stream()
                    .filter(name -> !name.equals(leader) && !name.equals(node))
                    .findFirst()
                    .orElseThrow();
        }

        /**
         * Returns the number of the node's entries that agree with the leader's log. Only entries that no other node
         * has can differ.
         */
        private long common() {
            List<String> mine = cluster.disk(node);
            List<String> others = cluster.log(leader());
            int same = 0;
            while (same < Math.min(mine.size(), others.size()) && mine.get(same).equals(others.get(same))) {
                same++;
            }
            return same;
        }

        private void catchUp() {
            for (int i = 0; i < 6 * SMALL.electionTicks(); i++) {
                if (i < 8 && random.chance(0.5)) {
                    cluster.leader().filter(leader -> !leader.equals(node)).ifPresent(l -> cluster.connected(l, node));
                }
                cluster.tickAll(1);
                deliver();
            }
            assertThat(cluster.decided(node)).isEqualTo(cluster.decided(leader()));
        }

        private void deliver() {
            for (List<Envelope> flying = cluster.inFlight(); !flying.isEmpty(); flying = cluster.inFlight()) {
                Envelope next = flying.get(0);
                if (is(Append.class).and(to(node)).test(next)) {
                    sent += next.message().entries().count();
                }
                cluster.deliver(next);
            }
        }
    }
}
