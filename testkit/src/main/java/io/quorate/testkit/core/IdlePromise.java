package io.quorate.testkit.core;

import io.quorate.spi.Protocol;
import io.quorate.spi.Ready;
import io.quorate.spi.Status;
import io.quorate.spi.support.Invariant;

/** Checks that a core does nothing in the ticks that {@link Protocol#idleTicks} has named. A replica may sleep through them. */
final class IdlePromise {

    /** The promised ticks that are left; negative if no promise holds. */
    private int left = -1;

    /** The status at the time of the promise; null before the first one. */
    private Status promised;

    void tick() {
        left = Math.max(-1, left - 1);
    }

    /** Ends the promise, because the core gets another input than a tick. */
    void end() {
        left = -1;
    }

    /** Checks the end of a turn, and asks for the next promise. */
    void check(Protocol core, Ready ready) {
        Status status = core.status();
        Invariant.check(
                left < 0 || (isEmpty(ready) && status.equals(promised)),
                () -> "acts in a tick that idleTicks() has called idle: " + ready + ", " + promised + " -> " + status);
        int ticks = core.idleTicks();
        Invariant.check(ticks >= 0, () -> "idleTicks() returns " + ticks + ", but must be 0 or more");
        left = Math.max(left, ticks);
        left = left == 0 ? -1 : left;
        promised = status;
    }

    private static boolean isEmpty(Ready ready) {
        return ready.writes().isEmpty()
                && ready.send().isEmpty()
                && ready.sendWhenDurable().isEmpty()
                && ready.reads().isEmpty()
                && ready.behind().isEmpty();
    }
}
