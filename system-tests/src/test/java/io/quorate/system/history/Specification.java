package io.quorate.system.history;

/**
 * A state machine as a function. States and results must implement {@code equals} and {@code hashCode}, and must not
 * change.
 *
 * @param <S> the state
 * @param <C> the commands, including those that only read
 * @param <R> the results
 */
public interface Specification<S, C, R> {
    /**
     * The effect of a command.
     *
     * @param state the state after the command
     * @param result the answer to the client
     * @param <S> the state
     * @param <R> the results
     */
    record Step<S, R>(S state, R result) {}

    /**
     * Returns the first state.
     *
     * @return the state of each part before its first command
     */
    S initial();

    /**
     * Applies a command.
     *
     * @param state the state before the command
     * @param command the command; every state must accept it
     * @return the next state and the only right result
     */
    Step<S, R> apply(S state, C command);

    /**
     * True if the command never changes the state. The check is faster if it knows this.
     *
     * @param command the command
     * @return false by default, which is always safe
     */
    default boolean isRead(C command) {
        return false;
    }

    /**
     * Returns the part of the state that a command uses, for instance its key. The parts are checked separately, which
     * is much faster. Each part begins with {@link #initial}.
     *
     * @param command the command
     * @return the part; by default, all commands use the same
     */
    default Object part(C command) {
        return "everything";
    }
}
