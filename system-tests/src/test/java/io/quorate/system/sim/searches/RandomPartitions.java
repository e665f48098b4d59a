package io.quorate.system.sim.searches;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;

/**
 * Cuts and restores random links repeatedly, while clients use all nodes. Checks the reports of the replicas. Two
 * replicas may not claim to lead at the same time for longer than allowed. A replica that claims to serve clients
 * must do so.
 */
public final class RandomPartitions extends RandomScenario {
    private static final int SHORTEST_CUT_MILLIS = 5_500;
    private static final int LONGEST_CUT_MILLIS = 9_000;
    private static final int LONGEST_PEACE_MILLIS = 6_000;
    private static final int PAUSE_MILLIS = 400;

    private RandomPartitions(ProtocolFactory factory, long seed) {
        super(seed, "partitions", random -> SimSetup.of(factory, seed).withNodes(random.chance(0.7) ? 3 : 5));
    }

    /**
     * Runs several partitions in one cluster, one after the other.
     *
     * @param factory the factory of the cores
     * @param seed the seed of all randomness
     * @param partitions the number of partitions
     * @return the number of requests to replicas that claimed to serve clients
     * @throws SimFailure if a report of a replica was wrong, or a rule was violated
     */
    public static int play(ProtocolFactory factory, long seed, int partitions) {
        RandomPartitions run = new RandomPartitions(factory, seed);
        return run.play(() -> {
            for (int i = 0; i < partitions; i++) {
                run.ask(run.random.below(LONGEST_PEACE_MILLIS));
                run.cut();
                run.ask(run.random.between(SHORTEST_CUT_MILLIS, LONGEST_CUT_MILLIS));
                run.cluster.heal();
            }
            return run.cluster.world.claims.promises();
        });
    }

    private void ask(long millis) {
        long end = cluster.nowMillis() + millis;
        while (cluster.nowMillis() < end) {
            request(0.3);
            cluster.runFor(Math.min(random.between(1, PAUSE_MILLIS), end - cluster.nowMillis()));
        }
    }

    /** Isolates the leader, separates two groups, or cuts random links in single directions. */
    private void cut() {
        String leader = cluster.leader().orElseGet(this::anyNode);
        long shape = random.below(3);
        List<String> group = cluster.names().stream()
                .filter(name -> shape == 0 ? name.equals(leader) : random.chance(0.5))
                .toList();
        for (String from : cluster.names()) {
            for (String to : cluster.names()) {
                boolean apart = group.contains(from) != group.contains(to);
                if (!from.equals(to) && (shape == 2 ? random.chance(0.3) : apart)) {
                    cluster.cutOneWay(from, to);
                }
            }
        }
    }
}
