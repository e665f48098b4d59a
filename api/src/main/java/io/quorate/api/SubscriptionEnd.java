package io.quorate.api;

/** The last call of a {@link Subscriber} or a {@link ResultSubscriber}. One class may be both. */
public interface SubscriptionEnd {
    /**
     * Called when the next command cannot be delivered; see {@link Subscriber#behind(long)}.
     *
     * @param index the minimum index that the state must reach
     */
    void behind(long index);

    /**
     * Reports why the next command cannot be delivered. Quorate calls this overload, which by default calls
     * {@link #behind(long)}.
     *
     * @param index as there; 0 if the cluster has lost history, so that its indexes have other meanings
     * @param reason explains the cause to operators
     */
    default void behind(long index, String reason) {
        behind(index);
    }
}
