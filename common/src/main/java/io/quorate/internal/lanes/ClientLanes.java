package io.quorate.internal.lanes;

import io.quorate.spi.support.Ticks;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The daemon threads of a remote client. Its reader runs callbacks as the applier of a replica does: between two tasks,
 * and it continues on a new thread if one blocks. One thread gives the ticks to all clients of the process.
 */
public final class ClientLanes {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(Ticks.MILLIS);
    private static final Set<ClientLanes> TICKING = ConcurrentHashMap.newKeySet();
    /** True while the thread for the ticks runs. Guarded by {@link #TICKING}. */
    private static boolean ticks;

    private final Lane reader;
    private final Lane writer;
    private final CallbackThreads callbacks;
    private final ExecutorService subscribers;
    private volatile Runnable tick = () -> {};

    /** Starts the threads, with a name that they begin with. */
    public ClientLanes(String name) {
        reader = new Lane(name + "-reader");
        writer = new Lane(name + "-writer");
        callbacks = new CallbackThreads(name + "-callbacks", reader, ThreadLanes.threads(name + "-callbacks"));
        subscribers = ThreadLanes.threads(name + "-subscriber");
    }

    public Executor reader() {
        return reader;
    }

    /** True if the caller is a task of the reader, or one of its callbacks. Its next task then follows soon. */
    public boolean isReader() {
        return Thread.currentThread() == reader.thread();
    }

    public Executor writer() {
        return writer;
    }

    public Callbacks callbacks() {
        return callbacks;
    }

    /** Returns the threads of the subscribers: one for each task. */
    public Executor subscribers() {
        return subscribers;
    }

    /** Begins the ticks. The task must not block. */
    public void start(Runnable atEachTick) {
        tick = atEachTick;
        synchronized (TICKING) {
            TICKING.add(this);
            if (!ticks) {
                new LaneThread("quorate-client-ticks", ClientLanes::tickAll).start();
                ticks = true;
            }
        }
    }

    /** Ends the threads in the background, after their waiting tasks and callbacks. */
    public void end() {
        reader.end();
        writer.end();
        callbacks.close();
        tick = () -> {
            if (callbacks.end()) {
                TICKING.remove(this);
            }
        };
    }

    private static void tickAll() {
        TickSchedule schedule = new TickSchedule(System.nanoTime());
        while (isNeeded()) {
            LockSupport.parkNanos(Math.min(TICK_NANOS, schedule.untilNext(System.nanoTime())));
            for (int due = schedule.take(System.nanoTime()); due > 0; due--) {
                for (ClientLanes one : TICKING) {
                    Guard.run("a tick of a client", one.tick);
                    Guard.run("a tick of the callbacks", one.callbacks::tick);
                }
            }
        }
    }

    private static boolean isNeeded() {
        synchronized (TICKING) {
            ticks = !TICKING.isEmpty();
            return ticks;
        }
    }
}
