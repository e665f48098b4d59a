package io.quorate.testkit.internal.engine;

import io.quorate.internal.lanes.Loop;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.support.Ticks;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** The loop of one process in virtual time. Its clock is slightly fast or slow. */
public final class SimLoop extends SimThread implements Loop {
    private static final int TASKS_PER_TURN = 64;
    private static final long WAKE_MICROS = 40;

    private final Randomness random;
    private final long tickMicros;
    private IntConsumer endTurn;
    private Consumer<Throwable> onFailure;
    private boolean turnIsComing;
    private boolean tickIsDue;
    private boolean running;

    /** Receives the ticks of the present nap; null if there is none. */
    private IntConsumer slept;

    private int napTicks;
    private int sleptTicks;

    public SimLoop(SimScheduler scheduler, Randomness random) {
        super(scheduler);
        this.random = random;
        tickMicros = Ticks.MILLIS * random.between(970, 1030);
    }

    @Override
    public void onFailure(Consumer<Throwable> handler) {
        onFailure = handler;
    }

    @Override
    void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            onFailure.accept(e);
        }
    }

    @Override
    public void start(IntConsumer endTurn) {
        this.endTurn = endTurn;
        scheduler.after(random.below(tickMicros), this::timer);
        wake();
    }

    @Override
    public void executeInNextTurn(Runnable task) {
        if (dead) {
            execute(task);
        } else {
            tasks.add(task);
        }
    }

    @Override
    public void nap(int ticks, IntConsumer slept) {
        napTicks = ticks;
        this.slept = slept;
    }

    /** True, because there is only one real thread. It must never wait. */
    @Override
    public boolean isCaller() {
        return true;
    }

    @Override
    void wake() {
        if (endTurn != null && !turnIsComing && !running) {
            turnIsComing = true;
            scheduler.wakeUps++;
            scheduler.after(1 + random.below(WAKE_MICROS), this::turn);
        }
    }

    private void timer() {
        if (dead) {
            return;
        }
        if (sleptTicks < napTicks) {
            sleptTicks++;
            scheduler.after(tickMicros, this::timer);
        } else {
            tickIsDue = true;
            wake();
        }
    }

    private void endNap() {
        if (slept != null) {
            slept.accept(sleptTicks);
        }
        slept = null;
        napTicks = 0;
        sleptTicks = 0;
    }

    private void turn() {
        if (dead || isPaused(this::turn)) {
            return;
        }
        turnIsComing = false;
        running = true;
        endNap();
        for (int i = 0; i < TASKS_PER_TURN && !tasks.isEmpty(); i++) {
            run(tasks.remove());
        }
        if (tickIsDue) {
            scheduler.after(tickMicros, this::timer);
        }
        endTurn.accept(tickIsDue ? 1 : 0);
        tickIsDue = false;
        running = false;
        if (!tasks.isEmpty()) {
            wake();
        }
    }

    public void kill() {
        dead = true;
        tasks.clear();
    }
}
