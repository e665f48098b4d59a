package io.quorate.internal.request;

import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A read of a client. It ends once; later calls have no effect.
 *
 * @param <R> the type of results
 */
public final class PendingRead<R> {
    private final Supplier<Outcome<R>> query;
    private final CompletableFuture<Outcome<R>> outcome = new CompletableFuture<>();

    /**
     * Creates a read.
     *
     * @param query asks the state machine; called on the applier's lane, at most once
     */
    public PendingRead(Supplier<Outcome<R>> query) {
        this.query = query;
    }

    public CompletableFuture<Outcome<R>> outcome() {
        return outcome;
    }

    /**
     * Runs the read on the state machine. An exception reaches only the client of this read. Later reads and the lane of
     * the applier continue.
     */
    void serve() {
        if (!outcome.isDone()) {
            try {
                outcome.complete(query.get());
            } catch (Throwable e) {
                outcome.completeExceptionally(e);
            }
        }
    }

    /** Ends the read at its deadline. */
    void expire(String reason) {
        outcome.complete(Outcome.Dropped.retryable(reason));
    }

    /** Ends the read because this replica answers none any more. */
    void drop(String reason) {
        outcome.complete(new Outcome.Dropped<>(reason));
    }

    /** Ends the read because another node leads, and requests are not forwarded. */
    void notLeader(NodeId leader) {
        outcome.complete(new Outcome.NotLeader<>(Optional.of(leader)));
    }
}
