package io.quorate.client.internal;

/**
 * Carries the frames of a {@link ClientCore}. The core calls it under its lock, so no method may block or call the core.
 * A connection loses no frame and keeps their order, until it ends or falls silent.
 */
public interface ClientNetwork {
    /** Begins to connect. {@link ClientCore#opened} or {@link ClientCore#failed} follows within the link's timeout. */
    void dial(NodeLink link);

    /** True if each dial or knock must wait for the one before it. */
    default boolean dialsInTurn() {
        return false;
    }

    /** Opens a second connection, and ends it at once. {@link ClientCore#knocked} follows. */
    void knock(NodeLink link);

    /**
     * Knocks at a node that may be dead, while the client dials others. Those should not have to wait for it.
     *
     * @param isBrief true if a network that cannot do both at once should give up after the time of a usual handshake
     */
    default void knockInBackground(NodeLink link, boolean isBrief) {
        knock(link);
    }

    /** Asks for calls of {@link ClientCore#poll}: one soon, and more while the link {@linkplain NodeLink#hasMore has more}. */
    void wake(NodeLink link);

    /** Ends a connection, or the attempt to open it. The core ignores all later events of this link. */
    void hangUp(NodeLink link);
}
