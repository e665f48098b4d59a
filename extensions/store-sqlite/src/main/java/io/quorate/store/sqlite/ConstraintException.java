package io.quorate.store.sqlite;

/**
 * A statement has violated a constraint, such as {@code UNIQUE}, {@code CHECK} or a foreign key, or a trigger has called
 * {@code RAISE}. The statement has no effect, unless it asks for {@code FAIL}, or has put a wrong type into a nullable
 * column of a {@code STRICT} table: then its earlier rows may stay. Earlier statements of the command keep their effect.
 *
 * <p>This is the only exception of {@link Sql} that a command may catch.
 */
public final class ConstraintException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ConstraintException(String message, Throwable cause) {
        super(message, cause);
    }
}
