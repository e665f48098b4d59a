package io.quorate.spi;

/**
 * Observes a replica, for instance for tests. Set it with {@code Quorate.with().observer(...)}. For metrics, use
 * {@link io.quorate.api.Replica#metrics}.
 *
 * <p>One thread calls all methods: the one that runs the protocol. So each method must return quickly. The replica logs
 * exceptions and continues.
 */
public interface ReplicaObserver {
    /** An observer that does nothing. */
    ReplicaObserver NONE = new ReplicaObserver() {};

    /**
     * Called when the replica begins to run an epoch, with or without a protocol core.
     *
     * @param number the number of earlier epochs
     */
    default void opened(long number) {}

    /**
     * Called at the end of a turn.
     *
     * @param status the state of the protocol
     */
    default void turned(Status status) {}

    /**
     * Called with decided entries, in order, each once per process.
     *
     * @param first the index of the first entry
     * @param entries the bytes of the entries
     */
    default void decided(long first, EntryBlock entries) {}

    /**
     * Called when a command has thrown on this replica, which undoes it.
     *
     * @param cause the exception
     * @hidden
     */
    default void threw(Throwable cause) {}

    /**
     * Called when the state machine has thrown an exception that cannot fail alone, or this release cannot read a command or a snapshot. The
     * replica applies no more entries.
     *
     * @param cause the exception
     */
    default void degraded(Throwable cause) {}

    /**
     * Called when the replica has stopped itself.
     *
     * @param cause the reason
     */
    default void halted(Throwable cause) {}

    /**
     * Called when the replica drops a frame, because it cannot read it.
     *
     * @param from the sender
     * @param cause the reason
     */
    default void unreadable(Hello from, MalformedException cause) {}
}
