package io.quorate.testkit.internal.engine;

import io.quorate.internal.request.ClusterClock;
import java.util.function.LongConsumer;

/**
 * The clocks of one process, which can pause directly after any read of them. A task cannot wait in the simulator. So the rest
 * of the task runs at once, but its clocks show the end of the pause, and its effects leave the process only then.
 */
public final class ProcessClocks implements ClusterClock.Source {
    private final SimScheduler scheduler;
    private final ClusterClock.Source machine;
    /** Holds the threads and frames of the process back for some microseconds. */
    private final LongConsumer hold;

    /** The number of reads until the next pause; 0 if none is planned. */
    private int readsLeft;

    private long plannedEnd;
    private long pausedUntil;

    public ProcessClocks(SimScheduler scheduler, ClusterClock.Source machine, LongConsumer hold) {
        this.scheduler = scheduler;
        this.machine = machine;
        this.hold = hold;
    }

    /** Plans a pause that begins after a number of reads, and ends at a time in microseconds. */
    public void pauseAfter(int reads, long until) {
        readsLeft = reads;
        plannedEnd = until;
    }

    /** True while the process has already done work that belongs to the end of its pause. */
    public boolean isAhead() {
        return pausedUntil > scheduler.now();
    }

    @Override
    public long running() {
        return read(machine.running(), 1_000);
    }

    @Override
    public long nanos() {
        return read(machine.nanos() / 1_000, 1) * 1_000;
    }

    @Override
    public long calendar() {
        return read(machine.calendar(), 1_000);
    }

    /** Returns a reading as the process sees it. Its unit has the given number of microseconds. */
    private long read(long reading, long unit) {
        long now = scheduler.now();
        long seen = isAhead() ? reading + pausedUntil / unit - now / unit : reading;
        if (readsLeft > 0 && --readsLeft == 0 && plannedEnd > Math.max(now, pausedUntil)) {
            pausedUntil = plannedEnd;
            hold.accept(plannedEnd - now);
        }
        return seen;
    }
}
