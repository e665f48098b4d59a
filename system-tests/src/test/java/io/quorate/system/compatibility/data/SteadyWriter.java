package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Appends lines through a node or a remote client. Unlike a {@link Load}, it tolerates no failed write. */
final class SteadyWriter implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 50;
    private static final int WRITES_PER_STEP = 3;

    private final Caller caller;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Queue<Line> acknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean isEnding;

    SteadyWriter(Caller caller) {
        this.caller = caller;
        clock.scheduleWithFixedDelay(this::write, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void write() {
        try {
            if (!isEnding) {
                acknowledged.add(Line.parse(caller.ask("append", UUID.randomUUID())));
            }
        } catch (AssertionError | RuntimeException e) {
            failures.add(e);
        }
    }

    /** Waits for some writes that were sent after this call. */
    void awaitWrites() {
        int goal = acknowledged.size() + 1 + WRITES_PER_STEP;
        caller.await("acknowledges writes").until(() -> acknowledged.size() >= goal || !failures.isEmpty());
        assertNoWriteHasFailed();
    }

    /** Lets the in-flight write finish, and returns all writes. */
    List<Line> finish() {
        isEnding = true;
        CompletableFuture.runAsync(() -> {}, clock).join();
        close();
        assertNoWriteHasFailed();
        return List.copyOf(acknowledged);
    }

    private void assertNoWriteHasFailed() {
        assertThat(failures).as("the failed writes of %s", caller).isEmpty();
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
