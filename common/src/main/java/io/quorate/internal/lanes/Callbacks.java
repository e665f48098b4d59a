package io.quorate.internal.lanes;

import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Runs the code that the application has attached to futures, and its listeners. Such code may block, throw, or use the
 * replica, so no part of the replica calls it directly. Callbacks begin in the order in which they were added.
 * Thread-safe.
 */
public interface Callbacks extends Executor {
    /** Runs each callback at once, on the calling thread. Only virtual threads can afford this. */
    Callbacks DIRECT = callback -> Guard.run("a callback", callback);

    /** The number of waiting callbacks from which a replica refuses new requests. */
    int MAX_WAITING = 100_000;

    /** The reason for a request that is refused while {@link #isFull} is true. */
    String FULL =
            "too many callbacks of the application wait or block. Send fewer requests, or move slow callbacks to an"
                    + " executor with the Async methods of the futures";

    /**
     * Notes that the calling thread begins or ends a wait for a later callback. Has an effect only within a callback.
     *
     * @param waits true at the beginning of the wait
     */
    default void callerWaits(boolean waits) {}

    /**
     * Notes that the calling thread creates a future, for which it may wait later. Has an effect only within a callback.
     *
     * @param isStage true if the future depends on another one, and false for that of a request
     */
    default void callerCreates(CallbackFuture<?> future, boolean isStage) {}

    /**
     * True if the replica must refuse new requests, because too many callbacks wait or block.
     *
     * @return false if there is room
     */
    default boolean isFull() {
        return false;
    }

    /**
     * True if no ticks are needed, because no callback waits or runs, and they keep their order.
     *
     * @return true also if blocked callbacks were left behind
     */
    default boolean isIdle() {
        return true;
    }

    /**
     * Describes callbacks that have delayed the answers to clients for seconds.
     *
     * @return the text for an operator; empty if answers arrive in time
     */
    default Optional<String> problem() {
        return Optional.empty();
    }
}
