package io.quorate.internal.verdict;

import io.quorate.api.Member;
import io.quorate.api.Role;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.data.Trust;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.wire.Fact;
import io.quorate.spi.support.Ticks;
import java.util.Optional;

/**
 * Appends the verdict <em>applied</em> for the commands that this leader has applied without one. Processes that are not trusted need
 * it, which includes every process after a restart. Owned by the loop.
 */
final class LoneSuccesses {
    /** The delay of a verdict that no running member needs. */
    private static final int PERIOD_TICKS = Ticks.ofMillis(1_000);

    private final VerdictContext replica;
    private final LoggedVerdicts log;
    private final TrustedProcesses trust;

    private long applied;
    private Optional<Trust> inForce = Optional.empty();

    /** The last applied entry, if the state may contain commands that have no verdict. */
    private long unjudged;

    /** The entry at which the list has last changed. A process that it has added needs verdicts up to there. */
    private long changedAt;

    private int waited;

    LoneSuccesses(VerdictContext replica, LoggedVerdicts log, TrustedProcesses trust) {
        this.replica = replica;
        this.log = log;
        this.trust = trust;
    }

    /** Call this after {@link TrustedProcesses#applied}, and before the log forgets the applied entries. */
    void applied(long index) {
        boolean isOfSnapshot = index > applied && index <= replica.rewind().replaysAfter();
        boolean hadList = inForce.isPresent() && !inForce.get().processes().isEmpty();
        if (isOfSnapshot
                ? trust.inForce().isPresent() && trust.commandsFailAlone()
                : hadList && log.firstCommandAfter(Math.max(applied, log.judged())) <= index) {
            unjudged = index;
        }
        if (!inForce.equals(trust.inForce())) {
            inForce = trust.inForce();
            changedAt = index;
        }
        applied = index;
    }

    void tick(EpochRun epoch) {
        if (unjudged <= log.lastSubject()) {
            waited = 0;
        } else if (epoch.status().role() == Role.LEADER
                && (++waited >= PERIOD_TICKS || isAwaited())
                && !log.hasUndecided()
                && replica.append(Verdict.applied(unjudged).encode())) {
            waited = 0;
        }
    }

    private boolean isAwaited() {
        return log.lastSubject() < changedAt || replica.others().stream().anyMatch(this::awaitsVerdicts);
    }

    private boolean awaitsVerdicts(Member member) {
        return (!trust.names(member.id()) || replica.facts().of(member.id(), Fact.THREW) > 0)
                && replica.usability().of(member).isConnected()
                && !replica.usability().isDegraded(member);
    }
}
