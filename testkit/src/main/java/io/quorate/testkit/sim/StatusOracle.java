package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Role;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.internal.engine.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the reports of replicas with their behaviour. Two replicas may not claim to lead at the same time for
 * long. A replica that claims to serve clients must answer them, unless a fault begins.
 *
 * @hidden
 */
public final class StatusOracle {
    /** The limit from {@link Role#LEADER}, plus a tolerance for different clocks. */
    private static final long LONGEST_DUEL_MICROS = 3_200_000;
    /** A replica without a turn for this time was paused, so its last report does not count. */
    private static final long SILENT_MICROS = 100_000;
    /** The longest time that a replica needs to notice a fault. */
    private static final long NOTICED_MICROS = 3_500_000;

    private static final long ANSWERED_MICROS = 5_000_000;

    private final SimScheduler scheduler;
    /** True if the log may drop entries that a member needs. The member then loads a snapshot, which has no results. */
    private final boolean losesResults;

    private final Map<NodeId, Claim> leaders = new TreeMap<>();
    private final List<Operation> promised = new ArrayList<>();
    /** The times at which faults began and ended. */
    private final TreeSet<Long> changes = new TreeSet<>();
    /** The number of current faults that can delay any answer. */
    private int storms;

    /** The time during which a replica claimed to lead. */
    private record Claim(long since, long until) {}

    StatusOracle(SimScheduler scheduler, boolean losesResults) {
        this.scheduler = scheduler;
        this.losesResults = losesResults;
    }

    /** Notes the beginning or end of a fault. */
    public void disturbed() {
        changes.add(scheduler.now());
    }

    public void stormBegins() {
        disturbed();
        storms++;
    }

    public void stormEnds() {
        disturbed();
        storms--;
    }

    /** Checks the report of a node after a turn. */
    void turned(NodeId node, ReplicaStatus status) {
        if (status.role() != Role.LEADER) {
            leaders.remove(node);
            return;
        }
        long now = scheduler.now();
        Claim before = leaders.get(node);
        boolean goesOn = before != null && now - before.until <= SILENT_MICROS;
        Claim claim = new Claim(goesOn ? before.since : now, now);
        leaders.put(node, claim);
        leaders.forEach((other, its) -> {
            long together = now - Math.max(claim.since, its.since);
            Invariant.check(
                    other.equals(node) || now - its.until > SILENT_MICROS || together <= LONGEST_DUEL_MICROS,
                    () -> node + " and " + other + " have both claimed to lead for " + together / 1000 + " ms");
        });
    }

    /** Notes a request to a replica that claims to serve clients. */
    void asked(Operation operation, ReplicaStatus status) {
        Long last = changes.floor(scheduler.now());
        boolean calm = storms == 0 && (last == null || scheduler.now() - last > NOTICED_MICROS);
        if (calm && status.canServe()) {
            promised.add(operation);
        }
    }

    /** Returns the number of requests to replicas that claimed to serve clients. */
    public int promises() {
        return promised.size();
    }

    void check() {
        for (Operation operation : promised) {
            long due = operation.begin() + ANSWERED_MICROS;
            Long fault = changes.ceiling(operation.begin());
            boolean answered = operation.isDecided() || (losesResults && operation.isResultLost());
            boolean inTime = answered && operation.end() <= due;
            Invariant.check(
                    inTime || scheduler.now() < due || (fault != null && fault <= due),
                    () -> operation.node() + " claimed to serve clients, but did not: " + operation);
        }
    }
}
