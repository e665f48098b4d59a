package io.quorate.api;

import java.util.Objects;

/**
 * Thrown if a replica cannot start, or a remote client cannot connect. The message tells the operator the problem and the
 * next step.
 */
public final class StartException extends RuntimeException {
    /** What prevented the start. */
    public enum Subject {
        /** The storage is in use, damaged, or cannot be created. */
        STORAGE,
        /** This node cannot listen on its address, or a client reaches no node. */
        ADDRESS,
        /** The transport cannot start for another reason, for instance an unusable certificate. */
        TRANSPORT,
        /** The storage belongs to another node or another cluster. */
        NODE,
        /** Another protocol has written the storage. */
        PROTOCOL,
        /**
         * The other members have refused this storage permanently, because it is a copy or outdated. Also used if a node
         * refuses a client.
         */
        REFUSED,
        /** This application release would misread the stored commands or state, because a type has changed. */
        TYPES,
        /** The state's database cannot be opened, or does not match the log. */
        STATE
    }

    private final Subject subject;

    /**
     * Creates an exception without a cause.
     *
     * @param subject what prevented the start
     * @param message the problem and the next step
     */
    public StartException(Subject subject, String message) {
        this(subject, message, null);
    }

    /**
     * Creates an exception.
     *
     * @param subject what prevented the start
     * @param message the problem and the next step
     * @param cause the cause, or null if there is none
     */
    public StartException(Subject subject, String message, Throwable cause) {
        super(message, cause);
        this.subject = Objects.requireNonNull(subject, "subject");
    }

    /**
     * Returns what prevented the start.
     *
     * @return the subject
     */
    public Subject subject() {
        return subject;
    }
}
