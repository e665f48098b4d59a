package io.quorate.examples.compare;

import io.quorate.testkit.sim.SimCluster;
import java.util.function.BooleanSupplier;

/** Waits for the leader of a simulated cluster, and for other preconditions of an experiment. */
final class Leaders {
    private static final long TIMEOUT_MILLIS = 60_000;
    /** Nodes that start together can bid in the same round, and then the second bid replaces the first leader. */
    private static final long SETTLING_MILLIS = 500;

    private Leaders() {}

    /** Runs a new cluster until its first elections are over. */
    static void awaitFirst(SimCluster cluster) {
        await(cluster);
        cluster.runFor(SETTLING_MILLIS);
    }

    /** Runs the cluster until a node leads, and returns its name. */
    static String await(SimCluster cluster) {
        cluster.runUntil(() -> cluster.leader().isPresent(), TIMEOUT_MILLIS);
        return cluster.leader()
                .orElseThrow(() -> new IllegalStateException(
                        "no leader after " + TIMEOUT_MILLIS + " ms without a fault:" + cluster.statuses()));
    }

    /** Runs the cluster until a condition is true, which it must become without a fault. */
    static void await(SimCluster cluster, String what, BooleanSupplier done) {
        if (!cluster.runUntil(done, TIMEOUT_MILLIS)) {
            throw new IllegalStateException(
                    "waited " + TIMEOUT_MILLIS + " ms for " + what + " without a fault:" + cluster.statuses());
        }
    }
}
