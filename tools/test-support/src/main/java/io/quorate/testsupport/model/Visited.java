package io.quorate.testsupport.model;

import java.util.ArrayDeque;
import java.util.Deque;

/** The fingerprints of all visited states, each with that of the state before it. Uses a fixed amount of memory. */
final class Visited {
    private final long[] states;
    private final long[] origins;
    private final int mask;
    private int size;

    Visited(int limit) {
        int slots = Integer.highestOneBit(limit) * 4;
        states = new long[slots];
        origins = new long[slots];
        mask = slots - 1;
    }

    /** Adds a state. Returns false if it is known. */
    boolean add(long state, long origin) {
        int slot = slot(state);
        if (states[slot] == state) {
            return false;
        }
        states[slot] = state;
        origins[slot] = origin;
        size++;
        return true;
    }

    private int slot(long state) {
        int slot = (int) state & mask;
        while (states[slot] != 0 && states[slot] != state) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    int size() {
        return size;
    }

    /** Returns the states on the way to a state, without the first one. */
    Deque<Long> history(long state) {
        Deque<Long> history = new ArrayDeque<>();
        for (long at = state; origins[slot(at)] != 0; at = origins[slot(at)]) {
            history.addFirst(at);
        }
        return history;
    }
}
