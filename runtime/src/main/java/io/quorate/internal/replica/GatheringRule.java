package io.quorate.internal.replica;

import io.quorate.api.Role;
import io.quorate.spi.Status;

/**
 * Decides when new commands wait for a larger batch. They wait only for a step that was short the last time. With a slow
 * disk or state machine, an early start of the replication is worth more than a large batch.
 */
final class GatheringRule {
    private static final long SLOW_WRITE_NANOS = 1_500_000;
    private static final long SLOW_ENTRY_NANOS = 100_000;

    private GatheringRule() {}

    /** True while a leader writes undecided entries. Its followers write them, too, and could not begin a new batch. */
    static boolean awaitsWrite(Status status, long lastWriteNanos) {
        return status.role() == Role.LEADER
                && status.durable() < status.last()
                && status.decided() < status.last()
                && lastWriteNanos < SLOW_WRITE_NANOS;
    }

    /** True while decided entries are not applied yet. Clients often answer their results with new commands. */
    static boolean awaitsResults(Status status, long applied, long nanosPerEntry) {
        return applied < status.decided() && nanosPerEntry < SLOW_ENTRY_NANOS;
    }
}
