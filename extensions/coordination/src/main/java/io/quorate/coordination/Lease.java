package io.quorate.coordination;

import java.util.concurrent.CompletionStage;

/**
 * A lock or a role that this node holds for a limited time. The library renews it until it is closed or lost. Any thread
 * may call these methods. None of them blocks.
 *
 * <p>A lease cannot stop a process that pauses. The process may continue after its lease has ended, and write although
 * another node holds the lock. Therefore, pass {@link #number} with each write, and let the resource refuse a number that
 * is lower than the highest one it has seen.
 */
public interface Lease extends AutoCloseable {
    /**
     * Returns the fencing number. Each later holder of the lock gets a higher one.
     *
     * @return the log index at which the cluster granted the lock. After a recovery or a restore, a much higher number; see
     *     {@link io.quorate.api.Context#fencingNumber}
     */
    long number();

    /**
     * Tells if this node still holds the lease, by its own clock. The answer may be outdated before the caller uses it.
     *
     * @return false from 90 % of the lease on, counted from the moment when the node sent its last confirmed renewal.
     *     Once it is false, it stays false
     */
    boolean held();

    /**
     * Reports the loss of the lease, so that the application can stop its work. Another node gets the lock a tenth of the
     * lease later at the earliest. The stage completes on a callback thread. A callback may block or close the
     * {@link Coordination}: it delays the other callbacks of this stage, but no other lease.
     *
     * @return a stage that completes when {@link #held} becomes false, unless the lease is closed before
     */
    CompletionStage<Void> lost();

    /** Gives the lock to the next candidate. Call this when the work has ended, also after the loss. Idempotent. */
    @Override
    void close();
}
