package io.quorate.internal.verdict.legacy;

import io.quorate.internal.wire.RuntimeMessage.Standing;
import io.quorate.spi.support.Ticks;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a replica whose log lags from applying an entry that the others have skipped. A member that has applied an entry holds
 * its verdict. So once this log is as long as that member's, it is safe to apply as far as that member has. Without this
 * class, nothing would be lost, but a corrected release would be degraded at the verdict. Owned by the loop.
 */
final class LookAhead {
    /** The time for which decided entries wait for a report of any other member. */
    static final int PATIENCE_TICKS = Ticks.ofMillis(2_000);

    /** The report that this log must reach next. A newer one does not replace it, or a log that always lags never would. */
    private Optional<Standing> goal = Optional.empty();

    private long safe;
    private int blindTicks;
    private boolean isFree;

    /**
     * Advances time by one tick.
     *
     * @param others the recent reports of the other members
     * @param held the last entry of this log that is decided and durable
     * @param hasWork true if decided entries are not applied yet
     */
    void tick(List<Standing> others, long held, boolean hasWork) {
        if (goal.filter(report -> report.held() <= held).isPresent()) {
            safe = Math.max(safe, goal.get().applied());
            goal = Optional.empty();
        }
        Optional<Standing> best = others.stream().max(Comparator.comparingLong(Standing::held));
        if (best.isEmpty()) {
            blindTicks += hasWork ? 1 : 0;
            isFree = blindTicks >= PATIENCE_TICKS;
        } else {
            blindTicks = 0;
            isFree = best.get().held() <= held;
            goal = isFree ? Optional.empty() : goal.or(() -> best);
        }
    }

    /** Returns the last entry that may be applied. */
    long limit() {
        return isFree ? Long.MAX_VALUE : safe;
    }
}
