package io.quorate.testkit.internal.engine;

import java.util.function.LongSupplier;

/** A virtual thread that runs one task after the other. Each task takes some virtual time before it has an effect. */
public final class SimLane extends SimThread {
    private final LongSupplier cost;

    /** Creates a lane. {@code cost} returns the duration of the next task in microseconds. */
    public SimLane(SimScheduler scheduler, LongSupplier cost) {
        super(scheduler);
        this.cost = cost;
    }

    @Override
    void wake() {
        if (tasks.size() == 1) {
            scheduler.wakeUps++;
            begin();
        }
    }

    private void begin() {
        scheduler.after(cost.getAsLong(), this::finish);
    }

    private void finish() {
        if (dead || tasks.isEmpty() || isPaused(this::finish)) {
            return;
        }
        tasks.peek().run();
        tasks.poll();
        if (!tasks.isEmpty()) {
            begin();
        }
    }

    /** Drops all waiting tasks. The current task may still have its effect. */
    public void kill(boolean finishTaskUnderWay) {
        Runnable underWay = tasks.peek();
        tasks.clear();
        dead = true;
        inline = false;
        if (finishTaskUnderWay && underWay != null) {
            underWay.run();
        }
    }
}
