package io.quorate.coordination;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.internal.lanes.SeenHistory;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A wait for a change that outlasts outages, bad links and lost history. It ends with its coordination.
 *
 * <p>It begins with a barrier: a linearizable query with a tiny answer. The caller may have its knowledge from another node, and a
 * replica that lags would report an older state as a change. After the barrier, the client never sees an older state. The data then
 * comes through watches, which have no deadline. Only the very first query may return data, which saves a round trip.
 * If the cluster loses history, the wait begins again.
 *
 * <p>Each step starts when the future of the previous one completes, so subclasses need no locks.
 *
 * @param <B> the answer to a barrier
 * @param <T> the result
 */
abstract class RetriedWatch<B, T> implements PeriodicTask {
    /** Counts sweeps, because the clock of a test cluster stands still while a test waits. */
    private record Pause(AtomicLong sweepsLeft, CompletableFuture<Void> end) {}

    final Coordination owner;
    final Client<CoordinationState> client;
    final CompletableFuture<T> result;

    private final Query<CoordinationState, Optional<B>> barrier;
    private final CompletableFuture<Outcome<Optional<B>>> firstRead;
    private volatile SeenHistory<CoordinationState> history;
    private volatile CompletableFuture<?> pending;
    private volatile Optional<Pause> pause = Optional.empty();

    /** Sends the first query, which also serves as a barrier. Later attempts use the other query, which must always have an answer. */
    RetriedWatch(
            Coordination owner,
            Query<CoordinationState, Optional<B>> first,
            Query<CoordinationState, Optional<B>> barrier) {
        this.owner = owner;
        this.client = owner.replica();
        this.barrier = barrier;
        this.history = SeenHistory.of(client);
        this.firstRead = client.query(first);
        this.pending = firstRead;
        this.result = firstRead.newIncompleteFuture(); // A wait for it follows the rules of the client's own futures.
    }

    /** Takes the first step after a barrier. A later step completes {@link #result}. */
    abstract void follow();

    /** Takes the first step if the first query has an answer. */
    void answeredAtOnce(B answer) {
        follow();
    }

    /** Returns the history to which the answers since the last barrier belong. */
    final SeenHistory<CoordinationState> history() {
        return history;
    }

    /** Returns the future for the application. Completing it ends the watch. */
    final CompletableFuture<T> begin() {
        CompletionStage<T> end = result;
        end.whenComplete((value, failure) -> pending.cancel(false));
        owner.tasks().add(this); // After a close, the first step fails the watch instead.
        after(firstRead, outcome -> {
            if (outcome instanceof Outcome.Decided) {
                outcome.orThrow().ifPresentOrElse(this::answeredAtOnce, this::follow);
            } else {
                afterBarrier(outcome);
            }
        });
        return result;
    }

    private void sendBarrier() {
        history = SeenHistory.of(client);
        after(client.query(barrier), this::afterBarrier);
    }

    /** A client also gives up a query for good if its link stalls. A watch tells the two apart, because it fails only if it is refused. */
    private void afterBarrier(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Decided || outcome instanceof Outcome.NotLeader) {
            outcome.orThrow();
            follow();
        } else if (outcome.isRetryable()) {
            retry();
        } else {
            after(client.watch(barrier), answer -> retry(), result::completeExceptionally);
        }
    }

    /** Begins again with the barrier, after a moment. */
    final void retry() {
        afterPause(Refusals.RETRY_MILLIS, this::sendBarrier);
    }

    final void afterPause(long millis, Runnable next) {
        if (millis < PeriodicTasks.SWEEP_MILLIS) {
            next.run();
        } else {
            CompletableFuture<Void> end = new CompletableFuture<>();
            pause = Optional.of(new Pause(new AtomicLong(millis / PeriodicTasks.SWEEP_MILLIS), end));
            after(end, nothing -> next.run());
        }
    }

    final <A> void after(CompletableFuture<A> step, Consumer<? super A> next) {
        after(step, next, result::completeExceptionally);
    }

    final <A> void after(CompletableFuture<A> step, Consumer<? super A> next, Consumer<Throwable> onFailure) {
        pending = step;
        if (result.isDone()) {
            step.cancel(false);
        }
        CompletionStage<A> stage = step;
        stage.whenComplete((value, failure) ->
                proceed(failure == null ? () -> next.accept(value) : () -> onFailure.accept(failure)));
    }

    private void proceed(Runnable next) {
        try {
            if (result.isDone()) {
                return;
            }
            if (owner.isClosed()) {
                failAsClosed();
            } else if (history.isLost()) {
                sendBarrier();
            } else {
                next.run();
            }
        } catch (Throwable e) {
            result.completeExceptionally(e);
        }
    }

    @Override
    public final void step(long now) {
        CompletableFuture<?> step = pending; // Read first, so that it cannot belong to a newer history.
        if (owner.isClosed() && !isDone()) {
            owner.thread().callback(this::failAsClosed);
        } else if (history.isLost() && !step.isDone()) {
            owner.thread().callback(() -> step.cancel(false));
        }
        pause.filter(one -> one.sweepsLeft.decrementAndGet() <= 0 && !one.end.isDone())
                .ifPresent(one -> owner.thread().callback(() -> one.end.complete(null)));
    }

    @Override
    public final boolean isIdle() {
        return !isDone()
                && !owner.isClosed()
                && !history.isLost()
                && pause.filter(one -> !one.end.isDone()).isEmpty();
    }

    @Override
    public final boolean isDue(long now) {
        return !isIdle();
    }

    @Override
    public final boolean isDone() {
        return result.isDone();
    }

    private void failAsClosed() {
        result.completeExceptionally(new IllegalStateException("the coordination is closed"));
    }
}
