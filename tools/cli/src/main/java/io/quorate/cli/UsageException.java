package io.quorate.cli;

/** Thrown if a command cannot be run with its options. The message says what to do. */
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /**
     * Creates the exception.
     *
     * @param message the problem as a sentence
     */
    public UsageException(String message) {
        super(message);
    }

    /**
     * Checks the options of a command.
     *
     * @param right false if there is a problem
     * @param message the problem as a sentence
     */
    public static void check(boolean right, String message) {
        if (!right) {
            throw new UsageException(message);
        }
    }
}
