package io.quorate.internal.state;

import io.quorate.internal.data.LogTime;

/** Timers that a test of another package can set. Otherwise, only commands can do that. */
public final class TimerTable {
    private final Timers timers = new Timers();

    /** Returns the timers. */
    public Timers timers() {
        return timers;
    }

    /** Sets a timer in the first moment of the cluster, and returns its number. */
    public long after(long millis) {
        return timers.after(LogTime.BEGIN.time(), millis, new byte[0]);
    }

    /** Removes a timer. */
    public void remove(long number) {
        timers.cancel(number);
    }
}
