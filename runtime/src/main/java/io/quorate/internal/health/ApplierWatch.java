package io.quorate.internal.health;

import io.quorate.spi.support.Ticks;
import java.util.Optional;

/**
 * Notices that the state machine does not return. The loop regularly gives the applier's lane a task, and this class
 * measures how long the lane needs for it. Owned by the loop.
 */
final class ApplierWatch {
    /** Together with the time between two tasks, a replica notices the problem within 3 seconds. */
    private static final int TIMEOUT_TICKS = Ticks.ofMillis(2_400);

    private boolean waits;
    private long entry;
    /** True if the lane was loading or saving the state at the last tick. That time must not count against its next task. */
    private boolean wasCopying;

    private long ticks;

    /** Notes that the lane has a new task. */
    void asked() {
        waits = true;
    }

    /** Notes that the lane has done its task. */
    void answered() {
        waits = false;
    }

    /** True if the lane has not done its task yet. */
    boolean isWaiting() {
        return waits;
    }

    /**
     * Advances time by one tick.
     *
     * @param current the entry that the state machine applies; 0 if it applies none
     * @param isCopying true while it loads or saves the state
     */
    void tick(long current, boolean isCopying) {
        ticks = waits && current == entry && (isCopying || !wasCopying) ? ticks + 1 : 0;
        wasCopying = isCopying;
        entry = current;
    }

    /** True if the state machine has not returned for a long time. */
    boolean isBusy() {
        return ticks >= TIMEOUT_TICKS;
    }

    /** Describes the problem for an operator; empty if there is none. */
    Optional<String> problem(boolean isMigrating) {
        return !isBusy() || wasCopying
                ? Optional.empty()
                : busyWith((entry == 0
                                ? "a read or a snapshot"
                                : (isMigrating ? "the migration" : "the command") + " at log index " + entry)
                        + ". This replica answers no clients until that ends. If it does not end, a thread dump (jstack)"
                        + " shows the code, in the thread whose name ends with -applier. Correct it, and start this node"
                        + " again");
    }

    /** Describes the problem while the state returns to an earlier index; empty if there is none. */
    Optional<String> longUndo() {
        return !isBusy()
                ? Optional.empty()
                : busyWith(
                        "an undo: it reloads its last snapshot or commit, and replays the later commands"
                                + (entry == 0 ? "" : ", now at log index " + entry)
                                + ". This replica answers no clients until that ends. Wait, because a restart repeats this work");
    }

    /** The same while a snapshot is loaded. */
    Optional<String> longLoad() {
        return busyWith("loading a snapshot. This replica answers no clients until that ends. Wait, because a restart"
                + " repeats this work");
    }

    /** The same while the applier saves a state that has no view. */
    Optional<String> longSave() {
        return busyWith("a snapshot or a check. This replica answers no clients until that ends, so wait. To avoid such"
                + " pauses, see docs/state-machines.md#snapshots. If it does not end, a thread dump (jstack) shows the"
                + " code, in the thread whose name ends with -applier");
    }

    private Optional<String> busyWith(String work) {
        return !isBusy()
                ? Optional.empty()
                : Optional.of(
                        "the state machine has been busy for " + ticks * Ticks.MILLIS / 1_000 + " s with " + work);
    }
}
