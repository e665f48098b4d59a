package io.quorate.internal.apply;

import java.util.function.LongSupplier;

/**
 * The recent speed of the state machine, for a comparison with other replicas. It counts only what all of them do alike: no queries, no
 * commits, no entries that throw, and no replays. Written on the applier's lane; any thread may read it.
 */
public final class ApplyPace {
    private static final double MEMORY_NANOS = 1e9;

    /** A leader also waits for the decision of each verdict, so a part of the time is enough to limit the cluster. */
    private static final double BUSY_PART = 0.25;

    private final LongSupplier clock;
    private volatile double nanos;
    private volatile double entries;
    private volatile long notedAt;
    private long noted;

    ApplyPace(LongSupplier clock) {
        this.clock = clock;
        this.notedAt = clock.getAsLong();
    }

    void applied(long first, long last, long began, long ended) {
        if (last > noted) {
            double keptNanos = nanos * weight(ended);
            double keptEntries = entries * weight(ended);
            nanos = keptNanos + (ended - began);
            entries = keptEntries + (last + 1 - first);
            notedAt = ended;
            noted = last;
        }
    }

    private double weight(long now) {
        return StrictMath.exp((notedAt - now) / MEMORY_NANOS);
    }

    /** Returns the mean time of an entry, which is at least 1. */
    public long nanosPerEntry() {
        return 1 + (long) (nanos / Math.max(1, entries));
    }

    /** True if the entries take so much time that their speed matters. */
    public boolean isBusy() {
        return utilization() > BUSY_PART;
    }

    /** True if they take so much time that their speed could explain a backlog, if verdicts have a long way to go. */
    public boolean isNotable() {
        return utilization() > BUSY_PART / 2;
    }

    /** Returns the part of the recent time that the entries have taken. Long entries can lift it above 1 for a moment. */
    public double utilization() {
        return nanos * weight(clock.getAsLong()) / MEMORY_NANOS;
    }
}
