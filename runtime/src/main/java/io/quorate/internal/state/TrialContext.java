package io.quorate.internal.state;

import io.quorate.api.Context;

/** What a {@link Context} offers to the simulator, whose commands report themselves to its oracles. */
public interface TrialContext {
    /** Runs an action at once, or during a trial when that is confirmed. If the trial is undone, the action never runs. */
    void whenConfirmed(Runnable action);
}
