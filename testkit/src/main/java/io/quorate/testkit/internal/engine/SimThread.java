package io.quorate.testkit.internal.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/** The tasks of a virtual thread. It can stand still, and its process can end or be killed. */
public abstract class SimThread implements Executor {
    final SimScheduler scheduler;
    final Deque<Runnable> tasks = new ArrayDeque<>();
    boolean dead;
    /** True if each task runs immediately, because the process ends properly. */
    boolean inline;

    private long pausedUntil;

    SimThread(SimScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Begins to work if the thread is idle. */
    abstract void wake();

    void run(Runnable task) {
        task.run();
    }

    @Override
    public void execute(Runnable task) {
        if (inline) {
            run(task);
        } else if (!dead) {
            tasks.add(task);
            wake();
        }
    }

    public boolean idle() {
        return tasks.isEmpty();
    }

    public void pauseUntil(long time) {
        pausedUntil = Math.max(pausedUntil, time);
    }

    /** True if the thread stands still. Then the work is repeated afterwards. */
    boolean isPaused(Runnable work) {
        boolean paused = scheduler.now() < pausedUntil;
        if (paused) {
            scheduler.at(pausedUntil, work);
        }
        return paused;
    }

    /** Runs all waiting tasks now, and each later task immediately. */
    public void end() {
        inline = true;
        dead = true;
        while (!tasks.isEmpty()) {
            run(tasks.remove());
        }
    }
}
