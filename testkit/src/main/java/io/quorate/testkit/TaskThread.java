package io.quorate.testkit;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A real thread of the application that takes turns with the thread of the test. Whenever the test lets it continue, the
 * test waits until it has ended or waits again, so each run is equal. It never touches the cluster: the thread of the test
 * makes its calls. A task that wakes by itself, as after a sleep, is therefore safe, although not repeatable.
 */
final class TaskThread extends Thread {
    /** The real time after which the test continues beside a task that computes or reads a socket. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long POLL_NANOS = 20_000;

    private final Runnable task;
    private final Object guard = new Object();
    /** The condition for the next turn, while this thread waits for one. The thread of the test evaluates it. */
    private volatile Optional<BooleanSupplier> awaited = Optional.of(() -> true);
    /** Stands for the interrupt flag while this thread waits for a turn. */
    private volatile boolean hasInterrupt;
    /** True if the test has given up waiting for this thread, until its next turn. */
    private volatile boolean runsFreely;

    TaskThread(Runnable task, String name) {
        super(name);
        this.task = task;
        setDaemon(true);
    }

    /** Returns the calling thread; empty on the thread of the test. */
    static Optional<TaskThread> calling() {
        return Thread.currentThread() instanceof TaskThread thread ? Optional.of(thread) : Optional.empty();
    }

    /** Makes a call to the cluster on the thread of the test. */
    static <T> T onTestThread(Supplier<T> call) {
        if (calling().isEmpty()) {
            return call.get();
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        calling()
                .get()
                .waitUntil(() -> result.completeAsync(call, Runnable::run).isDone(), false);
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    @Override
    public void run() {
        synchronized (guard) {
            awaitTurn();
        }
        task.run();
    }

    /** Lets the test continue until it finds a condition true. Only this thread calls it. Keeps the interrupt flag. */
    void waitUntil(BooleanSupplier done, boolean endsAtInterrupt) {
        synchronized (guard) {
            hasInterrupt = Thread.interrupted();
            awaited = Optional.of(() -> (endsAtInterrupt && hasInterrupt) || done.getAsBoolean());
            awaitTurn();
        }
    }

    private void awaitTurn() {
        while (awaited.isPresent()) {
            try {
                guard.wait();
            } catch (InterruptedException e) {
                hasInterrupt = true;
            }
        }
        if (hasInterrupt) {
            super.interrupt();
        }
    }

    /** Gives this thread a turn if its wait for the cluster is over. */
    void offerTurn() {
        if (isAlive() && awaited.filter(BooleanSupplier::getAsBoolean).isPresent()) {
            long before;
            synchronized (guard) {
                before = waits();
                runsFreely = false;
                awaited = Optional.empty();
                guard.notifyAll();
            }
            awaitRest(before);
        }
    }

    /** Returns when this thread has reacted, or leaves the interrupt for its next turn. */
    @Override
    public void interrupt() {
        long before;
        synchronized (guard) {
            if (awaited.isPresent()) {
                hasInterrupt = true;
                return;
            }
            before = waits();
            super.interrupt();
        }
        if (Thread.currentThread() != this) {
            awaitRest(before);
        }
    }

    /**
     * Waits for the reaction to what the test has done, such as opening a latch. A thread that was unparked still looks as
     * if it waited. So it is unparked once more, which is always allowed, and then either continues or parks anew.
     */
    void catchUp() {
        if (awaited.isEmpty()) {
            long before = waits();
            boolean isParked = LockSupport.getBlocker(this) != null;
            if (isParked) {
                LockSupport.unpark(this);
            }
            awaitRest(isParked ? before : -1);
        }
    }

    private void awaitRest(long earlierWaits) {
        long begin = System.nanoTime();
        while (!runsFreely && isAlive() && awaited.isEmpty() && !waitsAnew(earlierWaits)) {
            LockSupport.parkNanos(POLL_NANOS);
            runsFreely = System.nanoTime() - begin > TIMEOUT_NANOS;
        }
    }

    /** A wait for a mutex, such as that of the logger, does not count: it ends without the test. */
    private boolean waitsAnew(long earlierWaits) {
        return info().filter(info -> info.getWaitedCount() > earlierWaits)
                .filter(info ->
                        info.getLockName() == null || !info.getLockName().startsWith(ReentrantLock.class.getName()))
                .map(ThreadInfo::getThreadState)
                .filter(state -> state == State.WAITING || state == State.TIMED_WAITING)
                .isPresent();
    }

    /** Returns how often this thread has begun to wait. */
    private long waits() {
        return info().map(ThreadInfo::getWaitedCount).orElse(0L);
    }

    private Optional<ThreadInfo> info() {
        return Optional.ofNullable(ManagementFactory.getThreadMXBean().getThreadInfo(getId()));
    }
}
