package io.quorate.internal.lanes;

import io.quorate.spi.Transport;
import io.quorate.spi.support.Ticks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the lanes, the callbacks and the subscribers on daemon threads. So an application can end even if it did not
 * close its replica.
 */
public final class ThreadLanes implements Lanes {
    private static final int IDLE_SECONDS = 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT_AFTER_INTERRUPT = Duration.ofSeconds(1);
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(Ticks.MILLIS);

    private final String name;
    private final Lane writer;
    private final Lane applier;
    private final Lane snapshots;
    private final CallbackThreads callbacks;
    private final ExecutorService subscribers;
    private final ExecutorService reports;
    private final EventLoop loop;

    /** Null until it is needed. */
    private volatile Lane exports;

    /**
     * Starts the threads. The loop waits for {@link Loop#start}.
     *
     * @param name the name of the replica, for the names of the threads
     * @param work the transport's work for the loop; empty if the transport has its own threads
     */
    public ThreadLanes(String name, Optional<Transport.Poll> work) {
        this.name = name;
        writer = new Lane(name + "-writer");
        applier = new Lane(name + "-applier");
        snapshots = new Lane(name + "-snapshots");
        callbacks = new CallbackThreads(name + "-callbacks", applier, threads(name + "-callbacks"));
        subscribers = threads(name + "-subscriber");
        reports = threads(name + "-report");
        loop = new EventLoop(name + "-loop", work, callbacks::tick);
    }

    /** Creates threads as they are needed. They end on their own, so a thread that hangs does not delay the end. */
    static ExecutorService threads(String name) {
        return new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public Executor writer() {
        return writer;
    }

    @Override
    public Executor applier() {
        return applier;
    }

    @Override
    public Executor snapshots() {
        return snapshots;
    }

    @Override
    public Executor exports() {
        if (exports == null) {
            exports = new Lane(name + "-exports");
        }
        return exports;
    }

    @Override
    public Executor subscribers() {
        return subscribers;
    }

    @Override
    public Executor reports() {
        return reports;
    }

    @Override
    public Callbacks callbacks() {
        return callbacks;
    }

    @Override
    public void afterCallbacks(Runnable task) {
        applier.executeFirst(task);
    }

    @Override
    public void end() {
        loop.end();
        while (loop.thread().isAlive()) {
            join(loop.thread(), TICK_NANOS);
        }
        end(lanes());
        if (exports != null) { // It ends last, because the last task of the applier may pass it a view to close.
            end(List.of(exports));
        }
    }

    private void end(List<Lane> some) {
        some.forEach(Lane::end);
        for (Lane lane : some) {
            while (!hasEnded(lane)) {
                callbacks.tick();
            }
        }
    }

    private List<Lane> lanes() {
        return List.of(writer, applier, snapshots);
    }

    private static boolean hasEnded(Lane lane) {
        join(lane.thread(), TICK_NANOS);
        return !lane.thread().isAlive();
    }

    @Override
    public boolean close(Runnable steps) {
        Runnable all = () -> {
            Guard.run("closing", steps);
            callbacks.close();
            while (!callbacks.end()) {
                LockSupport.parkNanos(TICK_NANOS);
                callbacks.tick();
            }
        };
        Thread closing = new LaneThread(name + "-closing", all);
        try {
            closing.start();
        } catch (OutOfMemoryError e) {
            if (loop.isCaller() || isInTask()) {
                throw e;
            }
            all.run(); // The system allows no more threads. The callbacks get those that the lanes free.
            return true;
        }
        if (loop.isCaller()) {
            return true;
        }
        Thread awaited = isInTask() ? loop.thread() : closing;
        callbacks.callerWaits(true);
        join(awaited, TIMEOUT.toNanos());
        callbacks.callerWaits(false);
        return !awaited.isAlive();
    }

    /** True if the caller is a task of a lane, such as the state machine. The lane cannot end while the caller waits. */
    private boolean isInTask() {
        return lanes().stream()
                .map(Lane::thread)
                .anyMatch(thread -> thread == Thread.currentThread() && !thread.runsCallbacks());
    }

    /** Waits for the end of a thread. An interrupt only shortens the wait, and its flag stays set. */
    private static void join(Thread thread, long nanos) {
        boolean interrupted = false;
        long end = System.nanoTime() + nanos;
        while (thread.isAlive() && System.nanoTime() - end < 0) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
            } catch (InterruptedException e) {
                long now = System.nanoTime();
                end = now + Math.min(end - now, TIMEOUT_AFTER_INTERRUPT.toNanos());
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
