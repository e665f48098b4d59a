package io.quorate.internal.catchup;

import io.quorate.api.NodeId;
import io.quorate.internal.wire.RuntimeMessage.Ranges;
import io.quorate.internal.wire.RuntimeMessage.Want;
import io.quorate.spi.EntryRange;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import java.util.Collection;
import java.util.function.BiConsumer;

/** Fetches the missing log. Adapts the requests to the size of the entries, and finds donors for undecided entries. */
final class EntryFetcher extends PartFetcher<EntryRange> {
    /** The number of open requests per donor, so that a donor always has the next one. */
    static final int AT_ONCE = 2;

    /** The number of entries per request while their sizes are unknown. */
    static final int FIRST_PIECE = 64;

    private static final int LARGEST_PIECE = 1 << 14;

    private final TransferSettings settings;
    /** The number of entries per request: about as many as fit into one answer. */
    private int piece = FIRST_PIECE;

    EntryFetcher(Donors donors, TransferSettings settings) {
        super(AT_ONCE);
        allow(donors);
        this.settings = settings;
    }

    void sources(Collection<NodeId> all) {
        nodes().retainAll(all);
        all.forEach(this::add);
    }

    void came(NodeId from, Ranges ranges) {
        follow(ranges.leader());
        heard(from, ranges.decided());
        EntryRange entries = ranges.entries();
        long asked = entries.isEmpty() ? 0 : expected(entries.first() - 1);
        if (asked > 0) {
            EntryRange wanted = entries.upTo(entries.first() + asked - 1);
            learnSize(asked, wanted);
            came(from, entries.first() - 1, wanted.count(), wanted);
        }
    }

    /**
     * Adapts the number of entries per request to their size. A shortened answer leaves a gap, and later parts must
     * wait for it.
     */
    private void learnSize(long asked, EntryRange came) {
        int count = came.count();
        boolean large = 2 * came.bytes() > settings.chunkBytes();
        if (count < asked && large) {
            piece = count;
        } else if (count >= piece && !large) {
            piece = Math.min(2 * piece, LARGEST_PIECE);
        }
    }

    /**
     * Asks donors for entries that they are known to have. If no donor is known to have the next entry, asks one node
     * after another for this entry; the answer also names the leader. The next entry is always requested, even if the window is full.
     */
    void ask(long first, long end, long unsynced, BiConsumer<NodeId, Want> send) {
        if (first > end || unsynced > settings.windowBytes()) {
            return;
        }
        long last = first - 1;
        long waiting = received().mapToLong(EntryRange::bytes).sum();
        boolean hasRoom = unsynced + waiting <= settings.windowBytes();
        PartFetcher.Request request = (donor, from, to) -> send.accept(donor, new Want(from + 1, to));
        ask(last, hasRoom ? end : Math.min(end, last + piece), piece, request);
        if (!isWaiting()) {
            inTurn(last).ifPresent(donor -> ask(donor, last, first, request));
        }
    }
}
