package io.quorate.system.sim.overload;

import io.quorate.api.NodeId;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.SimCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gives the nodes of a simulation the disks, processors and paths of real machines. They depend on the seed alone, not on the workload. */
final class Hardware {
    private static final List<Integer> SYNC_MILLIS = List.of(1, 3, 10, 40, 100, 150, 200);
    private static final int STEP_MILLIS = 100;
    private static final int WARM_UP_MILLIS = 4_000;
    private static final int COLD_SLOWNESS = 3;

    /** A quota of a third of a core stops a process for this part of each step. */
    private static final int THROTTLED_MILLIS = 66;

    private final SimCluster sim;
    private final Randomness random;
    private final List<String> story = new ArrayList<>();
    private final Map<String, Double> lastingSlowness = new HashMap<>();

    Hardware(SimCluster sim) {
        this.sim = sim;
        this.random = Randomness.of(sim.world.setup.seed(), "hardware");
    }

    /** Lets the sync times change twice within some time: on all nodes together, as on shared storage, or on each node alone. */
    Hardware varyDisks(int millis) {
        List<List<String>> volumes = random.chance(0.5)
                ? List.of(sim.names())
                : sim.names().stream().map(List::of).toList();
        for (List<String> nodes : volumes) {
            List<Integer> syncs = List.of(random.any(SYNC_MILLIS), random.any(SYNC_MILLIS), random.any(SYNC_MILLIS));
            long phaseMillis = random.between(millis / 6, millis / 2);
            story.add("syncs of " + syncs + " ms for " + phaseMillis + " ms each on " + nodes);
            for (int at = 0; at < millis; at += STEP_MILLIS) {
                int usual = syncs.get((int) Math.min(at / phaseMillis, syncs.size() - 1));
                for (String name : nodes) {
                    long micros = random.between(700L * usual, 1_000L * usual);
                    after(
                            at,
                            () -> sim.node(name)
                                    .life()
                                    .orElseThrow()
                                    .lanes
                                    .writer()
                                    .delayTasks(micros));
                }
            }
        }
        return this;
    }

    /** Makes some processors slower than the others, cold at first, or throttled. Returns the lasting slowness of the slowest. */
    double varyProcessors(int millis) {
        boolean isCold = random.chance(0.3);
        double quota = random.any(List.of(0.0, 0.0, 0.0, 0.0, 0.4, 1.0));
        for (String name : sim.names()) {
            double slowness = random.any(List.of(1.0, 1.0, 1.2, 1.4, 2.0));
            boolean isThrottled = random.chance(quota);
            story.add(name + (isCold ? " cold" : "") + (isThrottled ? " throttled" : "") + " x " + slowness);
            for (int at = 0; at <= WARM_UP_MILLIS; at += STEP_MILLIS) {
                double cold = isCold ? COLD_SLOWNESS - (COLD_SLOWNESS - 1.0) * at / WARM_UP_MILLIS : 1;
                after(
                        at,
                        () -> sim.node(name)
                                .life()
                                .orElseThrow()
                                .lanes
                                .applier()
                                .stretchWork(slowness * cold));
            }
            for (long at = random.below(STEP_MILLIS); isThrottled && at < millis; at += STEP_MILLIS) {
                after(at, () -> sim.node(name).pause(1_000L * THROTTLED_MILLIS));
            }
            lastingSlowness.put(name, slowness * (isThrottled ? STEP_MILLIS / (STEP_MILLIS - THROTTLED_MILLIS) : 1));
        }
        return Collections.max(lastingSlowness.values());
    }

    boolean isFaster(String node, String other) {
        return lastingSlowness.get(node) < lastingSlowness.get(other);
    }

    /** Lets the round trips of one node, or of all nodes, grow within some time, as after a route change. */
    void lengthenPaths(int millis) {
        List<String> nodes = random.chance(0.7) ? sim.names() : List.of(random.any(sim.names()));
        long roundTrip = random.between(120, 220);
        long at = random.between(millis / 12, millis / 6);
        story.add("round trips of " + roundTrip + " ms after " + at + " ms on " + nodes);
        after(at, () -> nodes.forEach(name -> sim.world.network.roundTrip(NodeId.of(name), roundTrip)));
    }

    private void after(long millis, Runnable change) {
        sim.world.scheduler.after(1_000 * millis, change);
    }

    @Override
    public String toString() {
        return String.join(", ", story);
    }
}
