package io.quorate.internal.verdict;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.apply.AppliedChunk;
import io.quorate.internal.data.Trust;
import io.quorate.internal.data.Trust.NodeProcess;
import io.quorate.internal.data.Trust.Rule;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.peers.Usability;
import io.quorate.internal.wire.Fact;
import io.quorate.spi.Status;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Appends a {@link Trust} entry while this replica leads, whenever the log does not name the processes that deserve it. Its choice
 * affects only speed and service. Owned by the loop.
 */
final class TrustEntries {
    /** The first release that reads these entries. */
    private static final String FIRST_RELEASE = "0.11.0";

    /** The time after a failure in which nobody is trusted, because failures come in bursts. */
    private static final int QUIET_TICKS = Ticks.ofMillis(60_000);

    private final VerdictContext replica;
    private final LoggedVerdicts log;
    private final TrustedProcesses trust;
    private final TimerRetries retries;

    private boolean isLoaded;
    private boolean hasCommands;
    private int version = 1;

    /** True until the end of the turn, when the log shows the entry. */
    private boolean hasAppended;

    /** The configuration for which this leader has brought the log up to date; -1 if there is none. */
    private long namedFor = -1;

    private long lastFailure;
    private long quietFrom;
    private long now;

    TrustEntries(VerdictContext replica, LoggedVerdicts log, TrustedProcesses trust, TimerRetries retries) {
        this.replica = replica;
        this.log = log;
        this.trust = trust;
        this.retries = retries;
        this.lastFailure = log.recoveredEnd(); // This process may have the correction for earlier failures.
    }

    void applied(AppliedChunk chunk) {
        isLoaded = true;
        hasCommands = chunk.hasCommands();
        if (chunk.version() != version) { // The rule may change with it.
            version = chunk.version();
            namedFor = -1;
        }
        if (chunk.failures().lastCommand() > lastFailure) {
            lastFailure = chunk.failures().lastCommand();
            quietFrom = now + QUIET_TICKS;
        }
    }

    void tick(EpochRun epoch) {
        if (now++ == 0) { // A new cluster's first entry should not wait for the periodic reports.
            epoch.tellRelease();
        }
        if (epoch.status().role() == Role.LEADER) {
            appendIfDue(epoch);
        }
    }

    /** Lets a new leader drop its dead predecessor, and any leader a removed member, before the next command. */
    void beforeCommands(EpochRun epoch, Status status) {
        if (status.role() != Role.LEADER) {
            namedFor = -1;
        } else if (namedFor != status.configuration().id()) {
            appendIfDue(epoch);
        }
    }

    /** Call this after the work of the core. */
    void turn() {
        hasAppended = false;
        isLoaded |= replica.feeder().rests() && replica.feeder().settled();
    }

    private void appendIfDue(EpochRun epoch) {
        Optional<Trust> last = atEndOfLog(epoch);
        if (!hasAppended
                && knowsRule(epoch)
                && (last.isPresent() || trust.inForce().isPresent() || mayBegin(epoch))) {
            Trust wanted = wanted(epoch, last);
            boolean isDue = !last.equals(Optional.of(wanted));
            hasAppended = isDue && replica.append(wanted.encode());
            namedFor = !isDue || hasAppended ? epoch.configuration().id() : -1;
        }
    }

    /** Returns what holds for the next command; empty if the log has no such entry, or this replica cannot tell yet. */
    Optional<Trust> atEndOfLog(EpochRun epoch) {
        Optional<Trust> logged = log.lastTrust();
        return logged.isPresent() || !knowsState(epoch) ? logged : trust.inForce();
    }

    /** True if no process may apply the next command without a verdict. */
    boolean judgesNextCommand(EpochRun epoch) {
        return !hasAppended
                && atEndOfLog(epoch)
                        .filter(last -> last.isMarker() && last.processes().isEmpty())
                        .isPresent();
    }

    private boolean knowsState(EpochRun epoch) {
        return isLoaded && replica.feeder().applied() >= epoch.compactedTo();
    }

    /** If a later version adds {@code failingAlone()}, the rule depends on the version at the end of the log. */
    private boolean knowsRule(EpochRun epoch) {
        return replica.application().declaresFailingAlone(1) == trustsNobody()
                || (knowsState(epoch) && log.firstSwitchAfter(replica.feeder().applied()) == Long.MAX_VALUE);
    }

    /** The first entry degrades a member with an earlier release, and ends the way back. */
    private boolean mayBegin(EpochRun epoch) {
        return epoch.isSettled() && awaited(epoch).isEmpty();
    }

    /** Returns the members that delay the first entry. A cluster without commands does not wait for silent ones. */
    private List<NodeId> awaited(EpochRun epoch) {
        boolean isNew = knowsState(epoch) && !hasCommands && log.lastCommand() == 0;
        return replica.others().stream()
                .filter(member ->
                        isNew ? mayBeOlder(member) : !replica.releases().isAtLeast(member, FIRST_RELEASE))
                .map(Member::id)
                .toList();
    }

    private boolean mayBeOlder(Member member) {
        return replica.releases()
                .lastNamed(member)
                .map(release -> release.isBefore(FIRST_RELEASE))
                .orElse(replica.usability().connectsTo(member));
    }

    private Trust wanted(EpochRun epoch, Optional<Trust> last) {
        boolean isRecent =
                now < quietFrom && last.filter(one -> one.processes().isEmpty()).isPresent();
        boolean namesNobody = !replica.canUndo()
                || trustsNobody()
                || isRecent
                || retries.areDue()
                || !throwers(epoch).isEmpty();
        return new Trust(rule(), namesNobody ? List.of() : usable());
    }

    private Rule rule() {
        if (!replica.canUndo()) {
            return Rule.STOP;
        }
        return replica.application().declaresFailingAlone(version) ? Rule.FAIL_AND_DROP_TIMERS : Rule.FAIL;
    }

    /** Holds even before the version with {@code failingAlone()} is in force, so that the list is empty from its switch on. */
    private boolean trustsNobody() {
        return replica.application().declaresFailingAlone(replica.application().version());
    }

    /** Returns the members that have thrown and still apply commands. The bug lasts at least until they restart. */
    private List<NodeId> throwers(EpochRun epoch) {
        if (replica.facts().min(Fact.THREW) == Long.MAX_VALUE) {
            return List.of();
        }
        return epoch.configuration().members().stream()
                .filter(member -> hasThrown(member) && !replica.usability().isDegraded(member))
                .map(Member::id)
                .toList();
    }

    private boolean hasThrown(Member member) {
        return isMe(member)
                ? replica.facts().own(Fact.THREW) > 0
                : replica.facts().of(member.id(), Fact.THREW) > 0;
    }

    private boolean isMe(Member member) {
        return member.id().equals(replica.me().node());
    }

    /** The order is that of the members, so that a new leader finds the same list. */
    private List<NodeProcess> usable() {
        List<NodeProcess> usable = new ArrayList<>();
        for (Member member : replica.epoch().get().configuration().members()) {
            if (isMe(member)) {
                usable.add(trust.self());
            } else if (replica.usability().of(member, 0) == Usability.Use.USABLE) {
                replica.usability()
                        .processOf(member)
                        .ifPresent(start -> usable.add(new NodeProcess(member.id(), start)));
            }
        }
        return usable.subList(0, Math.min(usable.size(), Trust.MAX_PROCESSES));
    }

    /** Tells operators why the cluster is slower than usual, or why an exception would still stop it. */
    Optional<String> note(EpochRun epoch) {
        if (trust.inForce().isEmpty()) {
            List<NodeId> awaited = awaited(epoch);
            return Optional.of("a command that throws still stops all replicas, until " + awaited + " run Quorate "
                            + FIRST_RELEASE + " or later")
                    .filter(any ->
                            replica.canUndo() && knowsState(epoch) && !trust.commandsFailAlone() && !awaited.isEmpty());
        } else if (!trust.isNobodyTrusted() || trustsNobody()) {
            return Optional.empty();
        }
        List<NodeId> throwers = throwers(epoch);
        return Optional.of("the leader tries each command first, which is slower. Full speed returns "
                + (throwers.isEmpty() ? "" : "once " + throwers + " have restarted, and ")
                + "at most a minute after the last failed command");
    }
}
