package io.quorate.internal.lanes;

import io.quorate.spi.support.Ticks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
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
    /**
     * The number of blocked callbacks from which new requests are refused. The waiting callbacks still get threads, because
     * the blocked ones may wait for them.
     */
    static final int MOST_BLOCKED = 256;
    /** The delay of callbacks that counts as a problem of the replica. */
    static final int PROBLEM_TICKS = Ticks.ofMillis(2_400);

    private static final class Runner {
        /** Null until the pool has begun this runner. */
        Thread thread;

        boolean isApplier;
        int ticks;
    }

    /** Stands in the queue behind the callbacks that waited at a tick, and so tells their age. */
    private record TickMark(long tick) implements Runnable {
        @Override
        public void run() {}
    }

    private final String name;
    private final Lane applier;
    private final ExecutorService pool;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    /** The marks in {@link #waiting}, the oldest first. */
    private final Deque<TickMark> marks = new ArrayDeque<>();

    private int blocked;
    /** Null if no thread takes callbacks. */
    private Runner runner;

    private boolean isClosed;
    private long now;
    /** The number of callbacks that have begun. */
    private long begun;

    private long begunAtTick;
    private int ticksWithoutProgress;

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
        if (isClosed) {
            return false;
        }
        waiting.add(callback);
        if (Thread.currentThread() != applier.thread()) {
            startRunner();
        }
        return true;
    }

    private boolean needsRunner() {
        return runner == null && !waiting.isEmpty();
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
            blocked--;
            return null;
        }
        if (waiting.isEmpty() || (own.isApplier && own.ticks >= PATIENCE_TICKS)) {
            runner = null;
            startRunner();
            return null;
        }
        own.thread = Thread.currentThread();
        begun++;
        if (waiting.peek() instanceof TickMark) {
            marks.remove();
        }
        return waiting.remove();
    }

    /** Advances time by one tick. */
    synchronized void tick() {
        ticksWithoutProgress = isIdle() || begun != begunAtTick ? 0 : ticksWithoutProgress + 1;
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
        blocked++;
        runner = null;
    }

    private void measureQueue() {
        now++;
        if (!waiting.isEmpty() && !(waiting.peekLast() instanceof TickMark)) {
            TickMark mark = new TickMark(now);
            waiting.add(mark);
            marks.add(mark);
        }
        isFull = !isClosed && (waiting.size() >= MOST_WAITING || blocked >= MOST_BLOCKED);
        isLate = blocked >= MOST_BLOCKED
                || (!marks.isEmpty() && now - marks.peek().tick() >= PROBLEM_TICKS);
    }

    @Override
    public synchronized boolean isIdle() {
        return runner == null && waiting.isEmpty();
    }

    @Override
    public boolean isFull() {
        return isFull;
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
     * Lets later callbacks run on the thread that adds them. Call this when the replica has ended: it then answers each
     * request at once, before the client can attach any code.
     */
    synchronized void close() {
        isClosed = true;
        isFull = false;
    }

    /**
     * Ends the threads after {@link #close}, if no callback waits and none runs except blocked ones.
     *
     * @return false if it is too early
     */
    synchronized boolean end() {
        startRunner();
        boolean isIdle = isIdle();
        if (isIdle) {
            pool.shutdown();
        }
        return isIdle;
    }
}
