package io.quorate.api;

/**
 * A command has thrown, and has no effect on any replica; see {@link StateMachine#failingAlone}. The cluster goes on. A new
 * proposal of the same command will probably fail again, and a repetition within its session gets this same answer.
 *
 * @since 0.3.0
 */
public final class CommandFailedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final long index;
    private final String reason;

    /**
     * Creates the exception.
     *
     * @param index the place of the command in the log
     * @param reason the class and the message of the exception that it has thrown
     */
    public CommandFailedException(long index, String reason) {
        super("the command at index " + index + " has failed, and has no effect: " + reason);
        this.index = index;
        this.reason = reason;
    }

    /**
     * Returns the place of the command in the log. The log of a node names it beside the stack trace.
     *
     * @return the index
     */
    public long index() {
        return index;
    }

    /**
     * Returns the class and the message of the exception that the command has thrown.
     *
     * @return at most 500 characters
     */
    public String reason() {
        return reason;
    }
}
