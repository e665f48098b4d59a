package io.quorate.internal.flow;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * Gives the sources that wait their turns. A quarter of the work goes to the source that has used least (self-clocked fair queueing), so a
 * light source hardly waits. The rest goes to the earliest deadline, because equal shares alone would refuse the requests of the
 * larger sources although all fit. Costs are parts of a {@link SendWindow}. Not thread-safe.
 *
 * @param <S> the type of the sources
 */
public final class FairQueue<S extends FairQueue.Source> {
    private static final double PART_BY_USE = 0.25;
    private static final double NEGLIGIBLE = 1.0 / 32;

    /** The most by which a source can be ahead or behind. */
    private static final double MAX_CREDIT = 1;

    /** A client, a session, or the callers of a replica. */
    public abstract static class Source {
        /** The virtual times at which its last turn has ended, and its next one would end. */
        private double finished = Double.NaN;

        private double next;
        private long due;
        private long arrival;
        private boolean waits;
    }

    private final TreeSet<S> byUse = new TreeSet<>(
            Comparator.<Source>comparingDouble(source -> source.next).thenComparingLong(source -> source.arrival));
    private final TreeSet<S> byDeadline = new TreeSet<>(
            Comparator.<Source>comparingLong(source -> source.due).thenComparingLong(source -> source.arrival));
    private double time;
    private long arrivals;
    /** Positive while the deadlines have had less than their part. */
    private double balance;

    public boolean isEmpty() {
        return byUse.isEmpty();
    }

    /** Lets a source wait with its next request, unless it waits already. */
    public void add(S added, double cost, long due) {
        Source source = added;
        if (!source.waits) {
            source.waits = true;
            source.finished = Double.isNaN(source.finished)
                    ? time
                    : Math.max(time - MAX_CREDIT, Math.min(source.finished, time + MAX_CREDIT));
            source.next = source.finished + cost;
            source.due = due;
            source.arrival = ++arrivals;
            byUse.add(added);
            byDeadline.add(added);
        }
    }

    /** Returns the source whose turn it is. The queue must not be empty. */
    public S peek() {
        return balance > 0 ? byDeadline.first() : byUse.first();
    }

    /** Ends the turn of that source, which has cost something. */
    public void served(double cost) {
        S first = peek();
        Source source = first;
        byUse.remove(first);
        byDeadline.remove(first);
        source.waits = false;
        source.finished += cost;
        time = balance > 0 ? time : Math.max(time, Math.min(source.next, source.finished));
        balance += Math.min(cost, MAX_CREDIT) * (balance > 0 ? -PART_BY_USE : 1 - PART_BY_USE);
    }

    /** True if the requests of a source cost next to nothing, or if it has used least of several. */
    public boolean isLight(Source source, int waiting) {
        return waiting * (source.next - source.finished) < NEGLIGIBLE
                || (byUse.size() > 1 && byUse.first().equals(source));
    }

    /** Returns the sources that wait. */
    public List<S> all() {
        return List.copyOf(byUse);
    }
}
