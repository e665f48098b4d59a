package io.quorate.internal.verdict;

import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.spi.Status;
import io.quorate.spi.support.Ticks;
import java.util.Optional;
import java.util.Set;

/**
 * Appends the marker while this replica leads, and keeps commands that can fail alone out of the log until the marker is decided.
 * Owned by the loop.
 */
final class MarkerWait {
    private static final int LONG_TICKS = Ticks.ofMillis(3_000);

    private final VerdictContext replica;
    private final LoggedVerdicts log;

    /** True once the state of the start is loaded. That state may contain the marker, or a later version. */
    private boolean isLoaded;

    private boolean isDecided;
    private boolean holdsCommands;
    private boolean hasToldRelease;

    /** True until the end of the turn, when the log shows the marker. */
    private boolean hasAppended;

    /** The time for which this replica has had its leader's log, and has found no marker in it. */
    private long waitedTicks;

    MarkerWait(VerdictContext replica, LoggedVerdicts log) {
        this.replica = replica;
        this.log = log;
        holdsCommands = commandsMayFailAlone();
        replica.requests().forwarder().pause(holdsCommands);
    }

    /** Precedes the tick in which the leader appends a switch, so the marker comes first. */
    void tick(EpochRun epoch) {
        if (!hasToldRelease) { // A leader with 0.9.0 appends the marker only when it has heard every member's release.
            hasToldRelease = true;
            epoch.tellRelease();
        }
        appendIfDue(epoch, epoch.status());
        if (!holdsCommands
                || log.firstMarker() < Long.MAX_VALUE
                || otherLeader().isEmpty()) {
            waitedTicks = 0;
        } else if (replica.feeder().rests() && replica.holdsAllThatOthersHold()) {
            waitedTicks++;
        }
    }

    private Optional<NodeId> otherLeader() {
        return replica.epoch()
                .get()
                .requests()
                .leadership()
                .leader()
                .filter(leader -> !leader.equals(replica.me().node()));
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
    void turn(EpochRun epoch, Status status) {
        hasAppended = false;
        if (isDecided && !holdsCommands) {
            return;
        }
        isLoaded |= replica.feeder().rests() && replica.feeder().settled();
        isDecided |= log.firstMarker() <= status.decided();
        holdsCommands = !isDecided && commandsMayFailAlone();
        replica.requests().forwarder().pause(holdsCommands);
        // A follower with 0.9.0 does not wait. It sends its commands again.
        epoch.requests().pause(holdsCommands ? epoch.others() : Set.of());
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

    /** True if commands have waited for the marker for long. */
    boolean isOverdue() {
        return holdsCommands && waitedTicks >= LONG_TICKS;
    }

    /** Describes a long wait, for the health. */
    Optional<String> explain() {
        return isOverdue()
                ? otherLeader()
                        .map(leader -> "applies no commands until the leader " + leader
                                + " has appended the marker for failingAlone(). A leader with Quorate 0.9.0 does so only when"
                                + " it has heard from every member. Start the members that are down, or upgrade "
                                + leader)
                : Optional.empty();
    }
}
