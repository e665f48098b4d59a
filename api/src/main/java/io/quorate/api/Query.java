package io.quorate.api;

/**
 * A question about the state, with the type of its answer. Unlike a function, it can be sent from a {@link Client} in
 * another process. Write each kind of query as a record, and add it to the {@link StateMachine} under a number of its own.
 * Queries never enter the log.
 *
 * <pre>
 * record Balance(String account) implements Query&lt;Bank, Long&gt; {
 *     public Long ask(Bank bank) {
 *         return bank.balance(account);
 *     }
 * }
 * </pre>
 *
 * @param <S> the type of the state
 * @param <A> the type of the answer
 * @since 0.2.0
 */
@FunctionalInterface
public interface Query<S, A> {
    /**
     * Reads the state. It runs on the applier of one replica, and commands wait meanwhile, so it should be quick.
     * Only a {@link Report} runs beside them.
     *
     * @param state the state, which this method must not change
     * @return the answer; may be null. It must not contain a part of the state that later commands change
     * @throws RuntimeException fails only the future of this query
     */
    A ask(S state);
}
