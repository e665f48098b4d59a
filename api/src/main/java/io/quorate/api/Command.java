package io.quorate.api;

/**
 * A change of the replicated state, with the type of its result. Write each kind of command as a record, and add it to
 * the {@link StateMachine} under a number of its own.
 *
 * <pre>
 * record Add(long amount) implements Command&lt;Counter, Long&gt; {
 *     public Long apply(Counter counter, Context context) {
 *         return counter.sum += amount;
 *     }
 * }
 * </pre>
 *
 * @param <S> the type of the state
 * @param <R> the type of the result
 */
@FunctionalInterface
public interface Command<S, R> {
    /**
     * Changes the state. Every replica calls this method, at the same position of the log. It must be deterministic: use
     * only the state, the context and the components of this command. A clock, random numbers or the order of a hash map
     * would let the replicas differ. Return the rejection of a command as a result; do not throw it.
     *
     * @param state the state, which this method may change
     * @param context facts about this command, equal on every replica
     * @return the result for the client that proposed the command; may be null. It must not contain a part of the state
     *     that later commands change
     * @throws RuntimeException stops this replica from applying and answering until it is started again, because a
     *     skipped command would make replicas differ. The replica reports the error in its health and continues to
     *     store the log. With {@link StateMachine#failingAlone}, only this command fails
     */
    R apply(S state, Context context);
}
