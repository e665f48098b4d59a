package io.quorate.omnipaxos;

import static io.quorate.omnipaxos.Servers.T;
import static io.quorate.omnipaxos.Servers.kind;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Quorums;
import io.quorate.api.Role;
import io.quorate.omnipaxos.PaxosMessage.Prepare;
import io.quorate.omnipaxos.PaxosMessage.TakeOver;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.core.CoreCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Random attempts to take over from a working leader that fail: the new ballot reaches only some nodes, and its owner
 * dies, or its disk never answers. Some other nodes die, too.
 */
class FailedTakeOverTest {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 60);
    private static final int ROUNDS = 40;
    /** The rounds that an election may take. */
    private static final int ELECTION = 10;

    private static final List<Quorums> OF_FIVE = List.of(new Quorums(3, 3), new Quorums(4, 2), new Quorums(2, 4));

    @Test
    @DisplayName("the cluster serves after a short election, or at once if enough nodes still follow the leader")
    void theClusterSoonServesAgain() {
        int stayed = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            stayed += play(seed) ? 1 : 0;
        }
        System.out.println("the old leader had to stay in " + stayed + " of " + SEEDS + " cases");
        assertThat(stayed).isGreaterThan(SEEDS / 4);
    }

    /** Returns true if the old leader had to stay. */
    private static boolean play(long seed) {
        Randomness random = Randomness.of(seed, "take-over");
        Quorums quorums = OF_FIVE.get((int) random.below(OF_FIVE.size()));
        CoreCluster cluster = Servers.cluster(5, quorums);
        String leader = Servers.awaitLeader(cluster);
        cluster.run(2 * T);

        List<String> others = new ArrayList<>(cluster.names());
        others.remove(leader);
        String successor = others.remove((int) random.below(others.size()));

        boolean hangs = random.chance(0.3);
        cluster.autoPersist(successor, !hangs);
        cluster.changes().transferLeadership(leader, successor);
        cluster.deliverAll(kind(TakeOver.class));
        List<String> followers = new ArrayList<>(others);
        for (String other : others) {
            if (!hangs && random.chance(0.4)) {
                cluster.deliverAll(kind(Prepare.class, successor, other));
                followers.remove(other);
            }
        }
        cluster.drop(kind(Prepare.class));
        if (!hangs) {
            cluster.crash(successor);
        }
        int alive = 1 + others.size();
        for (String other : others) {
            if (random.chance(0.2)) {
                cluster.crash(other);
                followers.remove(other);
                alive--;
            }
        }
        boolean stays = 1 + followers.size() >= quorums.accept();
        if (stays || alive >= Math.max(quorums.prepare(), quorums.accept())) {
            serves(cluster, leader, stays ? 0 : ELECTION, "seed " + seed + ", " + quorums);
        }
        return stays;
    }

    private static void serves(CoreCluster cluster, String first, int missed, String replay) {
        int served = 0;
        for (int round = 1; round <= ROUNDS; round++) {
            String leader = cluster.leader().orElse(first);
            String command = "c" + round;
            if (cluster.core(leader).status().role() == Role.LEADER) {
                cluster.propose(leader, command);
            }
            cluster.run(T);
            served += cluster.decided(leader).contains(command) ? 1 : 0;
        }
        assertThat(served).as("served rounds of %d: %s", ROUNDS, replay).isGreaterThanOrEqualTo(ROUNDS - missed);
    }
}
