package io.quorate.internal.lanes;

import io.quorate.spi.support.Ticks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;

/**
 * Runs callbacks one after another, and continues on another thread if one blocks.
 *
 * <p>Waking a thread costs more than a small command. So the applier's thread runs the callbacks that it has caused,
 * between two of its tasks. A thread of a pool runs all others. The thread that takes callbacks from the queue is the
 * <i>runner</i>. At each tick:
 *
 * <ul>
 *   <li>Callbacks that wait for a busy applier get a thread of the pool.
 *   <li>A runner that has not returned from one callback for 100 ms counts as blocked, and another one continues. If it
 *       was the applier's thread, the applier continues on a new thread, too.
 *   <li>The applier's thread passes the queue to the pool after 100 ms, even if no callback blocks.
 * </ul>
 */
final class CallbackThreads implements Callbacks {
    static final int PATIENCE_TICKS = Ticks.ofMillis(100);
    /** The limit on blocked threads. At this limit, the other callbacks wait. */
    static final int MOST_BLOCKED = 256;
    /** The number of waiting callbacks from which new requests are refused. */
    static final int MOST_WAITING = 100_000;
    /** The delay of callbacks that counts as a problem of the replica. */
    static final int PROBLEM_TICKS = Ticks.ofMillis(2_400);

    private static final class Runner {
        /** Null until the pool has begun this runner. */
        Thread thread;

        boolean isApplier;
        int ticks;
    }

    private final String name;
    private final Lane applier;
    private final ExecutorService pool;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final Set<Thread> blocked = new HashSet<>();
    /** Null if no thread takes callbacks. */
    private Runner runner;

    private boolean ended;
    /** The number of callbacks that have begun. */
    private long begun;

    private long begunAtTick;
    private int ticksWithoutProgress;
    /** The value of {@link #begun} at which all callbacks have begun that waited {@link #delayTicks} ago. */
    private long delayedUpTo;

    private int delayTicks;

    private volatile boolean isLate;
    private volatile boolean isFull;

    CallbackThreads(String name, Lane applier, ExecutorService pool) {
        this.name = name;
        this.applier = applier;
        this.pool = pool;
        applier.afterEachTask(this::runOnApplier);
    }

    @Override
    public void execute(Runnable callback) {
        if (!add(callback)) {
            DIRECT.execute(callback);
        }
    }

    private synchronized boolean add(Runnable callback) {
        if (ended) {
            return false;
        }
        waiting.add(callback);
        if (Thread.currentThread() != applier.thread()) {
            startRunner();
        }
        return true;
    }

    private boolean needsRunner() {
        return runner == null && !waiting.isEmpty() && blocked.size() < MOST_BLOCKED;
    }

    private void startRunner() {
        if (needsRunner()) {
            Runner next = new Runner();
            try {
                pool.execute(() -> run(next));
                runner = next;
            } catch (OutOfMemoryError e) {
                // The system allows no more threads. The next tick tries again.
            }
        }
    }

    private void runOnApplier() {
        Runner own = claimForApplier();
        if (own != null) {
            LaneThread thread = (LaneThread) own.thread;
            thread.runsCallbacks(true);
            run(own);
            thread.runsCallbacks(false);
        }
    }

    private synchronized Runner claimForApplier() {
        if (!needsRunner()) {
            return null;
        }
        Runner own = new Runner();
        own.thread = Thread.currentThread();
        own.isApplier = true;
        runner = own;
        return own;
    }

    private void run(Runner own) {
        for (Runnable callback = next(own); callback != null; callback = next(own)) {
            Guard.run("a callback", callback);
            Thread.interrupted(); // The flag of one callback must not reach the next.
        }
    }

    /** Returns the next callback of a runner; null if this runner has to end. */
    private synchronized Runnable next(Runner own) {
        if (own != runner) {
            blocked.remove(own.thread);
            return null;
        }
        if (waiting.isEmpty() || (own.isApplier && own.ticks >= PATIENCE_TICKS)) {
            runner = null;
            startRunner();
            return null;
        }
        own.thread = Thread.currentThread();
        begun++;
        return waiting.remove();
    }

    /** Advances time by one tick. */
    synchronized void tick() {
        boolean isIdle = runner == null && waiting.isEmpty();
        ticksWithoutProgress = isIdle || begun != begunAtTick ? 0 : ticksWithoutProgress + 1;
        begunAtTick = begun;
        if (runner != null) {
            runner.ticks++;
            if (ticksWithoutProgress >= PATIENCE_TICKS && runner.thread != null) {
                leaveRunnerBehind();
            }
        }
        if (ticksWithoutProgress > 1) {
            startRunner();
        }
        measureQueue();
    }

    private void leaveRunnerBehind() {
        if (runner.isApplier) {
            try {
                applier.replaceThread();
            } catch (OutOfMemoryError e) {
                return; // The system allows no more threads. The next tick tries again.
            }
            runner.thread.setName(name);
        }
        blocked.add(runner.thread);
        runner = null;
        preferRepliesToBlockedThreads();
    }

    /**
     * Moves the replies for which blocked callbacks may wait to the front. Behind many callbacks that wait in the same
     * way, they would not be reached before all threads are blocked.
     */
    private void preferRepliesToBlockedThreads() {
        Deque<Runnable> preferred = new ArrayDeque<>();
        waiting.removeIf(callback ->
                callback instanceof Reply<?> reply && blocked.contains(reply.asker()) && preferred.add(reply));
        preferred.descendingIterator().forEachRemaining(waiting::addFirst);
    }

    private void measureQueue() {
        isFull = waiting.size() >= MOST_WAITING;
        if (begun < delayedUpTo) {
            delayTicks++;
        } else {
            delayedUpTo = begun + waiting.size();
            delayTicks = 0;
        }
        isLate = delayTicks >= PROBLEM_TICKS;
    }

    @Override
    public Optional<String> refusal() {
        return isFull
                ? Optional.of("more than " + MOST_WAITING + " results wait for the callbacks of the application."
                        + " Send fewer requests, or move slow callbacks to an executor with the Async methods of the"
                        + " futures")
                : Optional.empty();
    }

    @Override
    public Optional<String> problem() {
        return !isLate
                ? Optional.empty()
                : Optional.of("callbacks of the application are slow or blocked, so the results of clients wait for"
                        + " seconds. A thread dump (jstack) shows the code, in the threads named " + name
                        + ". Move it to an executor, with the Async methods of the futures");
    }

    /**
     * Ends the threads if no callback waits, and no callback runs except blocked ones. Later callbacks run on the thread
     * that adds them: the closed replica answers each request at once, before the client can attach any code.
     *
     * @return false if it is too early
     */
    synchronized boolean end() {
        ended = runner == null && waiting.isEmpty();
        if (ended) {
            isFull = false;
            pool.shutdown();
        } else {
            startRunner();
        }
        return ended;
    }
}
