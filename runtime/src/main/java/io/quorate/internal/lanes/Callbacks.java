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

    /**
     * Returns the reason why the replica must refuse new requests: each one would add to a long queue of callbacks.
     *
     * @return empty if there is room
     */
    default Optional<String> refusal() {
        return Optional.empty();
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
