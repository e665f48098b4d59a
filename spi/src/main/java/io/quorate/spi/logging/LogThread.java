package io.quorate.spi.logging;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Calls the logging backend on a thread of its own. Callers wait for their line as long as the backend is quick, so that
 * the line is not lost if the process ends next. The thread ends when it is idle.
 */
final class LogThread {
    /** The limit on the lines that wait for a blocked backend. Further lines are dropped and counted. */
    static final int MAX_LINES = 1_024;

    private static final String NAME = "quorate-log";
    private static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Line(String thread, Runnable call) {}

    private final Queue<Line> lines = new ArrayDeque<>();
    /** Null if no thread runs. */
    private Thread thread;

    private long added;
    private long written;
    private long dropped;
    /** True from a wait in vain until all lines are written. */
    private boolean isBehind;

    /** Lets the thread make a call of the backend. Never throws, and keeps the interrupt flag. */
    synchronized void write(Runnable call) {
        if (lines.size() >= MAX_LINES) {
            dropped++;
            return;
        }
        try {
            add(Thread.currentThread().getName(), call);
            start();
        } catch (OutOfMemoryError e) {
            writeHere();
            return;
        }
        if (Thread.currentThread() != thread) {
            await(added);
        }
    }

    private void add(String caller, Runnable call) {
        lines.add(new Line(caller, call));
        added++;
        notifyAll();
    }

    private void start() {
        if (thread == null) {
            Thread started = new Thread(null, this::run, NAME, 0, false);
            started.setDaemon(true);
            started.start();
            thread = started;
        }
    }

    /** Writes without a thread. A process that cannot start one probably ends soon, and its last lines tell why. */
    private void writeHere() {
        while (thread == null && !lines.isEmpty()) {
            call(lines.remove().call());
            written++;
        }
    }

    private void await(long number) {
        boolean interrupted = false;
        long end = System.nanoTime() + TIMEOUT_NANOS;
        while (written < number && !isBehind) {
            interrupted |= waitUntil(end);
            isBehind |= written < number && System.nanoTime() - end >= 0;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a notification. Returns true if an interrupt ended the wait. */
    private boolean waitUntil(long end) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }

    private void run() {
        for (Line line = next(); line != null; line = next()) {
            Thread.currentThread().setName(line.thread());
            call(line.call());
            Thread.currentThread().setName(NAME);
            Thread.interrupted(); // The flag that one call leaves must not reach the next.
            noteWritten();
        }
    }

    private static void call(Runnable call) {
        try {
            call.run();
        } catch (Throwable e) {
            // The log is the only place where this failure could be reported.
        }
    }

    private synchronized void noteWritten() {
        written++;
        if (lines.isEmpty() && dropped > 0) {
            long count = dropped;
            dropped = 0;
            add(
                    NAME,
                    () -> LoggerFactory.getLogger(GuardedLogger.class)
                            .warn(
                                    "{} lines of this log were dropped, because the logging backend did not take them",
                                    count));
        }
        isBehind &= !lines.isEmpty();
        notifyAll();
    }

    /** Returns the next line; null if the thread has to end. */
    private synchronized Line next() {
        long end = System.nanoTime() + IDLE_NANOS;
        while (lines.isEmpty() && System.nanoTime() - end < 0) {
            waitUntil(end);
        }
        if (lines.isEmpty()) {
            thread = null;
        }
        return lines.poll();
    }
}
