package io.quorate.store.sqlite;

/**
 * A statement has violated a constraint, such as {@code UNIQUE}, {@code CHECK} or a foreign key, or a trigger has called
 * {@code RAISE}. The statement has no effect, unless it asks for {@code FAIL}. Earlier statements of the command keep
 * theirs.
 *
 * <p>This is the only exception of {@link Sql} that a command may catch.
 */
public final class ConstraintException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ConstraintException(String message, Throwable cause) {
        super(message, cause);
    }
}
