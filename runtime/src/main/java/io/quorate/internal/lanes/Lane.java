package io.quorate.internal.lanes;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A thread that runs tasks from a queue, until it reads the task {@link #END}. A task that throws does not end the
 * thread.
 */
final class Lane implements Executor {
    static final Runnable END = () -> {};
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration PATIENCE_AFTER_INTERRUPT = Duration.ofSeconds(1);

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Thread thread;

    Lane(String name) {
        thread = daemon(name, this::run);
        thread.start();
    }

    /** Creates a daemon thread. So an application can end even if it did not close its replica. */
    static Thread daemon(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        LockSupport.unpark(thread);
    }

    private void run() {
        Runnable task = next();
        while (task != END) {
            Guard.run("a task of a lane", task);
            task = next();
        }
    }

    /**
     * Returns the next task. Interrupts are not used here. They are deferred, so that they cannot stop a write before
     * its end.
     */
    private Runnable next() {
        boolean interrupted = false;
        while (tasks.isEmpty()) {
            interrupted |= Thread.interrupted();
            LockSupport.park(this);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return tasks.remove();
    }

    /** Runs the waiting tasks and waits for the end of the thread, unless the caller is this thread. */
    boolean end() {
        execute(END);
        return hasEnded(thread);
    }

    /**
     * Waits for a thread that is about to end. Returns at once if the caller is this thread. An interrupt only shortens the
     * wait, because the storage stays open if a thread has not ended.
     */
    static boolean hasEnded(Thread thread) {
        if (Thread.currentThread() == thread) {
            return true;
        }
        boolean interrupted = false;
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (thread.isAlive() && System.nanoTime() - end < 0) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
            } catch (InterruptedException e) {
                end = interrupted ? end : System.nanoTime() + PATIENCE_AFTER_INTERRUPT.toNanos();
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }
}
