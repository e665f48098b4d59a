package io.quorate.internal.snapshot;

import io.quorate.internal.state.SnapshotPolicy;

/** The indexes and sizes at which a policy makes a snapshot due. They are the same on all replicas. */
record DuePoints(SnapshotPolicy policy) {
    /**
     * Returns the index at which the next snapshot is due because of the number of entries. All replicas return the
     * same index, even if their snapshots differ.
     *
     * @param newest the index of the newest snapshot, or 0 if there is none
     * @return a multiple of the step, above {@code newest}
     */
    long dueAfter(long newest) {
        long period = stepFrom(policy.entries());
        return (newest / period + 1) * period;
    }

    /** Returns the size at which a due snapshot ends at once, and not at a multiple of the step: a sixteenth too much. */
    long maxBytes() {
        return policy.bytes() + policy.bytes() / 16;
    }

    /**
     * Returns the size from which entries are applied one by one. Replicas cut the log into different chunks, but must
     * reach {@link #maxBytes} at the same index. Small entries reach a multiple of the step before this size.
     */
    long nearlyMaxBytes() {
        return policy.bytes() + policy.bytes() / 32;
    }

    /**
     * Returns the first index at which a due snapshot may end.
     *
     * @param index the lowest index to consider, at least 1
     * @return a multiple of the step, at least {@code index}
     */
    long stepFrom(long index) {
        return (index + policy.step() - 1) / policy.step() * policy.step();
    }
}
