package io.quorate.internal.verdict;

import io.quorate.api.NodeId;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.spi.support.Ticks;
import java.util.Set;

/**
 * Puts the verdicts on the commands of leaving members before the change that removes them. They get no later entries, so they
 * could not give these results. Owned by the loop.
 */
final class Leavers {
    /** Covers a joint configuration. The commands of a node that is no member have no effect anyway. */
    private static final int PAUSE_TICKS = Ticks.ofMillis(1_000);

    private final CurrentEpoch epoch;
    private final LoggedVerdicts log;
    private Set<NodeId> paused = Set.of();
    private int ticksLeft;

    Leavers(CurrentEpoch epoch, LoggedVerdicts log) {
        this.epoch = epoch;
        this.log = log;
    }

    /** Takes no more commands from some nodes for a while. Returns true once the log has verdicts on all their earlier ones. */
    boolean mayRemove(Set<NodeId> nodes) {
        boolean wasPaused = paused.containsAll(nodes); // The log shows new entries only at the end of their turn.
        paused = nodes;
        ticksLeft = PAUSE_TICKS;
        epoch.get().requests().pause(nodes);
        return wasPaused
                && log.originsFrom(log.lastSubject() + 1).stream().noneMatch(origin -> nodes.contains(origin.node()));
    }

    void tick() {
        if (ticksLeft > 0 && --ticksLeft == 0) {
            paused = Set.of();
            epoch.get().requests().pause(paused);
        }
    }
}
