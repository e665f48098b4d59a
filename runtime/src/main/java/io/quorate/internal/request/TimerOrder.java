package io.quorate.internal.request;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Decides when a leader's commands wait, so that they follow the timers that are due at their date. A <i>wave</i> lasts while
 * such a timer is not in the log. Commands wait at most a second per wave, and then alternate with its timers. Timers with a delay
 * begin no wave, and the date never waits. Owned by the loop.
 */
public final class TimerOrder {
    /** The date that stands for no timer. */
    public static final long NO_DATE = Long.MAX_VALUE;

    private static final long MAX_WAIT_MILLIS = 1_000;

    private final ClusterClock clock;
    private final long recovered;
    private final LongSupplier shortestLeaseMillis;
    private final LongAdder longWaves = new LongAdder();
    private long firstDate = NO_DATE;
    private boolean hasSeenDate;
    private boolean isDegraded;
    private Wave wave = Wave.NONE;
    private long waveBegin;

    private enum Wave {
        NONE,
        AWAITED,
        TOO_LONG
    }

    /** {@code recovered} is the end of the log at this replica's start. */
    public TimerOrder(ClusterClock clock, long recovered, LongSupplier shortestLeaseMillis) {
        this.clock = clock;
        this.recovered = recovered;
        this.shortestLeaseMillis = shortestLeaseMillis;
    }

    /** Notes the earliest date of a known timer that this leader has not appended yet. */
    public void firstDate(long date) {
        firstDate = date;
        hasSeenDate |= date != NO_DATE;
    }

    /** Ends all waiting, because this replica will fire no more timers. */
    void degraded() {
        isDegraded = true;
    }

    /** True if this leader must append no command now. Call this in each turn, because it also notes where waves begin and end. */
    boolean holdsCommands() {
        if (!areTimersFirst()) {
            wave = Wave.NONE;
        } else if (wave == Wave.NONE || replaysAfterOutage()) {
            wave = Wave.AWAITED;
            waveBegin = clock.lastTurn();
        } else if (wave == Wave.AWAITED && clock.lastTurn() - waveBegin >= maxWaitMillis()) {
            wave = Wave.TOO_LONG;
            longWaves.increment();
        }
        return isHolding();
    }

    /** Returns the last result of {@link #holdsCommands}. */
    public boolean isHolding() {
        return wave == Wave.AWAITED;
    }

    private boolean areTimersFirst() {
        if (isDegraded || !clock.leads()) {
            return false;
        }
        // The entries of earlier leaders may set timers. An application that has shown none does not wait for these
        // entries.
        boolean mayLackTimers = clock.isBehind() && (hasSeenDate || !clock.hasApplied(recovered));
        return mayLackTimers || replaysAfterOutage() || (firstDate != NO_DATE && firstDate <= clock.nextDate());
    }

    /** After a restart of all nodes, each one replays its log before it can answer a command. So this wait needs no limit. */
    private boolean replaysAfterOutage() {
        return recovered > 0 && clock.isBehind() && !clock.knowsEarlierLeader();
    }

    /** A lease is renewed after a third of its time. The last third is left for the renewal's decision. */
    private long maxWaitMillis() {
        return Math.min(MAX_WAIT_MILLIS, shortestLeaseMillis.getAsLong() / 3);
    }

    /** Returns the number of waves that have outlasted the wait. Any thread may call this. */
    public long longWaves() {
        return longWaves.sum();
    }
}
