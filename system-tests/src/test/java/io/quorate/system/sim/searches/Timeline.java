package io.quorate.system.sim.searches;

import io.quorate.testkit.sim.Operation;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/** The decided operations of a simulation, by the time of their answers. Times are milliseconds after an event. */
public final class Timeline {
    private final List<Operation> decided;
    private final long eventMillis;

    /**
     * Keeps the operations that are decided by now.
     *
     * @param operations the operations of all clients
     * @param eventMillis the virtual time of the event, for instance the start of a fault
     */
    public Timeline(List<Operation> operations, long eventMillis) {
        this.decided = operations.stream().filter(Operation::isDecided).toList();
        this.eventMillis = eventMillis;
    }

    /**
     * Returns the times for which clients waited for the answers of an interval.
     *
     * @param from the start of the interval
     * @param to the end of the interval, exclusive
     * @return one value for each answer, in milliseconds
     */
    public DoubleSummaryStatistics latencies(long from, long to) {
        return decided.stream()
                .filter(one -> one.end() >= (eventMillis + from) * 1000 && one.end() < (eventMillis + to) * 1000)
                .mapToDouble(one -> (one.end() - one.begin()) / 1e3)
                .summaryStatistics();
    }
}
