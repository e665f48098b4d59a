package io.quorate.benchmarks.stored;

import io.quorate.api.Outcome;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** Repeats a call, at a fixed rate or with a fixed number open, and counts the outcomes. */
final class Flow implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 120;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Supplier<CompletableFuture<Outcome<Long>>> call;
    private final int maxOpen;
    private final Semaphore room;
    private Map<Class<?>, Long> outcomes = new HashMap<>();
    private Histogram micros = new Histogram(3);
    private long since = System.nanoTime();

    /** The calls that have ended within a period. */
    record Period(Map<Class<?>, Long> outcomes, Histogram micros, double seconds) {
        long ended() {
            return micros.getTotalCount();
        }

        long count(Class<?> kind) {
            return outcomes.getOrDefault(kind, 0L);
        }

        long failed() {
            return ended() - count(Outcome.Decided.class);
        }

        double rate(Class<?> kind) {
            return count(kind) / seconds;
        }

        double p99Millis() {
            return micros.getValueAtPercentile(99) / 1e3;
        }
    }

    /** Begins a call after each pause, unless the given number is open. */
    Flow(long pauseNanos, int maxOpen, Supplier<CompletableFuture<Outcome<Long>>> call) {
        this.call = call;
        this.maxOpen = maxOpen;
        room = new Semaphore(maxOpen);
        var unused = thread.scheduleAtFixedRate(this::begin, 0, Math.max(1, pauseNanos), TimeUnit.NANOSECONDS);
    }

    static Flow atRate(double perSecond, Supplier<CompletableFuture<Outcome<Long>>> call) {
        return new Flow((long) (1e9 / perSecond), Integer.MAX_VALUE, call);
    }

    private void begin() {
        room.acquireUninterruptibly();
        long begin = System.nanoTime();
        var unused = call.get().whenComplete((outcome, thrown) -> {
            note((thrown == null ? outcome : thrown).getClass(), System.nanoTime() - begin);
            room.release();
        });
    }

    private synchronized void note(Class<?> kind, long nanos) {
        outcomes.merge(kind, 1L, Long::sum);
        micros.recordValue(nanos / 1_000);
    }

    /** Ends the present period, and begins the next one. */
    synchronized Period cut() {
        Period period = new Period(outcomes, micros, (System.nanoTime() - since) / 1e9);
        outcomes = new HashMap<>();
        micros = new Histogram(3);
        since = System.nanoTime();
        return period;
    }

    /** Begins no more calls, waits for the open ones, and returns the last period. */
    Period finish() throws IOException, InterruptedException {
        thread.shutdown();
        if (!thread.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                || !room.tryAcquire(maxOpen, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException("calls have no outcome long after their deadline");
        }
        return cut();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
