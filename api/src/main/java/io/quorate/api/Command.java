package io.quorate.api;

/**
 * An operation that modifies the replicated state and returns a result. Write each kind of command as a record, and register it
 * with the {@link StateMachine} under a unique number.
 *
 * <pre>
 * record Add(long amount) implements Command&lt;Counter, Long&gt; {
 *     public Long apply(Counter counter, Context context) {
 *         return counter.sum += amount;
 *     }
 * }
 * </pre>
 *
 * @param <S> the state's type
 * @param <R> the result's type
 */
@FunctionalInterface
public interface Command<S, R> {
    /**
     * Applies this command to the state. Every replica calls this method at the same log index.
     *
     * <p>The method must be deterministic: use only the state, the context and this command's components. A clock, a random
     * number or a hash map's iteration order would make the replicas diverge.
     *
     * <p><b>Return a rejection as a result instead of throwing.</b> A command that throws has no effect on any replica, its future
     * fails with a {@link CommandFailedException}, and the cluster keeps running. But all clients wait while the command is
     * undone, and the cluster is slower until its nodes have restarted, because the leader then tries each command first.
     *
     * <p>A full heap or a database failure {@linkplain ReplicaStatus.Health.State#DEGRADED degrades} the replica instead. So does
     * any exception if the state cannot be undone, as in a store without {@link Store#rollback}.
     *
     * @param state the state to modify
     * @param context the command's index, time and timers, which are identical on all replicas
     * @return the result for the proposing client, or null. It may contain the state's own objects, because local and
     *     remote callers get a copy of everything mutable in it, as of the end of this command
     */
    R apply(S state, Context context);
}
