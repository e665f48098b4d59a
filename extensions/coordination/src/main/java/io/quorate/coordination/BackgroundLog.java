package io.quorate.coordination;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/** Calls the logger on a thread of its own, because it may block or throw. Drops messages while too many wait. */
final class BackgroundLog {
    private static final long FAILURE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Executor WRITER = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(256),
            task -> RealClientThread.daemon(task, "quorate-coordination-log"),
            new ThreadPoolExecutor.DiscardPolicy());

    private static final AtomicLong LAST_FAILURE = new AtomicLong(System.nanoTime() - FAILURE_PAUSE_NANOS);

    private BackgroundLog() {}

    /** Initializes this class. If that first happened while the heap is full, the class would stay unusable. */
    static void prepare() {}

    static void write(Runnable message) {
        WRITER.execute(message);
    }

    /** Reports the failure of a task that will be repeated, at most once in 10 seconds. Never throws. */
    static void failure(Throwable cause) {
        long last = LAST_FAILURE.get();
        long now = System.nanoTime();
        try {
            if (now - last >= FAILURE_PAUSE_NANOS && LAST_FAILURE.compareAndSet(last, now)) {
                write(() -> LoggerFactory.getLogger(Coordination.class)
                        .warn("a task for the locks of this node failed and is repeated; leases may be lost", cause));
            }
        } catch (Throwable e) {
            LAST_FAILURE.set(last); // The next failure is reported instead.
        }
    }
}
