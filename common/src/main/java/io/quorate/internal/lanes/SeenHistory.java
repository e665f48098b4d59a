package io.quorate.internal.lanes;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import java.util.concurrent.CompletableFuture;

/**
 * The history of the cluster in which a client has got its answers. The cluster can lose it, and then gives its indexes to
 * other commands. A command that names an index must therefore go through the history in which it was learned. Thread-safe.
 *
 * @param <S> the type of the state
 */
public interface SeenHistory<S> {
    /** A client that can outlive a history. */
    interface Source<S> {
        /** Returns the history that the client follows now. */
        SeenHistory<S> history();
    }

    /** Returns the present history of any client. That of a replica lasts as long as the replica. */
    @SuppressWarnings("unchecked") // A client is a source for its own state.
    static <S> SeenHistory<S> of(Client<S> client) {
        return client instanceof Source<?> source ? ((Source<S>) source).history() : client::propose;
    }

    /** Proposes a command like {@link Client#propose}. It is never applied in another history. */
    <R> CompletableFuture<Outcome<R>> propose(Command<S, R> command);

    /** True from the moment when the client has noticed the loss. */
    default boolean isLost() {
        return false;
    }
}
