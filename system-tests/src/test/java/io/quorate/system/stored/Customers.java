package io.quorate.system.stored;

import static io.quorate.system.stored.BankFiles.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.benchmarks.stored.Table;
import io.quorate.coordination.Coordination;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Uses a bank and its coordination part in the background, at a pace that leaves processor time for starting nodes. */
final class Customers implements AutoCloseable {
    private static final int BATCH = 40;
    private static final long PAUSE_MILLIS = 30;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong countedSurely = new AtomicLong();
    private final AtomicLong countedPerhaps = new AtomicLong();
    private final Client<Table> client;
    private final Coordination coordination;
    private final Tellers tellers;
    private final Future<?> work;

    Customers(Client<Table> client) throws InterruptedException {
        this.client = client;
        tellers = Tellers.ofNewBank(client);
        coordination = Coordination.of(client);
        coordination.lock("vault").acquire(Duration.ofHours(10));
        work = thread.scheduleWithFixedDelay(this::visit, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** A counter has no session, so the outcome of an addition may be unknown. */
    private void visit() {
        var counted = coordination.counter("visits").add(1);
        tellers.deposit(BATCH);
        (Tellers.get(counted) instanceof Outcome.Decided<Long> ? countedSurely : countedPerhaps).incrementAndGet();
    }

    /** Returns the number of acknowledged deposits. Throws if one of them had a wrong result. */
    long deposits() throws Exception {
        if (work.isDone() && !work.isCancelled()) {
            work.get();
        }
        return tellers.deposits();
    }

    /** Ends the load, and checks that the cluster has applied all of it once. */
    Tellers finish() throws Exception {
        // The last visit runs on the same thread, and so it ends before this task.
        thread.submit(() -> work.cancel(false)).get(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        deposits();
        tellers.awaitBalances(client);
        assertThat(Tellers.get(coordination.counter("visits").get()).orThrow())
                .isBetween(countedSurely.get(), countedSurely.get() + countedPerhaps.get());
        try (Coordination rival = Coordination.of(client)) {
            assertThat(rival.lock("vault").tryAcquire(Duration.ofMinutes(1)))
                    .as("the lock that is held since the beginning")
                    .isEmpty();
        }
        return tellers;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        coordination.close();
    }
}
