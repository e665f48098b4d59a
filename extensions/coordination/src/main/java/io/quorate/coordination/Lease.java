package io.quorate.coordination;

import java.util.concurrent.CompletionStage;

/**
 * A lock or a role that this node holds for a limited time. The library renews it until it is closed or lost. All methods are
 * thread-safe and non-blocking.
 *
 * <p>A lease cannot stop a process that pauses. The process may resume after its lease has expired, and write while another node
 * holds the lock. Pass {@link #number} with each write, and make the resource reject any number below the highest it has seen.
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
     * Returns whether this node still holds the lease, by its own clock. The answer may be outdated before the caller uses it.
     *
     * @return permanently false once 90 % of the lease has elapsed since the node sent its last confirmed renewal, the lease or
     *     its coordination is closed, or this node notices lost history
     */
    boolean held();

    /**
     * Returns a stage that signals the lease's loss, so that the application can stop its work. Unless the cluster has lost
     * history or an operator has ended the lease, the lock stays taken for another tenth of the lease, minus up to 50 ms.
     *
     * <p>The stage completes on a callback thread. A callback may block or close the {@link Coordination}: it delays this
     * stage's other callbacks, but no other lease.
     *
     * @return a stage that completes when {@link #held} becomes false, unless the lease is closed first
     */
    CompletionStage<Void> lost();

    /**
     * Releases the lock to the next candidate. Call this when the work is done, even if the lease was lost. Idempotent.
     *
     * <p>Later calls through the same {@link Coordination} that acquire or list locks see the release. Other processes see it once the
     * cluster has decided it, usually a round trip later. A write to a map or a counter may overtake it.
     */
    @Override
    void close();
}
