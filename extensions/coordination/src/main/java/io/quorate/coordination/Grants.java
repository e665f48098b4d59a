package io.quorate.coordination;

import io.quorate.coordination.RecentGrants.Grant;
import java.util.UUID;
import java.util.function.Consumer;

/** Tells requests when they have got their locks. A request that misses this learns it from its next renewal. */
interface Grants extends PeriodicTask {
    /** Adds a request before it is proposed. Any thread may call the listener. */
    void add(String lock, UUID request, Consumer<Grant> listener);

    void remove(UUID request);

    /** The grants always stay, but have work only for the requests among the other tasks. */
    @Override
    default boolean isIdle() {
        return true;
    }

    /** Begins the watches that the next step would begin. Runs on the client's thread. */
    default void watchWaiting(long now) {}
}
