package io.quorate.raft;

import io.quorate.spi.support.Randomness;

/**
 * Decides when a node campaigns: a random time in [E, 2E) after the last reason to wait. A message of the leader
 * restarts the time, but keeps its length. Each change of role and each campaign draws a new length, so that colliding
 * candidates try again at different times.
 */
final class ElectionTimer {
    private final Randomness randomness;
    private final int electionTicks;
    private long since;
    private long length;

    ElectionTimer(Randomness randomness, int electionTicks) {
        this.randomness = randomness;
        this.electionTicks = electionTicks;
        draw(0);
    }

    /** Restarts the time with a new random length. */
    void draw(long now) {
        since = now;
        length = randomness.between(electionTicks, 2L * electionTicks - 1);
    }

    /** Restarts the time, because this node heard a leader or gave its vote. */
    void restart(long now) {
        since = now;
    }

    boolean expired(long now) {
        return now >= end();
    }

    long end() {
        return since + length;
    }
}
