package io.quorate.coordination;

import io.quorate.api.Context;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The latest grants on this replica, so that its clients need not search the queues. They are no part of the replicated
 * state, and no command depends on them. Only the applier uses this.
 */
final class RecentGrants {
    private static final int KEPT = 1_024;

    /**
     * A request has got its lock.
     *
     * @param request the identity of the request
     * @param place the index of its place
     * @param number its fencing number; 0 if only a renewal can tell it
     */
    record Grant(UUID request, long place, long number) {}

    private final Grant[] ring = new Grant[KEPT];
    private long count;
    /** The difference between fencing number and index at the last command; empty after a snapshot was loaded. */
    private OptionalLong offset = OptionalLong.empty();

    /** Notes a command that may grant a lock. */
    void applying(Context context) {
        offset = OptionalLong.of(context.fencingNumber() - context.index());
    }

    /**
     * Returns a fencing number for a present holder. The state keeps only the index of the grant, so that it is equal in
     * all releases. The offset never falls, so each later holder gets a higher number.
     *
     * @param granted the index of the grant, or 0
     * @return 0 if there is no grant, or if the offset is not known
     */
    long number(long granted) {
        return granted > 0 && offset.isPresent() ? granted + offset.getAsLong() : 0;
    }

    Optional<Long> offset() {
        return offset.stream().boxed().findFirst();
    }

    void add(Grant grant) {
        ring[(int) (count++ % KEPT)] = grant;
    }

    /** Returns the number of grants so far. */
    long count() {
        return count;
    }

    /** True if all grants after an earlier {@link #count} are kept. */
    boolean keepsAllAfter(long seen) {
        return count - seen <= KEPT;
    }

    void forEachAfter(long seen, Consumer<Grant> action) {
        for (long i = seen; i < count; i++) {
            action.accept(ring[(int) (i % KEPT)]);
        }
    }
}
