package io.quorate.internal.lanes;

import io.quorate.spi.support.Ticks;
import java.util.concurrent.TimeUnit;

/**
 * Decides when logical time advances. Slightly late ticks are repeated, so that ticks keep up with real time on a busy
 * machine. After a stall, all missed ticks count as one. Otherwise this process would start an election only because it
 * had stood still. Within a nap, a stall cannot be told from sleep, so it is measured from the end of the nap.
 */
final class TickSchedule {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(Ticks.MILLIS);
    private static final long STALL_NANOS = 10 * TICK_NANOS;

    private long next;
    /** The number of ticks from {@link #next} on that need no wake-up. */
    private int napTicks;

    /** Creates a schedule that begins at a time of {@link System#nanoTime}. */
    TickSchedule(long now) {
        next = now + TICK_NANOS;
    }

    /** Returns the nanoseconds until the next tick that is not part of a nap; 0 or less if it is due. */
    long untilNext(long now) {
        return next + napTicks * TICK_NANOS - now;
    }

    void beginNap(int ticks) {
        napTicks = ticks;
    }

    /** Returns the number of ticks of the nap that have passed, and counts them as done. After a stall, there are none. */
    int endNap(long now) {
        boolean counts = now - next >= 0 && -untilNext(now) < STALL_NANOS;
        int slept = counts ? (int) Math.min(napTicks, 1 + (now - next) / TICK_NANOS) : 0;
        next += slept * TICK_NANOS;
        napTicks = 0;
        return slept;
    }

    /** Returns the number of due ticks, and counts them as done. */
    int take(long now) {
        long late = now - next;
        if (late < 0) {
            return 0;
        }
        if (late >= STALL_NANOS) {
            next = now + TICK_NANOS;
            return 1;
        }
        int due = 1 + (int) (late / TICK_NANOS);
        next += due * TICK_NANOS;
        return due;
    }
}
