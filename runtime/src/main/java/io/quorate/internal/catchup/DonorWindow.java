package io.quorate.internal.catchup;

import io.quorate.spi.support.Ticks;

/**
 * The number of requests that one donor may have open. It grows while even the last request of a full window is answered about as quickly
 * as the fastest one, which fills a long link. It shrinks when answers are slower, because they then wait in a queue, and so do commands.
 */
final class DonorWindow {
    /** With this many, a donor always has the next request. */
    private static final int USUAL = 2;

    static final int QUICK_TICKS = Ticks.ofMillis(50);
    private static final int QUEUED_TICKS = Ticks.ofMillis(100);

    private int size = USUAL;
    private long fastest = Long.MAX_VALUE;
    private long waited;

    int size() {
        return size;
    }

    /** True if the last answer has hardly waited. */
    boolean isQuick() {
        return waited <= QUICK_TICKS;
    }

    /**
     * Adapts the size to the time of an answer.
     *
     * @param position the number of open requests when this one was made, including it
     * @param max the size to which this answer may open the window beyond the usual one
     */
    void measured(long ticks, long position, int max) {
        fastest = Math.min(fastest, ticks);
        waited = ticks - fastest;
        if (waited > QUEUED_TICKS) {
            // If even the usual window seems to wait, a pause of this process may have hidden the ticks of the fastest
            // answer.
            fastest = size > USUAL ? fastest : ticks;
            size--;
        } else if (isQuick() && position >= size && size < max) {
            size = Math.min(2 * size, max);
        }
        size = Math.max(size, USUAL);
    }

    void failed() {
        size = Math.max(size / 2, 1);
    }
}
