package io.quorate.omnipaxos;

import io.quorate.spi.EntryRange;
import io.quorate.spi.support.ReplicaLog;

/**
 * Chooses the entries for the messages of one kind to one node. A message that begins with the same entry as the
 * previous one is a retransmission, and is small. On a slow link, the original may still be on its way, and full copies
 * would fill the link faster than it drains. If the original was lost, this costs one more round trip.
 *
 * <p>A large entry cannot be divided, so its copies back off exponentially. The messages between them have no entries.
 */
final class Portions {
    private static final int RETRANSMITTED_BYTES = 16 << 10;
    private static final int LARGE_ENTRY_BYTES = 64 << 10;
    /** The maximum number of retransmissions from one copy of a large entry to the next. */
    private static final int MAX_BACKOFF = 8;

    private final ReplicaLog log;
    private final OmniPaxosSettings settings;
    /** The first index of the previous message, or 0. */
    private long previous;

    private int retransmissions;

    Portions(ReplicaLog log, OmniPaxosSettings settings) {
        this.log = log;
        this.settings = settings;
    }

    /** Returns the entries of the next message, from {@code first} to at most {@code limit}. */
    EntryRange next(long first, long limit) {
        retransmissions = first == previous ? retransmissions + 1 : 0;
        previous = first;
        return first > limit || backsOff(first) ? EntryRange.EMPTY : log.range(first, Math.min(limit, fit(first)));
    }

    /** Lets the next message have the full size, because no earlier copy can be of use. */
    void reset() {
        previous = 0;
    }

    private boolean backsOff(long first) {
        boolean isDue = retransmissions % MAX_BACKOFF == 0 || Integer.bitCount(retransmissions) == 1;
        return !isDue && log.bytes(first, first) > LARGE_ENTRY_BYTES;
    }

    private long fit(long first) {
        if (retransmissions == 0) {
            return log.fit(first, settings.maxMessageBytes(), settings.maxMessageEntries());
        }
        boolean isSizeKnown = log.bytes(first, first) > 0;
        int bytes = Math.min(RETRANSMITTED_BYTES, settings.maxMessageBytes());
        return isSizeKnown ? log.fit(first, bytes, settings.maxMessageEntries()) : first;
    }
}
