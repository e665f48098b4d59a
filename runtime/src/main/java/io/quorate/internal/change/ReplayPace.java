package io.quorate.internal.change;

import io.quorate.internal.peers.PeerReports;
import io.quorate.spi.support.Ticks;

/**
 * Tells from a member's reports whether it gains on the log. Only a backlog that is smaller than ever before counts, because even a
 * hopelessly slow member gains between bursts of commands. After a pause, however, the comparison begins anew: at 90 % load, a healthy
 * member needs nine times as long as the pause to make up for it.
 */
final class ReplayPace {
    /** The pauses that are excused before the member has made up for them. */
    private static final int MAX_PAUSES = 3;

    private static final long MAX_PAUSE_TICKS = Ticks.ofMillis(15_000);

    /** A load is light if a member replays more than this many entries for each new one. */
    private static final int LIGHT_LOAD_RATIO = 10;

    private long applied;
    private long stillTicks;
    private int pauses;
    private long minBacklog = Long.MAX_VALUE;
    private long minSincePause = Long.MAX_VALUE;

    /** The length of the present replay, and the member's and the cluster's index when it began. */
    private long replayTicks;

    private long firstApplied;
    private long firstDecided;

    /** Notes the last entry that the member has applied. Called at each tick. */
    void observe(long reported) {
        if (reported > applied && !isMoving() && pauses++ < MAX_PAUSES) {
            minSincePause = Long.MAX_VALUE;
        }
        stillTicks = reported > applied ? 0 : stillTicks + 1;
        applied = reported;
    }

    /** True if the member has applied an entry within the last few reports. */
    boolean isMoving() {
        return applied > 0 && stillTicks < PeerReports.REACHABLE_TICKS;
    }

    /** True if the member has stopped so recently that it may still go on, or say that it hangs. It says so after 10 s. */
    boolean hasJustStopped() {
        return !isMoving() && stillTicks < MAX_PAUSE_TICKS;
    }

    /** Returns true if the backlog has reached a new low. Called at each tick of a replay. */
    boolean gains(long decided) {
        if (replayTicks++ == 0) {
            firstApplied = applied;
            firstDecided = decided;
        }
        long backlog = decided - applied;
        boolean isNewLow = backlog < minSincePause;
        pauses = backlog < minBacklog ? 0 : pauses;
        minBacklog = Math.min(minBacklog, backlog);
        minSincePause = Math.min(minSincePause, backlog);
        return isNewLow;
    }

    /** True if the replay has lasted for more than some ticks, under a load that is not light. */
    boolean isProlongedByLoad(long ticks, long decided) {
        return replayTicks > ticks && applied - firstApplied <= LIGHT_LOAD_RATIO * (decided - firstDecided);
    }

    /** Forgets the replay, because the member is not working off a backlog. */
    void clear() {
        replayTicks = 0;
        minBacklog = Long.MAX_VALUE;
        minSincePause = Long.MAX_VALUE;
    }
}
