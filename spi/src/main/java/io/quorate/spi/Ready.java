package io.quorate.spi;

import io.quorate.spi.support.ShortLists;
import java.util.List;

/**
 * The work that a protocol requests from the runtime since the last call.
 *
 * @param batch number of the newest write batch, including this one; the runtime reports it through
 *     {@link Protocol#persisted}
 * @param writes the data to write; may be empty
 * @param send messages that may leave at once. They promise nothing about the sender's disk, for instance a leader's
 *     appends and heartbeats
 * @param sendWhenDurable messages that may leave when this batch and all earlier ones are on disk, even if
 *     {@code writes} is empty. They announce a new round of this node (RequestVote, Prepare) or acknowledge (votes,
 *     Promise, Accepted)
 * @param reads answers to {@link Protocol#readIndex}
 * @param behind peers that need entries which the log no longer has
 */
public record Ready(
        long batch,
        WriteBatch writes,
        List<Outgoing> send,
        List<Outgoing> sendWhenDurable,
        List<ReadPermit> reads,
        List<Behind> behind) {
    /** Copies the lists. */
    public Ready {
        send = ShortLists.copy(send);
        sendWhenDurable = ShortLists.copy(sendWhenDurable);
        reads = ShortLists.copy(reads);
        behind = ShortLists.copy(behind);
    }
}
