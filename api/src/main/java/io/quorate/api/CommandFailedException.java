package io.quorate.api;

/**
 * Signals that a command threw and had no effect on any replica; see {@link Command#apply}. The cluster keeps
 * running. Proposing the command again will probably fail too, and a retry within its session gets this same answer.
 */
public final class CommandFailedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final long index;
    private final String reason;

    /**
     * Creates the exception.
     *
     * @param index the command's log index
     * @param reason the class and message of the command's exception
     */
    public CommandFailedException(long index, String reason) {
        super("the command at index " + index + " has failed, and has no effect: " + reason);
        this.index = index;
        this.reason = reason;
    }

    /**
     * Returns the command's log index. A node logs it with the stack trace.
     *
     * @return the index
     */
    public long index() {
        return index;
    }

    /**
     * Returns the class and message of the command's exception.
     *
     * @return at most 500 characters
     */
    public String reason() {
        return reason;
    }
}
