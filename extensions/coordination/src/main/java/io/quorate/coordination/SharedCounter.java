package io.quorate.coordination;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.coordination.CoordinationState.Add;
import java.util.concurrent.CompletableFuture;

/**
 * A number of the cluster. It begins with 0, and wraps around like a {@code long}. Any thread may call these methods. None
 * of them blocks.
 *
 * <p>If the outcome of {@link #add} is {@link Outcome.Unknown}, the caller cannot tell if the amount was added, and must
 * not simply repeat the call. A program that needs each amount exactly once keeps the sum in a state machine of its own,
 * and uses a {@link io.quorate.api.Session}.
 */
public final class SharedCounter {
    private final Client<CoordinationState> replica;
    private final String name;

    SharedCounter(Client<CoordinationState> replica, String name) {
        this.replica = replica;
        this.name = name;
    }

    /**
     * Adds an amount.
     *
     * @param amount may be negative
     * @return the sum after this call
     */
    public CompletableFuture<Outcome<Long>> add(long amount) {
        return replica.propose(new Add(name, amount));
    }

    /**
     * Reads the newest value.
     *
     * @return the value
     */
    public CompletableFuture<Outcome<Long>> get() {
        return replica.query(new CoordinationState.Count(name));
    }
}
