package io.quorate.testkit.internal.engine;

import java.util.function.LongSupplier;

/** A virtual thread that runs one task after the other. Each task takes some virtual time before it has an effect. */
public class SimLane extends SimThread {
    private final LongSupplier cost;
    private final boolean hasSlowTasks;
    /** The first task while it spends time; otherwise null. */
    private SlowTask halfDone;

    private long delayMicros;
    private double stretch = 1;

    /** Creates a lane. {@code cost} returns the duration of the next task in microseconds. */
    public SimLane(SimScheduler scheduler, LongSupplier cost) {
        this(scheduler, cost, false);
    }

    /** Creates a lane whose tasks may also call {@link SlowTask#spend}. Kill it in the end, to release a waiting task. */
    public SimLane(SimScheduler scheduler, LongSupplier cost, boolean hasSlowTasks) {
        super(scheduler);
        this.cost = cost;
        this.hasSlowTasks = hasSlowTasks;
    }

    /** Adds a fixed time to each further task, such as the sync of a slow disk. */
    public void delayTasks(long micros) {
        delayMicros = micros;
    }

    /** Multiplies the time that further tasks {@linkplain SlowTask#spend spend}, as a slow processor does. */
    public void stretchWork(double factor) {
        stretch = factor;
    }

    @Override
    void wake() {
        if (tasks.size() == 1) {
            scheduler.wakeUps++;
            begin();
        }
    }

    private void begin() {
        scheduler.after(delayMicros + cost.getAsLong(), this::finish);
    }

    private void finish() {
        if (dead || tasks.isEmpty() || isPaused(this::finish)) {
            return;
        }
        if (!hasSlowTasks) {
            run(tasks.peek());
        } else if (spendsTime()) {
            return;
        }
        tasks.poll();
        if (!tasks.isEmpty()) {
            begin();
        }
    }

    /** Begins or continues the first task. True if it has not ended yet. */
    private boolean spendsTime() {
        SlowTask task = halfDone == null ? new SlowTask(tasks.peek()) : halfDone;
        halfDone = null;
        long micros = task.advance();
        if (micros > 0) {
            halfDone = task;
            scheduler.after((long) (stretch * micros), this::finish);
        }
        return micros > 0;
    }

    private void completeHalfDone() {
        SlowTask task = halfDone;
        halfDone = null;
        if (task != null) {
            task.complete();
            tasks.poll();
        }
    }

    @Override
    public void end() {
        completeHalfDone();
        super.end();
    }

    /** Drops all waiting tasks. The current task may still have its effect, and always has if it has spent time. */
    public void kill(boolean finishTaskUnderWay) {
        completeHalfDone();
        Runnable underWay = tasks.peek();
        tasks.clear();
        dead = true;
        inline = false;
        if (finishTaskUnderWay && underWay != null) {
            underWay.run();
        }
    }
}
