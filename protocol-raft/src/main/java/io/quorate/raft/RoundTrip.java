package io.quorate.raft;

/**
 * Measures the round-trip time to a peer with one heartbeat at a time. The answer to a heartbeat does not wait for the
 * disk. The shorter of the last two times counts, so that a pause of the peer is not taken for a long link.
 */
final class RoundTrip {
    private static final long NONE = -1;

    /** The round of the heartbeat whose answer is awaited. */
    private long round = NONE;

    private long sentAt;
    private long latest = Long.MAX_VALUE;
    private long ticks;

    void sent(long heartbeatRound, long now) {
        if (round == NONE) {
            round = heartbeatRound;
            sentAt = now;
        }
    }

    /** Notes the answer to a heartbeat. An answer to a later round shows that the measured one is lost. */
    void answered(long heartbeatRound, long now) {
        if (heartbeatRound == round) {
            ticks = Math.min(latest, now - sentAt);
            latest = now - sentAt;
        }
        if (heartbeatRound >= round) {
            round = NONE;
        }
    }

    /** Returns the time in ticks; 0 before the first answer. */
    long ticks() {
        return ticks;
    }

    /** True if the time exceeds a tick. A shorter round trip can also contain the beginning of one. */
    boolean isLong() {
        return ticks > 1;
    }
}
