package io.quorate.coordination;

import io.quorate.api.Client;
import io.quorate.internal.lanes.VirtualProcess;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/** Runs the work of a coordination in the virtual time of a test cluster. */
final class TestClusterThread implements ClientThread {
    private static final String NO_GRANT =
            "the lock is not granted, and the test would wait for ever: another candidate"
                    + " holds it, or the cluster has no quorum. A lease runs out only during TestCluster.advance. Close the other"
                    + " lease first, or call request(lease) and then advance. The nodes:";

    private static final String NO_LOSS = "the lease is not lost, and the test would wait for ever. Stop or isolate the"
            + " node of its holder, or close its client, and call TestCluster.advance. The nodes:";

    private final VirtualProcess<?> process;

    TestClusterThread(VirtualProcess<?> process) {
        this.process = process;
    }

    @Override
    public long millis() {
        return process.millis();
    }

    @Override
    public void repeat(long pauseMillis, BooleanSupplier task) {
        process.repeat(task);
    }

    @Override
    public void repeat(long pauseMillis, BooleanSupplier task, BooleanSupplier isIdle) {
        process.repeat(task, isIdle);
    }

    @Override
    public void soon(Runnable task) {
        process.execute(task);
    }

    @Override
    public void callback(Runnable task) {
        process.execute(task);
    }

    @Override
    public void await(Future<?> done, long maxMillis) {
        process.await(done::isDone, maxMillis);
    }

    /** No leap of the clock may pass both the loss of a lease, at 90 %, and its end. */
    @Override
    public CompletableFuture<Lease> newGrant(Client<?> client, long leaseMillis) {
        process.limitLeaps(leaseMillis / 10);
        return process.newFuture(NO_GRANT);
    }

    @Override
    public CompletableFuture<Void> newLoss() {
        return process.newFuture(NO_LOSS);
    }

    @Override
    public Thread newWorker(Runnable task, String name) {
        return process.newThread(task, name);
    }

    @Override
    public void join(Thread worker, long maxMillis) {
        process.await(() -> !worker.isAlive(), maxMillis);
    }

    @Override
    public boolean hasCalendar() {
        return false;
    }
}
