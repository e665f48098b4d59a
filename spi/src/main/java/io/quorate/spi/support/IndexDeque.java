package io.quorate.spi.support;

import java.util.Arrays;
import java.util.Objects;

/**
 * Values with growing log indexes. It changes only at its two ends, like a log. Unlike a tree, it allocates nothing for
 * a value or a search. Not thread-safe.
 *
 * @param <T> the type of the values
 */
public final class IndexDeque<T> {
    private static final int SMALL = 8;

    private long[] indexes = new long[SMALL];
    private Object[] values = new Object[SMALL];
    /** The used part of both arrays. */
    private int begin;

    private int end;

    /** Creates an empty deque. */
    public IndexDeque() {}

    /** Returns the number of values. */
    public int size() {
        return end - begin;
    }

    /** True if there is no value. */
    public boolean isEmpty() {
        return end == begin;
    }

    /** Returns the log index at a position. The oldest value has the position 0. */
    public long index(int position) {
        return indexes[begin + Objects.checkIndex(position, size())];
    }

    /** Returns the value at a position. */
    @SuppressWarnings("unchecked") // Only values of this type are added.
    public T value(int position) {
        return (T) values[begin + Objects.checkIndex(position, size())];
    }

    /** Returns the position of the last value at or before a log index; -1 if there is none. */
    public int floor(long index) {
        if (isEmpty() || indexes[end - 1] <= index) {
            return size() - 1;
        }
        int found = Arrays.binarySearch(indexes, begin, end, index);
        return (found >= 0 ? found : -found - 2) - begin;
    }

    /** Adds a value. Its log index must be above all others. */
    public void add(long index, T value) {
        if (end == indexes.length) {
            int room = 2 * size() + SMALL;
            indexes = Arrays.copyOfRange(indexes, begin, begin + room);
            values = Arrays.copyOfRange(values, begin, begin + room);
            end -= begin;
            begin = 0;
        }
        end++;
        set(size() - 1, index, value);
    }

    /** Replaces the value at a position. The log indexes must keep their order. */
    public void set(int position, long index, T value) {
        indexes[begin + Objects.checkIndex(position, size())] = index;
        values[begin + position] = value;
    }

    /** Removes and returns the oldest value. */
    public T removeFirst() {
        T first = value(0);
        values[begin++] = null;
        return first;
    }

    /** Removes and returns the newest value. */
    public T removeLast() {
        T last = value(size() - 1);
        values[--end] = null;
        return last;
    }
}
