package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.session.SessionEntry;
import io.quorate.internal.state.StoredNode.Cancel;
import io.quorate.internal.state.StoredNode.Note;
import io.quorate.internal.state.StoredNode.Schedule;
import io.quorate.spi.Mark;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The forms of a position, and what a commit costs in each. */
@Tag("slow")
class CommitterTest {
    private static final int PIECE = 64 << 10;
    private static final int MANY = 100_000;

    private final PositionStore store = new PositionStore();

    private StoredNode start() throws IOException {
        return new StoredNode(store, 1, PIECE);
    }

    private StoredNode withManyTimers() throws IOException {
        StoredNode node = start().apply(new Schedule(MANY));
        assertThat(node.committer.commit()).isTrue();
        return node;
    }

    private int format() {
        return ByteBuffer.wrap(store.position.orElseThrow()).getInt();
    }

    private long bytesOfCommit(StoredNode node) {
        long before = store.writtenBytes;
        assertThat(node.committer.commit()).isTrue();
        return store.writtenBytes - before;
    }

    @Test
    void aSmallPositionIsOneArrayOfTheFirstFormat() throws IOException {
        start().apply(new Schedule(100)).apply(new Note(1)).committer.commit();
        assertThat(format()).isEqualTo(1);
        assertThat(store.committed).isEmpty();
    }

    @Test
    void aLargePositionIsNeverOneArray() throws IOException {
        StoredNode node = withManyTimers();
        assertThat(store.writtenBytes).isGreaterThan(10L * PIECE);
        assertThat(store.largestArray).isLessThanOrEqualTo(PIECE + Integer.BYTES);
        assertThat(start().state()).isEqualTo(node.state());
    }

    @Test
    void aCommitWritesOnlyTheChangesOfTimersSessionsAndParts() throws IOException {
        StoredNode node = start().apply(new Schedule(MANY));
        for (int i = 0; i < 5_000; i++) {
            node.apply(new Note(0));
            node.applier.apply(node.ofSession(SessionEntry.opening(SessionBounds.DEFAULT)));
        }
        node.committer.commit();
        for (Command<?, ?> small : new Command<?, ?>[] {new Schedule(1), new Cancel(500), new Note(1)}) {
            assertThat(bytesOfCommit(node.apply(small))).isLessThan(300);
        }
        byte[] command = node.application.commands().encode(new Schedule(0));
        node.applier.apply(node.ofSession(SessionEntry.command(3, 1, 0, command)));
        assertThat(bytesOfCommit(node)).isLessThan(300);
        assertThat(bytesOfCommit(start().apply(new Cancel(501))))
                .as("after a restart")
                .isLessThan(300);
    }

    @Test
    void theChangesNeverTakeMuchMoreRoomThanTheRest() throws IOException {
        StoredNode node = new StoredNode(store, 1, 1_000).apply(new Schedule(1_000));
        long rest = bytesOfCommit(node);
        for (int i = 1; i <= 1_000; i++) {
            node.apply(new Schedule(1)).apply(new Cancel(i)).committer.commit();
            long stored = store.committed.values().stream()
                    .mapToLong(piece -> piece.length)
                    .sum();
            assertThat(stored).isLessThan(5 * rest / 2);
        }
    }

    @Test
    void aClosingReplicaLeavesNoChangesInThePosition() throws IOException {
        StoredNode node = withManyTimers().apply(new Cancel(1));
        node.committer.commit();
        node.committer.commitWithoutChanges();
        StorePosition.Range range =
                StorePosition.of(store).orElseThrow().range().orElseThrow();
        assertThat(range.changes()).isEqualTo(range.end());
        assertThat(start().state()).isEqualTo(node.state());
    }

    @Test
    void aSnapshotLeavesNoCommandOfAPartInThePosition() throws IOException {
        StoredNode node = withManyTimers().apply(new Note(0));
        node.committer.commit();
        assertThat(node.committer.commitWhole()).isTrue();
        StorePosition.Range range =
                StorePosition.of(store).orElseThrow().range().orElseThrow();
        assertThat(range.changes()).isEqualTo(range.end());
    }

    @Test
    void aStoreWithoutPiecesGetsOneArrayAndRarerCommits() throws IOException {
        store.offersPieces = false;
        StoredNode node = withManyTimers();
        assertThat(format()).isEqualTo(1);
        assertThat(node.committer.fixedBytes()).isGreaterThan(10L * PIECE);
        assertThat(start().state()).isEqualTo(node.state());
    }

    @Test
    void aShortHeapPostponesACommitAndLosesNoChange() throws IOException {
        StoredNode node = withManyTimers();
        byte[] before = node.state();
        store.putsUntilShortHeap = 1;
        assertThat(node.apply(new Cancel(7))
                        .apply(new Schedule(MANY / 2))
                        .committer
                        .commit())
                .isFalse();
        assertThat(node.applier.state().failure()).isEmpty();
        assertThat(node.committer.committed()).isEqualTo(1);
        assertThat(node.committer.commit()).isTrue();
        assertThat(start().state()).isEqualTo(node.state()).isNotEqualTo(before);
    }

    @Test
    void aSnapshotReplacesAllPieces() throws IOException {
        byte[] snapshot = new StoredNode(new PositionStore(), 1, PIECE)
                .apply(new Note(1))
                .apply(new Note(0))
                .state();
        StoredNode node = withManyTimers();
        node.committer.load(new Mark(2, StoredNode.ROUND), new ByteArrayInputStream(snapshot));
        assertThat(store.committed).isEmpty();
        node.committer.commit();
        assertThat(start().state()).isEqualTo(snapshot);
    }

    @Test
    void aFailureForLackOfHeapDoesNotBlameTheDisk() {
        assertThat(ApplyFailure.ofStore(1, new OutOfMemoryError("Java heap space")))
                .hasMessageContaining("-Xmx")
                .hasMessageNotContaining("disk");
    }
}
