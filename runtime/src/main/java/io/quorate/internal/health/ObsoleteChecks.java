package io.quorate.internal.health;

import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.log.LogListener;
import io.quorate.spi.EntryBlock;
import java.util.function.LongSupplier;

/**
 * Recognizes the checks that need no digest, so that a replay does not save the state once for each. A wrong answer costs one
 * repetition of the check. The loop follows the log, and the applier asks.
 */
public final class ObsoleteChecks implements LogListener {
    private final LongSupplier earliestDate;

    /** The last check in the log; 0 if there is none, or if it was truncated. */
    private volatile long last;

    /** Starts with the last check of a recovered log. No known clock is behind {@code earliestDate}. */
    public ObsoleteChecks(long last, LongSupplier earliestDate) {
        this.last = last;
        this.earliestDate = earliestDate;
    }

    @Override
    public void append(long first, EntryBlock block) {
        SystemEntry.lastCheck(first, block).ifPresent(index -> last = index);
    }

    @Override
    public void truncate(long from) {
        if (last >= from) {
            last = 0;
        }
    }

    /** True if the log has a later check, which serves as a repetition of this one. */
    boolean isFollowed(long index) {
        return index < last;
    }

    /** True if the time for a check with this date is over. A date of 0 is unknown. */
    boolean hasExpired(long date) {
        return date > 0 && earliestDate.getAsLong() - date > StateChecks.MAX_WAIT_MILLIS + StateChecks.TIMEOUT_MILLIS;
    }
}
