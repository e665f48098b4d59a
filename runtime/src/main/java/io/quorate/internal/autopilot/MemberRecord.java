package io.quorate.internal.autopilot;

import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.peers.Usability;
import io.quorate.internal.peers.Usability.Use;
import io.quorate.spi.support.Ticks;

/** The times by which the autopilot judges one member. All are in ticks in which this node has served. Owned by the loop. */
final class MemberRecord {
    static final long STEADY_TICKS = Ticks.ofMillis(10_000);

    /** So a preference waits for about ten minutes at most. */
    private static final int MAX_DOUBLINGS = 6;

    /** The time since the last report. */
    private long silent;

    /** The time for which it has been heard without a break. */
    private long heard;

    /**
     * Rises while the member is of no use, and falls twice as fast while it is usable. So a short life in a loop of restarts does not
     * clear it, and a link that works half of the time does.
     */
    private long useless;

    /**
     * Rises while the member is fit, and falls twice as fast otherwise. So one that is often unfit never gets steady, but the
     * election after the death of a leader does not delay its replacement.
     */
    private long fit;

    /** The time since it was last of no use. */
    private long good;

    /** The time for which its present process has caught up without having served since. */
    private long recovering;

    private long start;
    private String address = "";

    /** How often it has failed after it had been steady. */
    private int relapses;

    /** Notes the member's address in the configuration. It needs a moment until it works at a new one. */
    void listensAt(String next) {
        if (!next.equals(address)) {
            address = next;
            useless = Math.max(0, useless - PeerReports.REACHABLE_TICKS);
        }
    }

    /** Notes which process runs. One that has ended while it caught up has been of no use. */
    void runs(long next) {
        if (next != start) {
            start = next;
            useless += recovering;
            recovering = 0;
        }
    }

    /**
     * Lets time pass.
     *
     * @param isBlamed false if a member that is stuck shares its trouble with all that could replace it
     * @param max the limit on the useless time
     */
    void count(Use use, boolean isFit, boolean isBlamed, long ticks, long max) {
        boolean isSilent = use == Use.SILENT;
        silent = isSilent ? Math.max(silent + ticks, Math.min(ticks, 1) * Usability.REPORT_TICKS) : 0;
        heard = isSilent ? 0 : heard + ticks;
        useless = Math.min(max, useless);
        if (use == Use.RECOVERING) {
            recovering += ticks;
        } else if (use == Use.USABLE) {
            recovering = 0;
            useless = Math.max(0, useless - 2 * ticks);
            good += ticks;
            relapses = good > 2 * (STEADY_TICKS << MAX_DOUBLINGS) ? 0 : relapses;
        } else {
            useless = Math.min(max, Math.max(silent, useless + (isBlamed ? ticks : 0)));
            if (isSilent || ticks > 0) { // An election makes all members look stuck for a moment.
                relapse();
            }
        }
        fit = Math.max(0, Math.min(fit + (isFit ? ticks : -2 * ticks), 2 * STEADY_TICKS));
    }

    /** A member's first report after a pause may still say that it works. A failure before its next one belongs to the same outage. */
    private void relapse() {
        if (good >= Usability.REPORT_TICKS && isSteady()) {
            relapses = Math.min(relapses + 1, MAX_DOUBLINGS + 1);
        }
        good = 0;
    }

    long silentTicks() {
        return silent;
    }

    long uselessTicks() {
        return useless;
    }

    /** True if it has not been silent for a while, so it is in no quick loop of restarts. */
    boolean staysUp() {
        return heard >= PeerReports.REACHABLE_TICKS;
    }

    boolean isSteady() {
        return fit >= STEADY_TICKS;
    }

    /** True if it has worked for long enough to be preferred. That time doubles with each relapse after the first. */
    boolean isProven() {
        return relapses <= 1 || good >= STEADY_TICKS << (relapses - 1);
    }
}
