package io.quorate.internal.state;

import io.quorate.api.Command;
import io.quorate.internal.component.Component;
import io.quorate.internal.lanes.UrgentCommand;
import io.quorate.spi.support.Ticks;

/** Tells from the applied commands if anybody in the cluster holds a lease, whose renewals must not wait long. */
public final class LeaseUse implements Component {
    /** A lease that is renewed less often than this survives a long queue. */
    private static final int QUIET_TICKS = Ticks.ofMillis(60_000);

    private volatile boolean wasSeen;
    private volatile boolean areInUse;
    private int ticksLeft;

    /** Notes a command, on the applier's lane. */
    void applying(Command<?, ?> command) {
        if (command instanceof UrgentCommand) {
            wasSeen = true;
        }
    }

    @Override
    public void tick() {
        if (wasSeen) {
            wasSeen = false;
            ticksLeft = QUIET_TICKS;
        }
        ticksLeft = Math.max(0, ticksLeft - 1);
        areInUse = ticksLeft > 0;
    }

    /** True if leases were in use at the last tick. Any thread may call this. */
    public boolean areInUse() {
        return areInUse;
    }
}
