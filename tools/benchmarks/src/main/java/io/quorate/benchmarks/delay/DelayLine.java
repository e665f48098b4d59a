package io.quorate.benchmarks.delay;

import java.nio.ByteBuffer;

/**
 * Holds the bytes of one direction of a connection until their delay has passed. The bytes lie in a ring, which grows up
 * to a limit and is then reused. Times are values of {@link System#nanoTime}. Not thread-safe.
 */
final class DelayLine {
    /** The limit on pieces under way. A piece is the content of one call of {@link #put}. */
    static final int MAX_PIECES = 1 << 13;

    private final long delayNanos;
    private final int maxBytes;
    private final long[] dueTimes = new long[MAX_PIECES];
    private final int[] lengths = new int[MAX_PIECES];
    private byte[] ring = new byte[1];
    private int firstByte;
    private int bytes;
    private int firstPiece;
    private int pieces;

    DelayLine(long delayNanos, int maxBytes) {
        this.delayNanos = delayNanos;
        this.maxBytes = maxBytes;
    }

    boolean isEmpty() {
        return pieces == 0;
    }

    boolean hasRoomFor(int length) {
        return pieces < MAX_PIECES && length <= maxBytes - bytes;
    }

    /** Adds the remaining bytes of a buffer, for which there must be room. An empty piece also waits for its time. */
    void put(ByteBuffer piece, long now) {
        int length = piece.remaining();
        if (bytes + length > ring.length) {
            byte[] larger = new byte[Math.min(maxBytes, 2 * (bytes + length))];
            copyTo(ByteBuffer.wrap(larger), bytes);
            ring = larger;
            firstByte = 0;
        }
        int end = (firstByte + bytes) % ring.length;
        int beforeWrap = Math.min(length, ring.length - end);
        piece.get(ring, end, beforeWrap).get(ring, 0, length - beforeWrap);
        bytes += length;
        int slot = (firstPiece + pieces++) % MAX_PIECES;
        dueTimes[slot] = now + delayNanos;
        lengths[slot] = length;
    }

    /** Returns the nanoseconds until the oldest piece is due: 0 or less if it is. The line must not be empty. */
    long untilDue(long now) {
        return dueTimes[firstPiece] - now;
    }

    /** Moves the pieces that are due to a buffer, as long as they fit. */
    void take(ByteBuffer target, long now) {
        while (pieces > 0 && untilDue(now) <= 0 && lengths[firstPiece] <= target.remaining()) {
            int length = lengths[firstPiece];
            copyTo(target, length);
            firstByte = (firstByte + length) % ring.length;
            bytes -= length;
            firstPiece = (firstPiece + 1) % MAX_PIECES;
            pieces--;
        }
    }

    private void copyTo(ByteBuffer target, int length) {
        int beforeWrap = Math.min(length, ring.length - firstByte);
        target.put(ring, firstByte, beforeWrap).put(ring, 0, length - beforeWrap);
    }
}
