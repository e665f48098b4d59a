package io.quorate.benchmarks.trial;

import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

/**
 * A client that keeps commands outstanding and measures their times. One thread calls its methods; any thread may
 * complete commands.
 *
 * <p>In an open loop, a command's time starts when it should have been sent. A pause of the cluster therefore counts for
 * every command that it delayed.
 */
public final class Driver {
    /**
     * The most outstanding commands in an open loop. Later commands wait to be sent, and their times include this wait.
     */
    static final int MAX_OUTSTANDING = 1 << 15;

    private static final long LONGEST_MICROS = TimeUnit.MINUTES.toMicros(2);
    private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final LongSupplier clock;
    private final LongConsumer pause;
    private final byte[] template;
    private final Thread thread = Thread.currentThread();
    private Target target;
    private volatile boolean sleeping;
    private long sent;
    private long failed;
    private volatile String firstFailure = "";
    private Run run;
    private boolean unanswered;

    /**
     * Changes the target. May only be called between two runs.
     *
     * @param leader the current leader
     */
    void aimAt(Target leader) {
        target = leader;
    }

    /**
     * The result of one run.
     *
     * @param commands the number of commands that were sent and have ended, including failed ones
     * @param nanos the duration of the run
     * @param times microseconds from send, or intended send, to completion
     */
    public record Outcome(long commands, long nanos, Histogram times) {
        /**
         * Returns the throughput.
         *
         * @return commands per second
         */
        public double perSecond() {
            return commands * 1e9 / nanos;
        }
    }

    /**
     * Creates a driver for the calling thread.
     *
     * @param target the target of all commands
     * @param payload bytes per command, at least 8
     */
    public Driver(Target target, int payload) {
        this(target, payload, System::nanoTime, LockSupport::parkNanos);
    }

    /** Creates a driver with a clock, and with a way to wait for a number of nanoseconds. */
    Driver(Target target, int payload, LongSupplier clock, LongConsumer pause) {
        this.target = target;
        this.clock = clock;
        this.pause = pause;
        this.template = new byte[payload];
        new Random(42).nextBytes(template);
    }

    /** The requests of one run. Late answers do not change later runs. */
    private final class Run {
        private final int window;
        private final long begin = clock.getAsLong();
        private final Histogram times = new AtomicHistogram(LONGEST_MICROS, 3);
        private final AtomicLong ended = new AtomicLong();
        private final AtomicLong undecided = new AtomicLong();
        private long begun;

        Run(int window) {
            this.window = window;
        }

        /** Returns the number of requests that may be sent now. */
        long room() {
            return window - (begun - ended.get());
        }
    }

    private final class Request implements Completion {
        private final Run own = run;
        private final long start;

        Request(long start) {
            this.start = start;
            own.begun++;
        }

        @Override
        public void done(boolean decided) {
            long micros = Math.max(0, (clock.getAsLong() - start) / 1000);
            own.times.recordValue(Math.min(LONGEST_MICROS, micros));
            own.undecided.addAndGet(decided ? 0 : 1);
            own.ended.incrementAndGet();
            wake();
        }

        @Override
        public void failed(Object why) {
            remember(why);
            done(false);
        }
    }

    private void remember(Object why) {
        if (firstFailure.isEmpty()) {
            firstFailure = String.valueOf(why);
        }
    }

    private void wake() {
        if (sleeping) {
            sleeping = false;
            LockSupport.unpark(thread);
        }
    }

    /**
     * Returns the number of submitted commands.
     *
     * @return the total of all runs
     */
    public long sent() {
        return sent;
    }

    /**
     * Returns the number of undecided commands and unanswered reads.
     *
     * @return the total of all runs
     */
    public long failed() {
        return failed;
    }

    /** Returns the time of the driver's clock in nanoseconds. */
    long now() {
        return clock.getAsLong();
    }

    /** True if a run has given up waiting for an answer. */
    boolean unanswered() {
        return unanswered;
    }

    /**
     * Returns the first failure since the last call, and clears it.
     *
     * @return the target's reason; empty if it gave none
     */
    public String takeFailure() {
        String why = firstFailure;
        firstFailure = "";
        return why;
    }

    /**
     * Keeps a number of commands outstanding for a time, and then waits for the last one.
     *
     * @param window the number of outstanding commands
     * @param nanos the time in which new commands are sent
     * @return the result
     */
    public Outcome closed(int window, long nanos) {
        return closed(window, nanos, this::send);
    }

    /**
     * Keeps a number of reads outstanding for a time, and then waits for the last one.
     *
     * @param window the number of outstanding reads
     * @param nanos the time in which new reads are sent
     * @return the result
     */
    public Outcome reads(int window, long nanos) {
        return closed(window, nanos, start -> target.read(new Request(start)));
    }

    private Outcome closed(int window, long nanos, LongConsumer sending) {
        run = new Run(window);
        long now = run.begin;
        while (now - run.begin < nanos && awaitRoom(1)) {
            now = clock.getAsLong();
            for (long room = run.room(); room > 0; room--) {
                sending.accept(now);
            }
            target.flush();
        }
        return end();
    }

    /**
     * Sends commands at a constant rate for a time, and then waits for the last one.
     *
     * @param perSecond commands per second
     * @param nanos the time in which commands are sent
     * @return the result
     */
    public Outcome open(double perSecond, long nanos) {
        double gap = 1e9 / perSecond;
        long all = (long) Math.ceil(nanos / gap);
        run = new Run(MAX_OUTSTANDING);
        long begin = run.begin;
        long now = begin;
        while (now - begin < nanos && awaitRoom(1)) {
            now = clock.getAsLong();
            long due = Math.min(all, (long) ((now - begin) / gap) + 1);
            while (run.begun < due && run.room() > 0) {
                send(begin + (long) (run.begun * gap));
            }
            target.flush();
            long next = begin + (long) (run.begun * gap) - clock.getAsLong();
            if (next > 0 && run.room() > 0) {
                pause.accept(Math.min(next, LONGEST_PAUSE_NANOS));
            }
        }
        return end();
    }

    private Outcome end() {
        awaitRoom(run.window);
        failed += run.undecided.get();
        return new Outcome(run.begun, clock.getAsLong() - run.begin, run.times);
    }

    private void send(long start) {
        byte[] command = template.clone();
        ByteBuffer.wrap(command).putLong(++sent);
        target.submit(command, new Request(start));
    }

    /** Waits until a number of requests may be sent. Returns false after a minute without an answer. */
    private boolean awaitRoom(int room) {
        if (run.room() >= room) {
            return true;
        }
        long timeout = clock.getAsLong() + LOST_NANOS;
        while (run.room() < room) {
            sleeping = true;
            if (run.room() < room) {
                LockSupport.parkNanos(this, timeout - clock.getAsLong());
            }
            sleeping = false;
            if (run.room() < room && clock.getAsLong() - timeout > 0) {
                failed += run.begun - run.ended.getAndSet(run.begun);
                remember("no answer for a minute");
                unanswered = true;
                return false;
            }
        }
        return true;
    }
}
