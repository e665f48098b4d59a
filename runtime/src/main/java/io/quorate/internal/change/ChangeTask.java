package io.quorate.internal.change;

import io.quorate.spi.Admission;

/** A change from its beginning to its end. Owned by the loop. */
interface ChangeTask {
    /** Advances time by one tick. */
    void tick();

    /** Handles a leader's answer. The number may belong to another task's request. */
    void answered(long number, Admission admission);
}
