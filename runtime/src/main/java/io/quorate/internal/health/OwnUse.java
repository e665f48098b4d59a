package io.quorate.internal.health;

import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.internal.peers.Usability.Use;
import io.quorate.spi.support.Ticks;

/** Tells a replica that only needs time from one that is stuck. Owned by the loop. */
final class OwnUse {
    /** The longest pause in the progress of a replica that catches up. */
    private static final int TIMEOUT_TICKS = Ticks.ofMillis(10_000);

    private long lastProgress;
    private long stillTicks;
    private boolean hasServed;

    /** The last state in which the state machine has answered. */
    private State beforeBusy = State.CATCHING_UP;

    /**
     * Advances time by one tick, and judges this replica.
     *
     * @param progress a number that changes while entries are applied or a snapshot arrives
     * @param hasLongTask true during work that shows no progress and may take any time, such as a migration or the load of a snapshot
     */
    Use tick(State state, long progress, boolean hasLongTask) {
        boolean isBusy = state == State.STATE_MACHINE_BUSY;
        beforeBusy = isBusy ? beforeBusy : state;
        hasServed |= state == State.SERVING;
        boolean catchesUp = beforeBusy == State.CATCHING_UP || beforeBusy == State.FETCHING_SNAPSHOT;
        stillTicks = catchesUp && progress == lastProgress && !hasLongTask ? stillTicks + 1 : 0;
        lastProgress = progress;
        return catchesUp ? whileCatchingUp() : otherwise(state, isBusy && hasLongTask);
    }

    private Use whileCatchingUp() {
        return stillTicks < TIMEOUT_TICKS ? Use.RECOVERING : Use.STUCK;
    }

    private Use otherwise(State state, boolean isInLongTask) {
        if (state == State.SERVING || state == State.NO_LEADER) {
            return hasServed ? Use.USABLE : Use.RECOVERING;
        }
        return isInLongTask ? Use.RECOVERING : Use.STUCK;
    }
}
