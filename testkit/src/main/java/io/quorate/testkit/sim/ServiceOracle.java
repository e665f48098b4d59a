package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.internal.engine.SimScheduler;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks what remains true after more data was lost than any protocol allows: a replica stops serving clients soon if its
 * leader serves them from another state at the same index.
 */
final class ServiceOracle {
    /** A replica needs two reports of its leader to notice a difference. */
    private static final long NOTICED_MICROS = 1_200_000;
    /** A replica without a turn for this time is paused or down, so its last report does not count. */
    private static final long SILENT_MICROS = 100_000;

    private final SimScheduler scheduler;
    /** The last report of each replica that claims to lead and to serve clients. */
    private final Map<NodeId, Service> leaders = new TreeMap<>();
    /** The time since which each replica has served another state than its leader. */
    private final Map<NodeId, Long> differing = new TreeMap<>();

    private record Service(long applied, Ledger.View view, long at) {}

    ServiceOracle(SimScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Checks the report and the state of the process at a place after a turn. */
    void turned(NodeId place, ReplicaStatus status, Ledger.View view) {
        long now = scheduler.now();
        NodeId leader = status.leader().filter(any -> status.canServe()).orElse(null);
        leaders.remove(status.node());
        Service its = leader == null ? null : leaders.get(leader);
        if (status.node().equals(leader)) {
            leaders.put(leader, new Service(status.applied(), view, now));
        }
        if (its == null || now - its.at > SILENT_MICROS || its.view.equals(view)) {
            differing.remove(place);
        } else if (its.applied == status.applied()) {
            long lasted = now - differing.computeIfAbsent(place, any -> now);
            Invariant.check(
                    lasted <= NOTICED_MICROS,
                    () -> place + " has served " + view + " at index " + its.applied + " for " + lasted / 1000
                            + " ms, while its leader " + leader + " has served " + its.view);
        }
    }
}
