package io.quorate.internal.lanes;

import io.quorate.api.Context;

/** What a {@link Context} offers to the commands of locks, so that backpressure can protect their {@link Renewal}s. */
public interface LeaseContext {
    /** Notes that a lease is held until a timer of {@link Context#after} fires or is cancelled. Changes no replicated state. */
    void leaseHeldUntil(long timer);
}
