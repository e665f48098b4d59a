package io.quorate.internal.apply;

/**
 * Keeps the chunks of slow commands short, because reads and the requests of remote clients wait on the lane for the end of a chunk. Chunks
 * grow again with the other work between them and with the backlog, so that commands keep their share, and a replica can catch up.
 */
final class ChunkLength {
    private static final long USUAL_NANOS = 100_000_000;
    private static final int CHUNKS_IN_BACKLOG = 4;

    private volatile long entries = Integer.MAX_VALUE;
    private long lastEnded;

    ChunkLength(long nanos) {
        lastEnded = nanos;
    }

    /** Notes the time of the state machine for a chunk. Called on the applier's lane. */
    void applied(long count, long began, long ended) {
        double nanos = (double) Math.max(USUAL_NANOS, (began - lastEnded) / 2);
        entries = (int) (1 + count * nanos / Math.max(1, ended - began));
        lastEnded = ended;
    }

    /** Returns the most entries of the next chunk. */
    long next(long backlog) {
        return Math.max(entries, backlog / CHUNKS_IN_BACKLOG);
    }
}
