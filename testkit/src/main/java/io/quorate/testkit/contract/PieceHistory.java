package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Store;
import io.quorate.api.Store.Pieces;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** The pieces that belong to each commit of {@link StoreHistory}. Does nothing with a store that offers none. */
final class PieceHistory {
    static final int LARGEST = 256 << 10;

    /** The numbers of the pieces are also keys of the content, so a store that confuses them fails. */
    private static final int NUMBERS = 12;

    private static final int MANY = 256;

    private PieceHistory() {}

    /** A commit has the pieces with its own number and the next one. So it adds one, replaces one and removes one. */
    private static Optional<byte[]> piece(int commit, int number) {
        return commit > 0 && (number == commit || number == commit + 1)
                ? Optional.of(StoreHistory.bytes(-commit * NUMBERS - number, 100 + number))
                : Optional.empty();
    }

    static void change(Store<?> store, int commit) throws IOException {
        if (store.pieces().isPresent()) {
            Pieces pieces = store.pieces().get();
            pieces.removeBefore(commit);
            if (pieces.get(commit + 2L).isPresent() || pieces.get(commit + 3L).isPresent()) {
                pieces.removeBefore(Long.MAX_VALUE); // The history goes back.
            }
            pieces.put(commit, piece(commit, commit).orElseThrow());
            pieces.put(commit + 1L, piece(commit, commit + 1).orElseThrow());
        }
    }

    static void assertPieces(Store<?> store, int commit, String when) throws IOException {
        for (int number = 0; store.pieces().isPresent() && number < NUMBERS; number++) {
            assertPiece(store.pieces().get(), number, piece(commit, number), when);
        }
    }

    static void assertPiece(Pieces pieces, long number, Optional<byte[]> expected, String when) throws IOException {
        Optional<byte[]> found = pieces.get(number);
        assertThat(Arrays.equals(found.orElse(null), expected.orElse(null)))
                .withFailMessage(
                        "%s, piece %s must have %s, but has %s",
                        when, number, StoreHistory.describe(expected), StoreHistory.describe(found))
                .isTrue();
    }

    /** Puts 64 MiB of pieces, and measures the heap before and after their commit. Needs a process of its own. */
    static void assertStayOutOfHeap(Store<?> store) throws IOException {
        store.commit(StoreHistory.position(1));
        long before = usedHeap();
        for (int number = 0; number < MANY; number++) {
            store.pieces().orElseThrow().put(number, StoreHistory.bytes(number, LARGEST));
        }
        long open = usedHeap();
        store.commit(StoreHistory.position(2));
        assertThat(Math.max(open, usedHeap()) - before)
                .as("the bytes of the heap that 64 MiB of pieces take")
                .isLessThan((long) MANY * LARGEST / 2);
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
