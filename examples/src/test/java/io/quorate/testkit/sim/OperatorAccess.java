package io.quorate.testkit.sim;

import io.quorate.internal.admin.AdminClient;

/** Gives tests the operator's actions that the simulator does not publish. */
public final class OperatorAccess {
    private OperatorAccess() {}

    /** Connects to a node as {@code quorate admin} does. Each request runs the cluster until the answer arrives. */
    public static AdminClient admin(SimCluster cluster, String node) {
        return SimOperator.at(cluster, node);
    }

    /** Begins a graceful shutdown, as SIGTERM does. */
    public static void terminate(SimCluster cluster, String node) {
        cluster.node(node).close();
    }
}
