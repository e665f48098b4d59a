package io.quorate.store.sqlite;

/**
 * Thrown when a statement violates a constraint, such as {@code UNIQUE}, {@code CHECK} or a foreign key, or a trigger calls
 * {@code RAISE}. In a command, it also covers the other errors that values cause, such as malformed JSON or an overflow.
 *
 * <p>The statement has no effect, even if it specifies {@code FAIL}. The command's earlier statements keep their effect.
 *
 * <p>This is the only exception from {@link Sql} that a command may catch.
 */
public final class ConstraintException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ConstraintException(String message, Throwable cause) {
        super(message, cause);
    }
}
