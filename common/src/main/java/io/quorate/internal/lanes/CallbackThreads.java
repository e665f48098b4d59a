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
 * Runs callbacks one after another. Applications rely on that order, so a callback is overtaken only if it cannot return
 * otherwise, or if results wait for seconds. A callback that returns within 100 ms is never overtaken.
 *
 * <p>Waking a thread costs more than a small command. So the applier's thread runs the callbacks that it has caused,
 * between two of its tasks. A thread of a pool runs all others. The thread that takes callbacks from the queue is the
 * <i>runner</i>. At each tick:
 *
 * <ul>
 *   <li>Callbacks that wait for a busy applier get a thread of the pool.
 *   <li>The applier's thread passes the queue to the pool after 100 ms. If it has been in one callback for that long, it
 *       stays the runner, and the applier continues on a new thread.
 *   <li>A runner that has been in one callback for 100 ms counts as blocked, and another one continues, if the callback
 *       {@linkplain #callerWaits waits for a later one}, or if the callback or the queue is 3 s old. The latter begins a
 *       {@linkplain #backlog backlog}, during which 100 ms are enough.
 * </ul>
 */
final class CallbackThreads implements Callbacks {
    private static final GuardedLogger LOG = new GuardedLogger(CallbackThreads.class);

    static final int TIMEOUT_TICKS = Ticks.ofMillis(100);
    /** The time for which results wait behind slow callbacks. */
    static final int OVERTAKE_TICKS = Ticks.ofMillis(3_000);
    /** The longest time from the last slow callback to the end of a backlog. */
    static final int MAX_BACKLOG_TICKS = Ticks.ofMillis(10_000);
    /**
     * The number of blocked callbacks from which new requests are refused. The waiting callbacks still get threads, because
     * the blocked ones may wait for them.
     */
    static final int MAX_BLOCKED = 256;
    /** The delay behind a single callback that counts as a problem of the replica. */
    static final int PROBLEM_TICKS = Ticks.ofMillis(2_400);
    /** The delay behind several callbacks that counts as a problem, because overtaking has not ended it. */
    static final int QUEUE_PROBLEM_TICKS = Ticks.ofMillis(3_500);
    /** A callback that returns so soon after it was overtaken seems to have waited for a later one. */
    private static final int RELEASE_TICKS = 2;

    private static final class Runner {
        /** Null until the pool has begun this runner. */
        Thread thread;

        boolean isApplier;
        int ticks;
        /** True while its callback waits for a later one. */
        volatile boolean waits;

        final CallbackRequests requests = new CallbackRequests();
        long overtakenAt;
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
    /** The blocked runners that would still delay the queue if callbacks had kept their order, the oldest first. */
    private final Deque<Runner> beside = new ArrayDeque<>();

    private int blocked;
    /**
     * Estimates the ticks by which the queue would lag if callbacks had kept their order. It falls while they need less than
     * one thread. Until it is 0, a return to the order would only let results wait for seconds again.
     */
    private int backlog;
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
            if (beside.remove(own) && now - own.overtakenAt <= RELEASE_TICKS) {
                backlog = MAX_BACKLOG_TICKS;
            }
            return null;
        }
        own.requests.clear();
        if (waiting.isEmpty() || (own.isApplier && own.ticks >= TIMEOUT_TICKS)) {
            runner = null;
            startRunner();
            return null;
        }
        own.thread = Thread.currentThread();
        begun++;
        Runnable callback = waiting.remove();
        if (waiting.peek() instanceof TickMark) { // No callback of that age waits any more.
            waiting.remove();
            marks.remove();
        }
        return callback;
    }

    @Override
    public void callerWaits(boolean waits) {
        Runner now = runner;
        // Needs no lock: if the caller is the runner, it has set this field itself.
        if (now != null && now.thread == Thread.currentThread()) {
            now.waits = waits;
        }
    }

    @Override
    public void callerCreates(CallbackFuture<?> future, boolean isStage) {
        Runner now = runner;
        if (now != null && now.thread == Thread.currentThread()) {
            now.requests.add(future, isStage);
        }
    }

    /** Advances time by one tick. */
    void tick() {
        if (advance()) {
            warnings.warn(
                    "overtaken",
                    () -> "a callback of the application has not returned for 3 s, or several have delayed a result for"
                            + " that long. Until they keep up again, later callbacks overtake each one that takes"
                            + " 100 ms, and run beside it. " + advice());
        }
    }

    /** Returns true if a callback is overtaken that does not wait for a later one. */
    private synchronized boolean advance() {
        boolean isOvertaken = false;
        ticksWithoutProgress = isEmpty() || begun != begunAtTick ? 0 : ticksWithoutProgress + 1;
        begunAtTick = begun;
        if (runner != null) {
            runner.ticks++;
            if (ticksWithoutProgress >= TIMEOUT_TICKS && runner.thread != null) {
                isOvertaken = handleSlowRunner();
            }
        }
        if (ticksWithoutProgress > 1) {
            startRunner();
        }
        measureBacklog();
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
        boolean waits = runner.waits || runner.requests.areAwaitedBy(runner.thread);
        if (!waits && !losesItsTurn()) {
            return false;
        }
        blocked++;
        runner = null;
        return !waits;
    }

    /** Decides if a slow runner has delayed the queue for long enough. If so, it adds to the backlog. */
    private boolean losesItsTurn() {
        boolean isOverdue = Math.max(ticksWithoutProgress, queueTicks()) >= OVERTAKE_TICKS;
        if (waiting.isEmpty() || (!isOverdue && backlog == 0)) {
            return isOverdue;
        }
        backlog = Math.max(backlog, isOverdue ? OVERTAKE_TICKS : 0);
        runner.overtakenAt = now;
        beside.add(runner);
        return true;
    }

    /** Returns the time for which the oldest callback has waited. */
    private long queueTicks() {
        return marks.isEmpty() ? 0 : now - marks.peek().tick();
    }

    private void measureBacklog() {
        while (!beside.isEmpty() && now - beside.peek().overtakenAt >= OVERTAKE_TICKS) {
            beside.remove();
        }
        if (backlog > 0) {
            int running = beside.size() + (runner == null ? 0 : 1);
            backlog = Math.min(backlog + running - 1, MAX_BACKLOG_TICKS);
        }
    }

    private void measureQueue() {
        now++;
        if (!waiting.isEmpty() && !(waiting.peekLast() instanceof TickMark)) {
            TickMark mark = new TickMark(now);
            waiting.add(mark);
            marks.add(mark);
        }
        isFull = !isClosed && (waiting.size() >= MAX_WAITING || blocked >= MAX_BLOCKED);
        isLate = blocked >= MAX_BLOCKED
                || queueTicks() >= (ticksWithoutProgress + 1 >= PROBLEM_TICKS ? PROBLEM_TICKS : QUEUE_PROBLEM_TICKS);
    }

    @Override
    public synchronized boolean isIdle() {
        return isEmpty() && backlog == 0;
    }

    private boolean isEmpty() {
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
        boolean isEmpty = isEmpty();
        if (isEmpty) {
            pool.shutdown();
        }
        return isEmpty;
    }
}
