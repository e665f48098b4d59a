package io.quorate.system.sim.searches;

import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.FaultPlan;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;

/**
 * Tests a replica that saves its state as different bytes than the other replicas, as if its state machine were not
 * deterministic.
 */
public final class UnequalState {
    private static final int HORIZON_MILLIS = 45_000;
    private static final int PAUSE_MILLIS = 40;

    private UnequalState() {}

    /**
     * Runs a seed until a replica reports the difference.
     *
     * @param factory the factory of the cores
     * @param seed the seed of all randomness and faults
     * @return true if a replica reported it within 45 seconds of virtual time
     */
    public static boolean isReported(ProtocolFactory factory, long seed) {
        Randomness random = Randomness.of(seed, "unequal");
        SimCluster cluster = new SimCluster(SimSetup.swarm(factory, seed));
        List<String> names = cluster.names();
        String wrong = random.any(names);
        cluster.world.applied.expectUnequalSnapshots();
        cluster.node(wrong).saveOtherwise();
        FaultPlan.of(seed, names, HORIZON_MILLIS, false)
                .forEach(fault -> cluster.at(fault.atMillis(), () -> cluster.begin(fault)));
        for (int i = 0; cluster.nowMillis() < HORIZON_MILLIS; i++) {
            cluster.propose(random.any(names), "c" + i);
            cluster.runFor(PAUSE_MILLIS);
            if (names.stream().anyMatch(name -> reports(cluster, name, wrong))) {
                return true;
            }
        }
        return false;
    }

    private static boolean reports(SimCluster cluster, String name, String wrong) {
        return cluster.replicaStatus(name)
                .map(status -> status.health().detail())
                .filter(text ->
                        text.startsWith("the state of " + name + " differs from that of ") && text.contains(wrong))
                .isPresent();
    }
}
