package io.quorate.internal.flow;

import io.quorate.spi.support.Ticks;

/**
 * Tells how much time a request needs once it leaves its queue. It notes the slowest answer of each round trip, and believes the
 * fastest of the last three, because one stall can spoil two. All times are ticks. Not thread-safe.
 */
public final class AnswerTimes {
    /** Two more nodes may fill their windows meanwhile. */
    private static final int MAX_MARGIN_TICKS = Ticks.ofMillis(500);
    /** An election takes about as long. */
    private static final int PAUSE_TICKS = Ticks.ofMillis(1_000);

    private long roundBegan = Long.MIN_VALUE;
    private long slowest;
    private long lastRound;
    private long roundBefore;
    private long expected;
    private long answeredAt = Long.MIN_VALUE / 2;
    private long flowsSince;

    /** Notes the answer to a request. */
    public void answered(long now, long sentAt) {
        flowsSince = hasPaused(now) ? now : flowsSince;
        answeredAt = now;
        if (sentAt >= roundBegan) {
            expected = Math.min(slowest, Math.min(lastRound, roundBefore));
            roundBefore = lastRound;
            lastRound = slowest;
            slowest = 0;
            roundBegan = now;
        }
        slowest = Math.max(slowest, now - sentAt);
        expected = Math.max(expected, Math.min(slowest, Math.min(lastRound, roundBefore)));
    }

    /** Notes that the node has refused a request which had some time left when it was sent. */
    public void refused(long now, long sentAt, long left) {
        answered(now, sentAt);
        slowest = Math.max(slowest, left);
    }

    /** Returns the time that a request must have left. Nothing is known after a pause. */
    public long needed(long now) {
        return hasPaused(now) ? 0 : withMargin();
    }

    private long withMargin() {
        return expected + Math.min(expected / 2, MAX_MARGIN_TICKS);
    }

    /** True if answers have kept coming for some time. Otherwise a request waits because of an outage, and not of an overload. */
    public boolean areSteady(long now) {
        return !hasPaused(now) && now - flowsSince >= PAUSE_TICKS;
    }

    private boolean hasPaused(long now) {
        return now - answeredAt > PAUSE_TICKS + withMargin();
    }
}
