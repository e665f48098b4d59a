package io.quorate.internal.state;

import io.quorate.internal.component.Component;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tells if anybody in the cluster holds a short lease, whose renewals must not wait long. A lease is known by the timer that ends
 * it: a release or a renewal cancels that timer, and an expiry fires it.
 *
 * <p>Each replica learns of the leases on its applier's lane, so a new leader knows them. They are no part of the replicated state: a
 * lease that a replica has only from a snapshot or a position counts from its next renewal.
 */
public final class LeaseUse implements Component {
    /** A lease with this much time left survives a long queue. */
    private static final long LONG_MILLIS = 60_000;

    private final Set<Long> timers = new HashSet<>();
    private volatile boolean isAnyHeld;
    private volatile boolean areInUse;

    void held(long timer, long millisLeft) {
        if (millisLeft < LONG_MILLIS) {
            timers.add(timer);
            isAnyHeld = true;
        }
    }

    void ended(long timer) {
        if (isAnyHeld && timers.remove(timer)) {
            isAnyHeld = !timers.isEmpty();
        }
    }

    void endIf(Predicate<Long> isGone) {
        timers.removeIf(isGone);
        isAnyHeld = !timers.isEmpty();
    }

    @Override
    public void tick() {
        areInUse = isAnyHeld;
    }

    /** True if a short lease was held at the last tick. Any thread may call this. */
    public boolean areInUse() {
        return areInUse;
    }
}
