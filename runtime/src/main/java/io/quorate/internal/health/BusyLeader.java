package io.quorate.internal.health;

import io.quorate.api.Role;
import io.quorate.internal.apply.Feeder;
import io.quorate.internal.apply.IdleStamps;
import io.quorate.internal.change.LeadershipRelease;
import io.quorate.internal.component.Component;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.state.ApplierActivity;

/**
 * Lets another voter lead while the state machine does not return, because only the leader's state machine finds due
 * timers. A better voter has applied the entry at which this one stands still. If there is no such entry, a stamp becomes
 * one. So leadership stays where it is if all state machines hang. Owned by the loop.
 */
public final class BusyLeader implements Component {
    private final StateReports reports;
    private final LeadershipRelease release;
    private final ApplierActivity applier;
    private final Feeder feeder;
    private final CurrentEpoch epoch;
    private final IdleStamps stamps;

    public BusyLeader(
            StateReports reports,
            LeadershipRelease release,
            ApplierActivity applier,
            Feeder feeder,
            CurrentEpoch epoch,
            IdleStamps stamps) {
        this.reports = reports;
        this.release = release;
        this.applier = applier;
        this.feeder = feeder;
        this.epoch = epoch;
        this.stamps = stamps;
    }

    @Override
    public void tick() {
        if (!reports.isBusy()) {
            release.responds();
            return;
        }
        long next = Math.max(applier.current(), feeder.applied() + 1);
        release.hangsBefore(next);
        if (epoch.active()
                .map(EpochRun::status)
                .filter(now -> now.role() == Role.LEADER && now.last() < next)
                .isPresent()) {
            stamps.write();
        }
    }
}
