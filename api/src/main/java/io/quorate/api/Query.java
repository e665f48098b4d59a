package io.quorate.api;

/**
 * A read-only question about the state. Unlike a function, it can be sent by a remote {@link Client}. Write each kind of query
 * as a record, and register it with the {@link StateMachine} under a unique number. Queries never enter the log.
 *
 * <pre>
 * record Balance(String account) implements Query&lt;Bank, Long&gt; {
 *     public Long ask(Bank bank) {
 *         return bank.balance(account);
 *     }
 * }
 * </pre>
 *
 * @param <S> the state's type
 * @param <A> the answer's type
 */
@FunctionalInterface
public interface Query<S, A> {
    /**
     * Computes the answer from the state. Keep this method quick: except for a {@link Report}, it runs on one replica's applier
     * thread and delays commands. An exception fails only this query's future.
     *
     * @param state the state, which must not be modified. That excludes {@code get} on a {@link java.util.LinkedHashMap} in
     *     access order: a query that reorders such a field fails, and its change is undone
     * @return the answer, or null. It may contain the state's own objects, because local and remote callers get a copy of
     *     everything mutable in it
     */
    A ask(S state);
}
