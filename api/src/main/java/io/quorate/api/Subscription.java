package io.quorate.api;

/**
 * A running subscription. It stops silently when its replica or client closes, halts or is degraded. A remote subscription
 * fails over between nodes.
 */
public interface Subscription extends AutoCloseable {
    /** Stops the subscription without waiting for an in-flight call. No further call begins. Idempotent. */
    @Override
    void close();
}
