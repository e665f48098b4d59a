package io.quorate.testkit.internal.search;

import io.quorate.testkit.sim.Fault.Kind;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The results of one or more seeds.
 *
 * @param seeds the number of seeds
 * @param virtualMillis the simulated time
 * @param decided the number of decided entries
 * @param leaderships the number of rounds with a leader
 * @param faults the number of faults of each kind
 * @param proposals the number of proposals
 * @param reads the number of reads
 * @param answered the number of decided proposals and answered reads
 * @param fetched the number of snapshots that were copied between nodes
 * @param events the number of events, such as turns, frames and writes
 * @param recoveryMillis the longest time from the end of all faults until the nodes agreed
 * @param traceHash a hash of all events
 */
public record SimReport(
        int seeds,
        long virtualMillis,
        long decided,
        long leaderships,
        Map<Kind, Integer> faults,
        long proposals,
        long reads,
        long answered,
        long fetched,
        long events,
        long recoveryMillis,
        long traceHash) {
    /** The result of no seed. */
    public static final SimReport NONE = new SimReport(0, 0, 0, 0, Map.of(), 0, 0, 0, 0, 0, 0, 0);

    /** Copies the map. */
    public SimReport {
        faults = new TreeMap<>(faults);
    }

    /**
     * Adds the results of other seeds.
     *
     * @param other the other results
     * @return the totals, which do not depend on the order
     */
    public SimReport plus(SimReport other) {
        Map<Kind, Integer> both = new TreeMap<>(faults);
        other.faults.forEach((kind, count) -> both.merge(kind, count, Integer::sum));
        return new SimReport(
                seeds + other.seeds,
                virtualMillis + other.virtualMillis,
                decided + other.decided,
                leaderships + other.leaderships,
                both,
                proposals + other.proposals,
                reads + other.reads,
                answered + other.answered,
                fetched + other.fetched,
                events + other.events,
                Math.max(recoveryMillis, other.recoveryMillis),
                traceHash + other.traceHash);
    }

    @Override
    public String toString() {
        int all = faults.values().stream().mapToInt(Integer::intValue).sum();
        return seeds + " seeds, " + String.format(Locale.ROOT, "%.1f", virtualMillis / 3_600_000.0)
                + " simulated hours, " + events
                + " events: " + decided + " entries decided, " + leaderships + " leaderships, " + all + " faults "
                + faults
                + "; " + proposals + " proposals and " + reads + " reads, " + answered
                + " of them answered; " + fetched + " snapshots fetched; slowest recovery " + recoveryMillis
                + " ms; trace "
                + Long.toHexString(traceHash);
    }
}
