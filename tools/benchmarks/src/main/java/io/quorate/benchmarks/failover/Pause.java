package io.quorate.benchmarks.failover;

/** Finds the longest time without an acknowledged write. All times are in nanoseconds. Thread-safe. */
final class Pause {
    private long last;
    private long longest;

    Pause(long start) {
        last = start;
    }

    /** Threads may report slightly out of order. */
    synchronized void acknowledged(long now) {
        longest = longest(now);
        last += Math.max(0, now - last);
    }

    /** Forgets the pauses that have ended. The present one still counts from its beginning. */
    synchronized void forget() {
        longest = 0;
    }

    /** Returns the longest pause, which may be the present one. */
    synchronized long longest(long now) {
        return Math.max(longest, now - last);
    }
}
