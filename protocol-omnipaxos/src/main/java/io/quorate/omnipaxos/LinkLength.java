package io.quorate.omnipaxos;

/**
 * Tells if the link to a follower is long. Measures the time to the acknowledgement of one message after another. The
 * shortest time counts, because a loss or a slow write can only lengthen it.
 */
final class LinkLength {
    private static final long NONE = Long.MAX_VALUE;

    /** The last index of the message that is measured. */
    private long awaited = NONE;

    private long ticks;
    private long shortest = NONE;

    void tick() {
        ticks++;
    }

    void sent(long last) {
        if (awaited == NONE) {
            awaited = last;
            ticks = 0;
        }
    }

    void accepted(long match) {
        if (match >= awaited) {
            shortest = Math.min(shortest, ticks);
            awaited = NONE;
        }
    }

    /** True if the time exceeds a tick. A shorter round trip can also contain the beginning of one. */
    boolean isLong() {
        return shortest != NONE && shortest > 1;
    }
}
