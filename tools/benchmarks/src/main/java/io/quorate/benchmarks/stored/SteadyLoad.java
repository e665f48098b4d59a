package io.quorate.benchmarks.stored;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Proposes commands at a fixed rate through a remote client, and notes how they end. */
final class SteadyLoad implements AutoCloseable {
    /** Far more than the deadline of a command. */
    private static final long TIMEOUT_SECONDS = 60;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final SplittableRandom random = new SplittableRandom();
    private final Semaphore decided = new Semaphore(0);
    private final Semaphore ended = new Semaphore(0);
    private final Map<String, Integer> failures = new TreeMap<>();
    private final Client<Table> client;
    private final StoredTrial.Settings settings;
    private int proposed;
    private long longestNanos;

    /** Creates a load that owns the client. */
    SteadyLoad(Client<Table> client, StoredTrial.Settings settings) {
        this.client = client;
        this.settings = settings;
    }

    SteadyLoad start() {
        if (settings.rate() > 0) {
            long period = Math.max(1, TimeUnit.SECONDS.toNanos(1) / settings.rate());
            var unused = timer.scheduleAtFixedRate(this::propose, 0, period, TimeUnit.NANOSECONDS);
        }
        return this;
    }

    private void propose() {
        long begin = System.nanoTime();
        proposed++;
        var unused = client.propose(new Rows.Touch(random.nextLong(settings.rows())))
                .whenComplete((outcome, thrown) -> note(thrown == null ? outcome : thrown, System.nanoTime() - begin));
    }

    private synchronized void note(Object outcome, long nanos) {
        longestNanos = Math.max(longestNanos, nanos);
        if (outcome instanceof Outcome.Decided<?>) {
            decided.release();
        } else if (failures.merge(outcome.getClass().getSimpleName(), 1, Integer::sum) == 1) {
            System.out.println("    the first failure of its kind: " + outcome);
        }
        ended.release();
    }

    /** Waits until the commands of one more second are decided. */
    void runForASecond() throws IOException, InterruptedException {
        decided.drainPermits();
        if (!decided.tryAcquire(settings.rate(), TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException("the cluster decides too few commands: " + client.health());
        }
    }

    /** Ends the load, waits for all outcomes, and describes them. */
    String finish() throws IOException, InterruptedException {
        timer.shutdown();
        if (!timer.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                || !ended.tryAcquire(proposed, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException("commands have no outcome long after their deadline: " + client.health());
        }
        return proposed == 0 ? "without load" : describe();
    }

    private synchronized String describe() {
        return String.format(
                Locale.ROOT,
                "%,d of %,d commands failed%s, the longest took %,.0f ms",
                failures.values().stream().mapToInt(Integer::intValue).sum(),
                proposed,
                failures.isEmpty() ? "" : " " + failures,
                longestNanos / 1e6);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close();
    }
}
