package io.quorate.internal.verdict;

import io.quorate.api.Role;
import io.quorate.internal.data.SystemEntry.Drop;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.state.Failures;
import io.quorate.internal.state.ProbeRun;
import io.quorate.internal.wire.Fact;
import io.quorate.spi.Ballot;
import io.quorate.spi.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Lets one undo serve all failures that wait in the log. Before the leader undoes a trial, it runs a {@link ProbeRun}, and drops each
 * command that throws there. A drop tells the caller less than a failure, and may hit a good command, so the leader probes only while
 * failures pile up. Owned by the loop.
 */
final class Probes {
    /** A failure begins a probe if it has waited this long behind earlier ones, or behind this many. */
    private static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int BACKLOG_FAILURES = 5;

    private final VerdictContext replica;
    private final LoggedVerdicts log;
    private final FailureShares shares;
    private boolean isWorthwhile;

    /** False if the last probe has ended before its last entry. */
    private boolean keepsUp = true;

    /** The last entry that a probe has run. */
    private long probed;

    /** The command that has thrown in the last probe, and is left to its trial; 0 if there is none. */
    private long spared;

    Probes(VerdictContext replica, LoggedVerdicts log, FailureShares shares) {
        this.replica = replica;
        this.log = log;
        this.shares = shares;
    }

    void applied(Failures failures) {
        isWorthwhile = ProbeRun.isPossible(replica.application(), failures) && shares.cost() >= ProbeRun.COSTLY_NANOS;
        shares.probed(isWorthwhile && keepsUp);
    }

    /**
     * Returns the last entry that the leader may try in this turn. A trial ends where the probe has ended, so that a new failure does
     * not make the probed commands wait for another undo.
     */
    long admit(long open) {
        return Math.min(shares.admit(open), open <= probed ? probed : Long.MAX_VALUE);
    }

    /**
     * Undoes a trial that has thrown.
     *
     * @param reach the last entry that this replica may run and drop; 0 if there is none
     */
    void undo(Trial ended, long reach) {
        long before = ended.chunk().first() - 1;
        long thrown = ended.last();
        long skipped = replica.facts().min(Fact.SKIP); // That command may never return.
        long last = Math.min(lastToProbe(log, thrown), Math.min(reach, skipped - 1));
        long backlog = Math.min(BACKLOG_NANOS, BACKLOG_FAILURES * shares.cost());
        if (isWorthwhile && last > thrown && shares.delayOf(thrown) >= backlog) {
            EpochRun epoch = replica.epoch().get();
            Ballot round = epoch.status().round();
            replica.rewind().afterProbe(before, thrown, last, probe -> {
                keepsUp = probe.last() >= last;
                if (leadsIn(epoch, round) && log.lastSubject() <= thrown) {
                    drop(thrown, probe);
                }
            });
        } else {
            replica.rewind().to(before);
        }
    }

    /** A probe ends before a switch, a check and a trust entry. Behind the latter, other processes may have shown a command. */
    static long lastToProbe(LoggedVerdicts log, long thrown) {
        return Math.min(log.endOfChunk(thrown - 1), log.lastCommand());
    }

    /** True if the log still has the probed entries. */
    private boolean leadsIn(EpochRun epoch, Ballot round) {
        Status status = replica.epoch().get().status();
        return replica.epoch().get().number == epoch.number
                && status.role() == Role.LEADER
                && status.round().equals(round);
    }

    /** A session without deadlines would repeat a bad command forever, so every second probe lets one such command fail in a trial. */
    private void drop(long thrown, ProbeRun probe) {
        spared = thrown == spared ? 0 : probe.firstToRepeat();
        probed = probe.last();
        List<Long> indexes =
                probe.thrown().stream().filter(index -> index != spared).toList();
        if (!indexes.isEmpty()) {
            replica.append(new Drop(indexes).encode());
        }
    }
}
