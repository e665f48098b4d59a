package io.quorate.internal.verdict;

import io.quorate.api.Role;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.spi.Status;

/**
 * Appends the marker while this replica leads, and keeps commands that can fail alone out of the log until the marker is decided.
 * Owned by the loop.
 */
final class MarkerWait {
    private final VerdictContext replica;
    private final LoggedVerdicts log;

    /** True once the state of the start is loaded. That state may contain the marker, or a later version. */
    private boolean isLoaded;

    private boolean isDecided;
    private boolean holdsCommands;

    /** True until the end of the turn, when the log shows the marker. */
    private boolean hasAppended;

    MarkerWait(VerdictContext replica, LoggedVerdicts log) {
        this.replica = replica;
        this.log = log;
        holdsCommands = commandsMayFailAlone();
        replica.requests().forwarder().pause(holdsCommands);
    }

    /** Precedes the tick in which the leader appends a switch, so the marker comes first. */
    void tick(EpochRun epoch) {
        appendIfDue(epoch, epoch.status());
    }

    /** Lets a new leader append the marker in its first turn, before any timer fires. */
    void beforeCommands(EpochRun epoch, Status status) {
        if (holdsCommands) {
            appendIfDue(epoch, status);
        }
    }

    private void appendIfDue(EpochRun epoch, Status status) {
        if (status.role() == Role.LEADER && isLoaded && lacksMarker(epoch) && isNeeded(epoch)) {
            hasAppended = replica.append(new byte[] {SystemEntry.MARKER});
        }
    }

    private boolean lacksMarker(EpochRun epoch) {
        return !isDecided
                && !hasAppended
                && log.firstMarker() == Long.MAX_VALUE
                && replica.feeder().applied() >= epoch.compactedTo();
    }

    private boolean isNeeded(EpochRun epoch) {
        int inForce = replica.versions().inForce();
        int next =
                Math.max(inForce, replica.versions().next(epoch.configuration().members()));
        return replica.application().failsAlone(next)
                || !replica.application().migrations(inForce, next).isEmpty();
    }

    /** Notes the end of a task of the applier. {@code isMarked} is true if the state contains the marker. */
    void applied(boolean isMarked) {
        isLoaded = true;
        isDecided |= isMarked;
    }

    /** Call this after the work of the core, which may have replaced an undecided marker. */
    void turn(Status status) {
        hasAppended = false;
        if (isDecided && !holdsCommands) {
            return;
        }
        isLoaded |= replica.feeder().rests() && replica.feeder().settled();
        isDecided |= log.firstMarker() <= status.decided();
        holdsCommands = !isDecided && commandsMayFailAlone();
        replica.requests().forwarder().pause(holdsCommands);
    }

    /** True if {@code failingAlone()} may be in force at the end of the log, although no marker precedes its version. */
    private boolean commandsMayFailAlone() {
        boolean knowsVersion = isLoaded && log.firstSwitchAfter(replica.feeder().applied()) >= log.firstMarker();
        return replica.application()
                .failsAlone(
                        knowsVersion
                                ? replica.versions().inForce()
                                : replica.application().version());
    }

    boolean isDecided() {
        return isDecided;
    }
}
