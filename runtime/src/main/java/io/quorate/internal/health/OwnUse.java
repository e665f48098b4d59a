package io.quorate.internal.health;

import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.internal.peers.Usability.Use;
import io.quorate.spi.support.Ticks;

/** Tells a replica that only needs time from one that is stuck. Owned by the loop. */
public final class OwnUse {
    /** The longest pause in the progress of a replica that catches up. */
    private static final int PATIENCE_TICKS = Ticks.ofMillis(10_000);

    private long lastProgress;
    private long stillTicks;

    /**
     * Advances time by one tick, and judges this replica.
     *
     * @param progress a number that changes while entries are applied or a snapshot arrives
     * @param hasLongTask true during work that shows no progress and may take any time, such as a migration
     */
    public Use tick(State state, long progress, boolean hasLongTask) {
        boolean catchesUp = state == State.CATCHING_UP || state == State.FETCHING_SNAPSHOT;
        stillTicks = catchesUp && progress == lastProgress && !hasLongTask ? stillTicks + 1 : 0;
        lastProgress = progress;
        if (state == State.SERVING || state == State.NO_LEADER) {
            return Use.USABLE;
        }
        boolean recovers = catchesUp ? stillTicks < PATIENCE_TICKS : state == State.STATE_MACHINE_BUSY && hasLongTask;
        return recovers ? Use.RECOVERING : Use.STUCK;
    }
}
