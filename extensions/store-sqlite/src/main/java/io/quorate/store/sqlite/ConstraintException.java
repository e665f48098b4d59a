package io.quorate.store.sqlite;

/**
 * Thrown when a statement violates a constraint, such as {@code UNIQUE}, {@code CHECK} or a foreign key, or a trigger calls
 * {@code RAISE}. The command's earlier statements keep their effect.
 *
 * <p>In a version with {@code StateMachine.failingAlone}, it also covers the other errors that values cause, such as malformed
 * JSON or an overflow, and the statement never has an effect. In other versions, the statement's earlier rows may remain if it
 * specifies {@code FAIL}, or puts a wrong type into a {@code STRICT} table.
 *
 * <p>This is the only exception from {@link Sql} that a command may catch.
 */
public final class ConstraintException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ConstraintException(String message, Throwable cause) {
        super(message, cause);
    }
}
