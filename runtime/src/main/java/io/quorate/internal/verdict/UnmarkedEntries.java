package io.quorate.internal.verdict;

import io.quorate.internal.apply.AppliedChunk;
import io.quorate.internal.apply.Feeder;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.state.ApplyFailure;
import io.quorate.internal.wire.RuntimeMessage.ProgressReport;
import java.util.Comparator;
import java.util.Optional;

/**
 * Keeps this replica from applying an entry before the marker that other replicas have skipped, and degrades it if that has happened
 * anyway. Such an entry has a verdict only if it has thrown somewhere. Owned by the loop.
 */
final class UnmarkedEntries {
    private final VerdictContext replica;
    private final Feeder feeder;
    private final LoggedVerdicts log;

    /** The last entry up to the marker that the state has passed, and the number of entries that it has skipped. */
    private long passed;

    private long skipped;

    /** A report that this log must reach. A newer one does not replace it, or a log that always lags would never get there. */
    private Optional<ProgressReport> goal = Optional.empty();

    /** The last entry that was applied according to a report that this log has reached. */
    private long cleared;

    UnmarkedEntries(VerdictContext replica, LoggedVerdicts log) {
        this.replica = replica;
        this.feeder = replica.feeder();
        this.log = log;
    }

    void applied(long index, AppliedChunk chunk) {
        long marker = chunk.failures().marker();
        passed = marker > 0 ? marker : index;
        skipped = chunk.failures().count();
    }

    /** Returns the last entry that a replica before the marker may apply now. A chunk ends at a switch, which may change the rule. */
    long limit(boolean isMarkerDecided) {
        long applied = feeder.applied();
        long last = Math.min(log.endOfChunk(applied), log.firstUndecided(applied) - 1);
        boolean judgesCommands =
                replica.application().failsAlone(replica.versions().inForce());
        long next = judgesCommands ? log.firstCommandAfter(applied) : log.firstSwitchAfter(applied);
        if (next > last) {
            return last;
        }
        // All verdicts of 0.3.0 precede the marker. An application without failingAlone() may never get a marker.
        if (judgesCommands && !isMarkerDecided) {
            return next - 1;
        }
        return !replica.holdsAllThatOthersHold() ? Math.min(last, Math.max(next - 1, cleared())) : last;
    }

    /** A member holds the verdicts on the entries that it has applied. So does this replica, once its log is as long. */
    private long cleared() {
        EpochRun epoch = replica.epoch().get();
        if (goal.filter(report -> report.held() <= epoch.held()).isPresent()) {
            cleared = Math.max(cleared, goal.get().applied());
            goal = Optional.empty();
        }
        goal = goal.or(() -> epoch.configuration().members().stream()
                .flatMap(member -> replica.peers().progressReport(member).stream())
                .filter(report -> report.applied() > cleared)
                .max(Comparator.comparingLong(ProgressReport::held)));
        return cleared;
    }

    /** The applier would notice a contradiction only at the verdict, and answer the commands before it from a wrong state. */
    void degradeIfContradicted() {
        log.lastFailureUpTo(passed)
                .filter(last -> last.ordinal() > skipped
                        && feeder.rests()
                        && replica.pipeline().failure().isEmpty())
                .ifPresent(last -> replica.pipeline().degrade(ApplyFailure.contradicted(feeder.applied() + 1, last)));
    }
}
