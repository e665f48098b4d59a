package io.quorate.testkit.internal.engine;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * A task during which virtual time passes. It has a real thread, so that it can stop in the middle while other events run.
 * That thread and the scheduler's thread take turns and never run together, so a run stays deterministic.
 */
public final class SlowTask {
    private static final ThreadLocal<SlowTask> CURRENT = new ThreadLocal<>();
    private static final Executor THREADS = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "quorate-simulated-task");
        thread.setDaemon(true);
        return thread;
    });

    private final Runnable work;
    private final Semaphore turnOfTask = new Semaphore(0);
    private final Semaphore turnOfScheduler = new Semaphore(0);
    private boolean hasBegun;
    /** The duration of the present step; 0 once the task has ended. */
    private long stepMicros;

    private Throwable failure;

    SlowTask(Runnable work) {
        this.work = work;
    }

    /** Lets virtual time pass for the calling command or query. Has no effect outside a lane with slow tasks. */
    public static void spend(long micros) {
        SlowTask task = CURRENT.get();
        if (task != null && micros > 0) {
            task.stepMicros = micros;
            task.turnOfScheduler.release();
            task.turnOfTask.acquireUninterruptibly();
        }
    }

    /** Runs the task until it spends time, and returns these microseconds. Returns 0 if the task has ended. */
    long advance() {
        if (hasBegun) {
            turnOfTask.release();
        } else {
            hasBegun = true;
            THREADS.execute(this::run);
        }
        turnOfScheduler.acquireUninterruptibly();
        if (failure instanceof Error error) {
            throw error;
        } else if (failure instanceof RuntimeException exception) {
            throw exception;
        }
        return stepMicros;
    }

    /** Runs the rest of the task without any time passing. */
    void complete() {
        long left = advance();
        while (left > 0) {
            left = advance();
        }
    }

    private void run() {
        CURRENT.set(this);
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            failure = e;
        } finally {
            CURRENT.remove();
            stepMicros = 0;
            turnOfScheduler.release();
        }
    }
}
