package io.quorate.internal.lanes;

import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.logging.WarningLimiter;
import io.quorate.spi.support.Ticks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/**
 * Runs callbacks one after another. Applications rely on that order, so only a callback that cannot or does not return
 * is overtaken.
 *
 * <p>Waking a thread costs more than a small command. So the applier's thread runs the callbacks that it has caused,
 * between two of its tasks. A thread of a pool runs all others. The thread that takes callbacks from the queue is the
 * <i>runner</i>. At each tick:
 *
 * <ul>
 *   <li>Callbacks that wait for a busy applier get a thread of the pool.
 *   <li>The applier's thread passes the queue to the pool after 100 ms. If it has been in one callback for that long, it
 *       stays the runner, and the applier continues on a new thread.
 *   <li>A runner counts as blocked, and another one continues, if its callback has not returned for 3 s. If the callback
 *       {@linkplain #callerWaits waits for a later one}, 100 ms are enough.
 * </ul>
 */
final class CallbackThreads implements Callbacks {
    private static final GuardedLogger LOG = new GuardedLogger(CallbackThreads.class);

    static final int PATIENCE_TICKS = Ticks.ofMillis(100);
    /** The time after which every callback is overtaken. The status has reported the delay by then. */
    static final int OVERTAKE_TICKS = Ticks.ofMillis(3_000);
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
        /** True while its callback waits for a later one. */
        volatile boolean waits;
    }

    /** Stands in the queue behind the callbacks that waited at a tick, and so tells their age. */
    private record TickMark(long tick) implements Runnable {
        @Override
        public void run() {}
    }

    private final String name;
    private final Lane applier;
    private final ExecutorService pool;
    private final WarningLimiter warnings;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    /** The marks in {@link #waiting}, the oldest first. */
    private final Deque<TickMark> marks = new ArrayDeque<>();

    private int blocked;
    /** Null if no thread takes callbacks. */
    private volatile Runner runner;

    private boolean isClosed;
    private long now;
    /** The number of callbacks that have begun. */
    private long begun;

    private long begunAtTick;
    private int ticksWithoutProgress;

    private volatile boolean isLate;
    private volatile boolean isFull;

    CallbackThreads(String name, Lane applier, ExecutorService pool) {
        this(name, applier, pool, LOG::warn);
    }

    CallbackThreads(String name, Lane applier, ExecutorService pool, Consumer<String> log) {
        this.name = name;
        this.warnings = new WarningLimiter(log);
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

    @Override
    public void callerWaits(boolean waits) {
        Runner now = runner;
        // Needs no lock: if the caller is the runner, it has set this field itself.
        if (now != null && now.thread == Thread.currentThread()) {
            now.waits = waits;
        }
    }

    /** Advances time by one tick. */
    void tick() {
        if (advance()) {
            warnings.warn(
                    "overtaken",
                    () ->
                            "a callback of the application has not returned for 3 s, so later callbacks overtake it and run"
                                    + " beside it. " + advice());
        }
    }

    /** Returns true if a callback is overtaken that does not wait for a later one. */
    private synchronized boolean advance() {
        boolean isOvertaken = false;
        ticksWithoutProgress = isIdle() || begun != begunAtTick ? 0 : ticksWithoutProgress + 1;
        begunAtTick = begun;
        if (runner != null) {
            runner.ticks++;
            if (ticksWithoutProgress >= PATIENCE_TICKS && runner.thread != null) {
                isOvertaken = handleSlowRunner();
            }
        }
        if (ticksWithoutProgress > 1) {
            startRunner();
        }
        measureQueue();
        return isOvertaken;
    }

    /** Returns true if the runner is left behind although it does not wait for a later callback. */
    private boolean handleSlowRunner() {
        if (runner.isApplier) {
            try {
                applier.replaceThread();
            } catch (OutOfMemoryError e) {
                return false; // The system allows no more threads. The next tick tries again.
            }
            runner.thread.setName(name);
            runner.isApplier = false;
        }
        boolean waits = runner.waits;
        if (!waits && ticksWithoutProgress < OVERTAKE_TICKS) {
            return false;
        }
        blocked++;
        runner = null;
        return !waits;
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
                        + " seconds. " + advice());
    }

    private String advice() {
        return "A thread dump (jstack) shows the code, in the threads named " + name
                + ". Move it to an executor, with the Async methods of the futures";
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
