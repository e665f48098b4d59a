package io.quorate.internal.catchup;

import io.quorate.spi.support.Ticks;

/**
 * Limits bandwidth with a token bucket that counts in ticks. One call may take more than is left; further calls must
 * wait until the deficit is refilled. Owned by the loop.
 */
public final class RateLimiter {
    private static final int TICKS_PER_SECOND = 1000 / Ticks.MILLIS;
    /** The capacity in ticks, which limits the burst after a pause. */
    private static final int SAVED = 5;

    private final long bytesPerSecond;
    /** The available bytes, multiplied by {@link #TICKS_PER_SECOND}. So slow rates are not rounded to 0. */
    private long tokens;

    private boolean wasLastForSnapshot;

    /**
     * Creates a limiter with one tick of saved bandwidth.
     *
     * @param bytesPerSecond the bandwidth limit
     */
    public RateLimiter(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
        this.tokens = bytesPerSecond;
    }

    /** Advances the logical time by one tick. */
    public void tick() {
        tokens = Math.min(tokens + bytesPerSecond, SAVED * bytesPerSecond);
    }

    /**
     * True if bytes may be taken.
     *
     * @return false while there is a deficit
     */
    public boolean isOpen() {
        return tokens > 0;
    }

    /** True also after each part of a snapshot. Downloads take new tokens first, and would otherwise starve all other learners. */
    boolean isOpenForEntries() {
        return isOpen() || wasLastForSnapshot;
    }

    /** True if no bytes were taken for some ticks. */
    public boolean isIdle() {
        return tokens == SAVED * bytesPerSecond;
    }

    /**
     * Takes bytes.
     *
     * @param bytes the number of bytes; may be more than are left
     */
    public void take(long bytes) {
        tokens -= bytes * TICKS_PER_SECOND;
        wasLastForSnapshot = false;
    }

    void takeForSnapshot(long bytes) {
        take(bytes);
        wasLastForSnapshot = true;
    }
}
