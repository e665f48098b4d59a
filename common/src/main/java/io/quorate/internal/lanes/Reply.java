package io.quorate.internal.lanes;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A future that a client gets. Completing a future runs the client's code, so the replica only stores the result here,
 * and {@link Callbacks} completes the future. The future is its own task, because there is one for each command.
 *
 * @param <T> the type of the result
 */
public final class Reply<T> extends CallbackFuture<T> implements Runnable {
    private Runnable first;
    private T value;
    private Throwable failure;

    /** Creates the future of a request. */
    public Reply(Callbacks callbacks) {
        super(callbacks);
    }

    /**
     * Returns a future with the result of one that the replica completes. If the client completes or cancels the returned
     * future, the source is cancelled.
     */
    public static <T> CompletableFuture<T> of(CompletableFuture<T> source, Callbacks callbacks) {
        if (source.isDone()) {
            return source;
        }
        Reply<T> reply = new Reply<>(callbacks);
        CompletionStage<T> fromReplica = source;
        fromReplica.whenComplete((result, thrown) -> {
            if (thrown == null) {
                reply.send(result);
            } else if (!reply.isDone()) {
                reply.fail(thrown);
            }
        });
        CompletionStage<T> fromClient = reply;
        fromClient.whenComplete((result, thrown) -> source.cancel(false));
        return reply;
    }

    /** Like {@code thenApply}, but passes a cancellation on to the source, and wraps no exception. */
    public static <T, U> CompletableFuture<U> map(CompletableFuture<T> source, Function<T, U> function) {
        CompletableFuture<U> mapped = source.newIncompleteFuture();
        CompletionStage<T> fromReplica = source;
        fromReplica.whenComplete((result, thrown) -> {
            try {
                if (thrown == null) {
                    mapped.complete(function.apply(result));
                } else {
                    mapped.completeExceptionally(thrown);
                }
            } catch (Throwable e) {
                mapped.completeExceptionally(e);
            }
        });
        CompletionStage<U> fromClient = mapped;
        fromClient.whenComplete((result, thrown) -> source.cancel(false));
        return mapped;
    }

    /** Sets work that precedes the completion, also if the client has cancelled the future. Call this before sending. */
    public void first(Runnable work) {
        first = work;
    }

    /** Lets the future complete with a result. A reply is sent, or fails, only once. */
    public void send(T result) {
        value = result;
        callbacks.execute(this);
    }

    /** Lets the future complete with a failure. */
    public void fail(Throwable thrown) {
        failure = thrown;
        callbacks.execute(this);
    }

    @Override
    public void run() {
        if (first != null) {
            first.run();
        }
        if (failure == null) {
            complete(value);
        } else {
            completeExceptionally(failure);
        }
    }
}
