package io.quorate.system.history;

import io.quorate.api.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Records the calls of clients with their times. All clients must run in one process, because they need one clock.
 * Thread-safe.
 *
 * @param <C> the commands
 * @param <R> the results
 */
public final class History<C, R> {
    private final LongSupplier clock;
    private final long zero;
    private final List<Call> calls = Collections.synchronizedList(new ArrayList<>());

    /** Creates an empty history with the clock of this process. */
    public History() {
        this(System::nanoTime);
    }

    /**
     * Creates an empty history.
     *
     * @param clock returns the time in nanoseconds, and never goes back
     */
    public History(LongSupplier clock) {
        this.clock = clock;
        this.zero = clock.getAsLong();
    }

    /** A call that a client has begun. Its result is unknown until one of the methods is called. */
    public final class Call {
        /** The call as far as it is known. Empty if it certainly has no effect. */
        private volatile Optional<ClientCall<C, R>> known;

        private Call(String client, C command) {
            known = Optional.of(new ClientCall<>(client, command, now(), ClientCall.NEVER, null));
        }

        /**
         * Records the answer.
         *
         * @param answer the result that the client received
         */
        public void answered(R answer) {
            known = known.map(open -> new ClientCall<>(open.client(), open.command(), open.begin(), now(), answer));
        }

        /** Records that the command certainly has no effect, now and later. */
        public void refused() {
            known = Optional.empty();
        }

        /**
         * Records the outcome of a proposal or a read.
         *
         * @param outcome the outcome that the replica returned
         */
        public void ended(Outcome<R> outcome) {
            if (outcome instanceof Outcome.Decided<R> decided) {
                answered(decided.result());
            } else if (!(outcome instanceof Outcome.Unknown<R>)) {
                refused();
            }
        }
    }

    private long now() {
        return clock.getAsLong() - zero;
    }

    /**
     * Begins a call. Use this method before the client sends the command.
     *
     * @param client the name of the client, for messages
     * @param command the command
     * @return the call, to record its end
     */
    public Call begin(String client, C command) {
        Call call = new Call(client, command);
        calls.add(call);
        return call;
    }

    /**
     * Returns the number of calls.
     *
     * @return the number of calls that have begun
     */
    public int size() {
        return calls.size();
    }

    /** Returns all calls that may have an effect. */
    List<ClientCall<C, R>> calls() {
        return List.copyOf(calls).stream().flatMap(call -> call.known.stream()).toList();
    }
}
