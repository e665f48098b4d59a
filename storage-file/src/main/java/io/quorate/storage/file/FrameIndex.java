package io.quorate.storage.file;

import java.util.Arrays;

/**
 * Finds the frame of an entry. It needs 16 bytes for each frame that it lists. Frame i holds the entries from
 * {@code firsts[i]} to {@code firsts[i + 1] - 1}, and the last frame up to {@link #last}. A frame may have more entries
 * on disk: later writes truncated them, or moved the beginning of the log.
 *
 * <p>The index is sparse: it leaves out the frames that closely follow a listed one, without a truncation in between. Their
 * entries count as those of the listed frame, from which a reader walks to them.
 */
final class FrameIndex {
    private final int stride;
    private long[] firsts = new long[64];
    private long[] places = new long[64];
    private int start;
    private int end;
    private long last;
    private boolean isCut;

    /** Creates an index that lists about one frame in {@code stride} bytes. */
    FrameIndex(int stride) {
        this.stride = stride;
    }

    /** Begins an empty log after an index. */
    void begin(long index) {
        last = index;
    }

    /** Returns the index of the last entry; for an empty log, the index before the next entry. */
    long last() {
        return last;
    }

    void truncate(long from) {
        isCut |= from <= last;
        while (end > start && firsts[end - 1] >= from) {
            end--;
        }
        last = Math.min(last, from - 1);
    }

    /** Removes the frames that hold no entry after an index. */
    void drop(long upTo) {
        last = Math.max(last, upTo);
        while (start < end && lastOf(start) <= upTo) {
            start++;
        }
        if (start > end / 2) {
            System.arraycopy(firsts, start, firsts, 0, end - start);
            System.arraycopy(places, start, places, 0, end - start);
            end -= start;
            start = 0;
        }
    }

    void add(long first, int count, long segment, long offset) {
        long place = segment << 32 | offset;
        last = first + count - 1;
        if (start < end && !isCut && place - places[end - 1] < stride) {
            return;
        }
        isCut = false;
        if (end == firsts.length) {
            firsts = Arrays.copyOf(firsts, end * 2);
            places = Arrays.copyOf(places, end * 2);
        }
        firsts[end] = first;
        places[end++] = place;
    }

    private long lastOf(int frame) {
        return frame + 1 < end ? firsts[frame + 1] - 1 : last;
    }

    /** Returns the number of the oldest segment that holds an entry, or the given number if there are no entries. */
    long oldestSegment(long otherwise) {
        return start < end ? places[start] >>> 32 : otherwise;
    }

    /** Finds the frame that holds an entry. The entry must be in the log. */
    Span find(long index) {
        int found = Arrays.binarySearch(firsts, start, end, index);
        int at = found >= 0 ? found : -found - 2;
        return new Span(firsts[at], lastOf(at), places[at] >>> 32, places[at] & 0xFFFF_FFFFL);
    }

    /**
     * The entries of a frame that are still in the log.
     *
     * @param first index of its first entry
     * @param last index of its last entry that was not truncated
     * @param segment number of its segment
     * @param offset the offset of the frame in the file
     */
    record Span(long first, long last, long segment, long offset) {}
}
