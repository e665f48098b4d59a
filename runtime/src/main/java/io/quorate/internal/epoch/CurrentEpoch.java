package io.quorate.internal.epoch;

import java.util.Optional;

/** The epoch in which this replica takes part. All parts of the replica read it here. Owned by the loop. */
public final class CurrentEpoch {
    private Optional<EpochRun> running = Optional.empty();
    private boolean paused;

    /** Returns the epoch; empty if this replica does not take part yet, or has ended. */
    public Optional<EpochRun> running() {
        return running;
    }

    /** Returns the epoch if its core gets turns; empty also while the next epoch is being opened. */
    public Optional<EpochRun> active() {
        return paused ? Optional.empty() : running;
    }

    /** Returns the epoch of a replica that takes part in one. */
    public EpochRun get() {
        return running.orElseThrow();
    }

    /** Returns the last index before the log; 0 if this replica does not take part. */
    public long base() {
        return running.isPresent() ? running.get().compactedTo() : 0;
    }

    /** Begins an epoch. */
    public void begin(EpochRun next) {
        running = Optional.of(next);
        paused = false;
    }

    /** Ends the last epoch of this replica. */
    public void end() {
        running = Optional.empty();
    }

    /** Stops the turns of the core, because a write is under way after which another epoch may begin. */
    public void pause() {
        paused = true;
    }

    /** Continues with the same core. */
    public void resume() {
        paused = false;
    }
}
