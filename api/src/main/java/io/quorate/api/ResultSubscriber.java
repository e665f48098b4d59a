package io.quorate.api;

/**
 * Receives the applied commands together with their results. See {@link Client#subscribeWithResults Client.subscribeWithResults}. It is called like a
 * {@link Subscriber}, on a dedicated thread.
 */
public interface ResultSubscriber extends SubscriptionEnd {
    /**
     * Handles one command, as {@link Subscriber#applied Subscriber.applied} does.
     *
     * @param index the command's log index
     * @param command a copy of the command
     * @param result a copy of its result; may be null
     */
    void applied(long index, Command<?, ?> command, Object result);

    /**
     * Called when the next command or its result is no longer available, as {@link Subscriber#behind} is.
     *
     * @param index the minimum index that the state must reach
     */
    @Override
    void behind(long index);
}
