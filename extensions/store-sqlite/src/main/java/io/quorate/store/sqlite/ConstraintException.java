package io.quorate.store.sqlite;

/**
 * A statement has violated a constraint, such as {@code UNIQUE}, {@code CHECK} or a foreign key, or a trigger has called
 * {@code RAISE}. Earlier statements of the command keep their effect.
 *
 * <p>In a version with {@code StateMachine.failingAlone}, it also stands for the other errors that values cause, such as
 * malformed JSON or an overflow, and the statement never has an effect. In other versions, its earlier rows may stay if it
 * asks for {@code FAIL}, or has put a wrong type into a {@code STRICT} table.
 *
 * <p>This is the only exception of {@link Sql} that a command may catch.
 *
 * @since 0.2.0
 */
public final class ConstraintException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ConstraintException(String message, Throwable cause) {
        super(message, cause);
    }
}
