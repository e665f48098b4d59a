package io.quorate.internal.replica;

import io.quorate.api.Role;
import io.quorate.internal.change.LeadershipRelease;
import io.quorate.internal.state.Applier;
import io.quorate.internal.state.Feeder;

/**
 * Lets another voter lead while the state machine does not return, because only the leader's state machine finds due
 * timers. A better voter has applied the entry at which this one stands still. If there is no such entry, a stamp becomes
 * one. So leadership stays where it is if all state machines hang. Owned by the loop.
 */
final class BusyLeader {
    private final StateReports reports;
    private final LeadershipRelease release;
    private final Applier applier;
    private final Feeder feeder;
    private final CurrentEpoch epoch;
    private final IdleStamps stamps;

    BusyLeader(
            StateReports reports,
            LeadershipRelease release,
            Applier applier,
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

    /** Advances time by one tick. */
    void tick() {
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
