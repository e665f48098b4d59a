package io.quorate.internal.change;

import io.quorate.api.Member;
import io.quorate.internal.peers.CatchUpProgress;
import io.quorate.internal.peers.Usability.Use;
import io.quorate.spi.support.Ticks;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Follows one member during a change, and tells when it is no use waiting for it. A download or an import may take any time. */
final class MemberRecovery {
    /** Shorter than a stalled download may take, so that a learner which dies of its state is not taken for one. */
    private static final long LEARNER_TICKS = Ticks.ofMillis(20_000);

    static final long VOTER_TICKS = Ticks.ofMillis(30_000);

    /** The time for which a member may apply entries without gaining on the log. */
    private static final long GAINING_TICKS = Ticks.ofMillis(10_000);

    private static final long UNKNOWN = Long.MAX_VALUE;
    private static final int MAX_STARTS = 3;

    /** A second download is common, for instance after a burst of commands. */
    private static final int MAX_DOWNLOADS = 2;

    final Member member;
    private final ChangeContext replica;
    private final boolean isVoter;
    private final long target;

    /** The member's processes since it last applied a further entry. */
    private final Set<Long> starts = new HashSet<>();

    private final DownloadCount downloads = new DownloadCount();

    /** Until then, {@link LearnerCatchUp} judges a learner. */
    private boolean hasDownloaded;

    private boolean hasReported;
    private long mostApplied;
    private long leastBacklog = UNKNOWN;
    private boolean tellsReplay;
    private long ticks;
    private long stillTicks;
    private long losingTicks;
    private long failingTicks;

    MemberRecovery(ChangeContext replica, Member member, long target) {
        this.replica = replica;
        this.member = member;
        this.isVoter = replica.newest().isVoter(member.id());
        this.target = target;
    }

    static boolean isFailing(Use use) {
        return use != Use.USABLE && use != Use.RECOVERING;
    }

    /** Advances time by one tick. */
    void tick(Use use) {
        hasReported |= replica.peerReports().hasReported(member, ++ticks);
        progress().ifPresent(downloads::observe);
        hasDownloaded |=
                progress().filter(own -> own.held() >= target || own.isWhole()).isPresent();
        if (!isVoter && !hasDownloaded) {
            return;
        }
        long applied = replica.peerReports().applied(member);
        stillTicks = applied > mostApplied ? 0 : stillTicks + 1;
        mostApplied = Math.max(mostApplied, applied);
        boolean gains = notePace(use);
        if (use == Use.USABLE && replica.fitness().hasLog(member)) {
            downloads.clear();
            failingTicks = 0;
        }
        failingTicks = gains ? 0 : failingTicks + (isFailing(use) || isTooSlow() ? 1 : 0);
        noteStart();
    }

    /** Counts the member's starts since it last applied an entry. */
    private void noteStart() {
        if (stillTicks == 0) {
            starts.clear();
        }
        replica.peerReports()
                .hello(member)
                .ifPresent(process -> starts.add(process.start().id()));
    }

    /** Returns true if the member's backlog has shrunk. */
    private boolean notePace(Use use) {
        long replayed = replayed(use);
        if (replayed == 0 || progress().filter(CatchUpProgress::isFetching).isPresent()) {
            leastBacklog = UNKNOWN;
            losingTicks = 0;
            return false;
        }
        long backlog = replica.decided() - replayed;
        boolean gains = backlog < leastBacklog && leastBacklog != UNKNOWN;
        losingTicks = gains ? 0 : losingTicks + 1;
        leastBacklog = Math.min(leastBacklog, backlog);
        return gains;
    }

    /** Returns 0 unless the member works off a backlog. An older release shows that only by reports that move. */
    private long replayed(Use use) {
        long told = replica.fitness().replayed(member);
        tellsReplay |= told > 0;
        return tellsReplay || use != Use.RECOVERING || stillTicks > GAINING_TICKS / 2 ? told : mostApplied;
    }

    /** True if the member applies entries, but no faster than they are decided. */
    boolean isTooSlow() {
        return losingTicks > GAINING_TICKS;
    }

    /** True if the log has moved past each snapshot before the member had it. */
    private boolean downloadsInVain() {
        return downloads.begun() > MAX_DOWNLOADS;
    }

    /** True if less load would cure the member. */
    boolean isOutpaced() {
        return isTooSlow() || downloadsInVain();
    }

    /** True if the member has reported during this change, and has fallen silent or restarted before it applied the target. */
    boolean mayHaveDiedLoading(Use use) {
        return hasReported && mostApplied < target && (use == Use.SILENT || starts.size() > 1);
    }

    boolean hasFailed() {
        return failingTicks > (isVoter ? VOTER_TICKS : LEARNER_TICKS)
                || starts.size() > MAX_STARTS
                || downloadsInVain();
    }

    /** Returns the cause of the failure and its remedy, as words that follow "because". */
    String trouble() {
        if (starts.size() > MAX_STARTS) {
            return "its process ends again and again. Read its log, and check that its heap is large enough";
        } else if (downloadsInVain()) {
            return "each download of a snapshot outlasts the log that follows it. Lower the load, or raise"
                    + " snapshots.transfer-rate, snapshots.max-log-entries and snapshots.max-log-bytes on the other nodes";
        }
        return isTooSlow()
                ? "it applies commands no faster than they arrive. Lower the load, or give it a faster machine"
                : replica.fitness().trouble(member);
    }

    /** Describes what the member does, as a sentence without its subject. */
    String describe(Use use) {
        if (isFailing(use)) {
            return "cannot serve, because " + trouble();
        } else if (!replica.fitness().hasLog(member)) {
            return progress().map(own -> "catches up, and " + own).orElse("catches up");
        }
        long replayed = replayed(use);
        return replayed > 0
                ? "has applied " + replayed + " of " + replica.decided() + " entries"
                : "has the log, but still starts, imports a snapshot or migrates";
    }

    private Optional<CatchUpProgress> progress() {
        return member.id().equals(replica.self())
                ? Optional.of(CatchUpProgress.of(replica.decided()))
                : replica.peerReports().standing(member).map(CatchUpProgress::of);
    }
}
