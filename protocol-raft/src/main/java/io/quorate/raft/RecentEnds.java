package io.quorate.raft;

import java.util.Arrays;

/** The ends of the leader's log at the beginnings of the latest heartbeat intervals. */
final class RecentEnds {
    /** Enough for a round trip of the default election timeout. */
    private static final int INTERVALS = 10;

    /** The newest comes first. */
    private final long[] ends = new long[INTERVALS];

    RecentEnds(long first) {
        Arrays.fill(ends, first);
    }

    /** Begins an interval. */
    void add(long end) {
        System.arraycopy(ends, 0, ends, 1, INTERVALS - 1);
        ends[0] = end;
    }

    /** Returns the end of the log some intervals before the present one began, or the oldest that is known. */
    long before(long intervals) {
        return ends[(int) Math.min(intervals, INTERVALS - 1)];
    }
}
