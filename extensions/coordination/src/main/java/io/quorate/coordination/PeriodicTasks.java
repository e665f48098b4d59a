package io.quorate.coordination;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongConsumer;

/**
 * All unfinished work of one {@link Coordination}. Each due task gets a step every 20 ms, whatever has failed before. An event
 * only asks for an earlier step, so a lost event or a failed step causes a delay and nothing else. Thread-safe.
 */
final class PeriodicTasks {
    static final long SWEEP_MILLIS = 20;
    private static final long MAX_CLOSE_MILLIS = 1_000;

    private final ClientThread thread;
    private final Queue<PeriodicTask> all = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private volatile boolean closing;
    private volatile boolean closed;

    PeriodicTasks(ClientThread thread) {
        this.thread = thread;
    }

    void start() {
        BackgroundLog.prepare();
        thread.repeat(SWEEP_MILLIS, this::sweep, this::isIdle);
    }

    private boolean isIdle() {
        return all.stream().allMatch(PeriodicTask::isIdle);
    }

    /** Adds a task. It may be present already. Returns false if no task gets a step any more. */
    boolean add(PeriodicTask task) {
        boolean isOpen = !drained.isDone();
        if (isOpen) {
            all.add(task);
            wake(task);
        }
        return isOpen;
    }

    /** Asks for an early step. Never throws. */
    void wake(PeriodicTask task) {
        soon(task::step);
    }

    /** Passes the present time to some work on the client's thread. Never throws. */
    void soon(LongConsumer work) {
        try {
            thread.soon(() -> work.accept(thread.millis()));
        } catch (Throwable e) {
            BackgroundLog.failure(e);
        }
    }

    /** Asks for an early step when a future completes. */
    void wakeAfter(CompletableFuture<?> future, PeriodicTask task) {
        CompletableFuture<?> unused = future.whenComplete((result, failure) -> wake(task));
    }

    /** Gives each due task a step. Returns false when the thread has no more work. */
    private boolean sweep() {
        long now = thread.millis();
        boolean isLast = closing;
        all.removeIf(task -> (isLast || task.isDue(now)) && isDoneAfterStep(task, now));
        if (isLast && all.isEmpty()) {
            drained.complete(null);
        }
        return !drained.isDone();
    }

    private static boolean isDoneAfterStep(PeriodicTask task, long now) {
        try {
            task.step(now);
            return task.isDone();
        } catch (Throwable e) {
            BackgroundLog.failure(e);
            return false;
        }
    }

    /** Abandons all tasks, and waits a second at most. The thread continues until all futures are complete. */
    void close() {
        all.forEach(PeriodicTask::abandon);
        closing = true;
        thread.await(drained, MAX_CLOSE_MILLIS);
        closed = true;
    }

    /** True after {@link #close}. No more commands are sent then. */
    boolean isClosed() {
        return closed;
    }
}
