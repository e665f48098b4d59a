package io.quorate.testkit;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that runs the cluster while the test waits for it. A {@link TaskThread} waits until the test does that. */
class RunningFuture<T> extends CompletableFuture<T> {
    private final SimulatedCalls calls;

    RunningFuture(SimulatedCalls calls) {
        this.calls = calls;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new RunningFuture<>(calls);
    }

    @Override
    public Executor defaultExecutor() {
        return calls::execute;
    }

    /** Runs the cluster until this future is done. Returns false if this takes too long. */
    boolean runCluster(long maxMillis) {
        return calls.runUntil(this::isDone, maxMillis);
    }

    IllegalStateException endlessWait() {
        return calls.missing("answer");
    }

    private void await(boolean endsAtInterrupt) {
        if (isDone()) {
            return;
        }
        Optional<TaskThread> task = TaskThread.calling();
        if (task.isPresent()) {
            task.get().waitUntil(this::isDone, endsAtInterrupt);
        } else if (!runCluster(SimulatedCalls.TIMEOUT)) {
            throw endlessWait();
        }
    }

    @Override
    public T join() {
        await(false);
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        await(true);
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (!isDone()) {
            long millis = unit.toMillis(timeout);
            TaskThread.calling()
                    .ifPresentOrElse(
                            task -> task.waitUntil(calls.orAfter(this::isDone, millis), true),
                            () -> runCluster(millis));
        }
        if (!isDone() && !Thread.currentThread().isInterrupted()) {
            throw new TimeoutException("no answer within " + timeout + " " + unit + " of the cluster");
        }
        return super.get();
    }
}
