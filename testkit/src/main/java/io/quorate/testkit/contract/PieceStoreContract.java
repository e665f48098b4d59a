package io.quorate.testkit.contract;

import static io.quorate.testkit.contract.StoreHistory.LAST;
import static io.quorate.testkit.contract.StoreHistory.LOADING;
import static io.quorate.testkit.contract.StoreHistory.assertPosition;
import static io.quorate.testkit.contract.StoreHistory.inspect;
import static io.quorate.testkit.contract.StoreHistory.position;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.api.Store;
import io.quorate.testkit.contract.StoreProgram.Task;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The part of {@link StoreContract} about {@linkplain Store#pieces pieces}. */
abstract class PieceStoreContract<S> extends FaultStoreContract<S> {
    /**
     * Pieces show their changes at once. A commit makes them durable, and {@code close} drops the later changes.
     * @throws Exception fails the test
     */
    @Test
    public void piecesBelongToTheTransaction() throws Exception {
        assumePieces();
        long high = 1L << 40;
        Optional<byte[]> large = Optional.of(StoreHistory.bytes(1, PieceHistory.LARGEST));
        try (Store<S> store = open(directory())) {
            Store.Pieces pieces = store.pieces().orElseThrow();
            pieces.removeBefore(Long.MAX_VALUE);
            for (int commit = 1; commit <= 2; commit++) {
                PieceHistory.change(store, commit);
                PieceHistory.assertPieces(store, commit, "before the commit");
                assertPosition(store, commit - 1, "after a change of the pieces");
                pieces.put(high, large.get().clone());
                store.commit(position(commit));
            }
            pieces.removeBefore(high);
            PieceHistory.assertPieces(store, 0, "after their removal");
            PieceHistory.assertPiece(pieces, high, large, "after the removal of the lower ones");
            pieces.put(0, new byte[1]);
        }
        try (Store<S> store = open(directory())) {
            PieceHistory.assertPieces(store, 2, "after a close with uncommitted pieces");
            PieceHistory.assertPiece(store.pieces().orElseThrow(), high, large, "after a restart");
            store.pieces().orElseThrow().removeBefore(Long.MAX_VALUE);
            store.commit(position(LAST));
        }
        try (Store<S> store = open(directory())) {
            assertPosition(store, LAST, "after the removal of all pieces");
            PieceHistory.assertPieces(store, 0, "after the removal of all");
            PieceHistory.assertPiece(store.pieces().orElseThrow(), high, Optional.empty(), "after the removal of all");
        }
    }

    /**
     * Neither commands nor views see the pieces. Commands, {@code clear} and {@code load} keep the committed ones.
     * @throws Exception fails the test
     */
    @Test
    public void piecesAreApartFromTheContent() throws Exception {
        assumePieces();
        byte[] image = image();
        try (Store<S> store = open(directory())) {
            store.commit(position(1));
            byte[] empty = inspect(store);
            StoreHistory.commitPosition(store, LOADING);
            history().assertContent(store.state(), 0, "in a store with only pieces");
            assertSameBytes("the view of a store with only pieces", inspect(store), empty);
            history().change(store, LOADING);
            PieceHistory.assertPieces(store, LOADING, "after commands");
            store.commit(position(LOADING));
            store.clear();
            PieceHistory.assertPieces(store, LOADING, "after a clear");
            store.load(new ByteArrayInputStream(image));
            store.commit(position(LOADING));
            PieceHistory.assertPieces(store, LOADING, "after a load");
        }
    }

    /**
     * The heap does not grow with the pieces, neither before nor after their commit.
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void piecesAreNotKeptInTheHeap() throws Exception {
        assumePieces();
        run(Task.MANY_PIECES, 0, Map.of());
    }

    private void assumePieces() throws IOException {
        try (Store<S> store = open(directory())) {
            assumeTrue(store.pieces().isPresent(), "the store offers no pieces");
        }
    }
}
