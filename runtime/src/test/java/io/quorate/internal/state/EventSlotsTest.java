package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.internal.state.StoredNode.Diary;
import io.quorate.internal.state.StoredNode.Schedule;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Mark;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The events in a position. A part emits them, so a start also repeats their commands. */
class EventSlotsTest {
    private static final int PIECE = 64 << 10;
    private static final int RETAINED = 1 << 20;
    private static final StateMachine<Diary> PART = StateMachine.of(Diary::new)
            .command(1, Emit.class)
            .value(2, Rare.class)
            .value(3, Frequent.class)
            .event(Rare.class, RETAINED)
            .event(Frequent.class, RETAINED);

    private final PositionStore store = new PositionStore();

    record Rare() {}

    record Frequent(byte[] bytes) {}

    /** Emits the rare event instead of an empty one. */
    record Emit(int bytes) implements Command<Diary, Void> {
        @Override
        public Void apply(Diary diary, Context context) {
            context.emit(bytes == 0 ? new Rare() : new Frequent(new byte[bytes]));
            return null;
        }
    }

    private StoredNode start() throws IOException {
        return new StoredNode(store, 1, PIECE, PART);
    }

    private StoredNode withFullRetention() throws IOException {
        StoredNode node = start().apply(new Emit(0));
        for (int i = 0; i < 250; i++) {
            node.apply(new Emit(5_000));
        }
        assertThat(node.committer.commit()).isTrue();
        return node;
    }

    private static Command<?, ?> anyCommand(Random random) {
        return random.nextInt(5) == 0
                ? new Schedule(random.nextInt(100))
                : new Emit(random.nextInt(1 << random.nextInt(20)));
    }

    private static void undo(StoredNode node) {
        node.applier.beginReplay();
        assertThat(node.committer.rollBack()).hasValue(node.committer.committed());
        node.applier.endReplay();
    }

    private long storedBytes() {
        return store.committed.values().stream()
                .mapToLong(piece -> piece.length)
                .sum();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStartFindsTheEventsOfTheLastCommitOnce(boolean offersPieces) throws IOException {
        store.offersPieces = offersPieces;
        Random random = new Random(Long.getLong("quorate.seed", 1));
        StoredNode model = new StoredNode(new PositionStore(), 1, PIECE, PART);
        StoredNode node = start();
        for (int commit = 0; commit < 60; commit++) {
            for (int i = random.nextInt(8); i >= 0; i--) {
                Command<?, ?> command = anyCommand(random);
                model.apply(command);
                node.apply(command);
            }
            store.putsUntilShortHeap = random.nextInt(4) == 0 ? random.nextInt(4) : -1;
            boolean isCommitted = node.committer.commit();
            store.putsUntilShortHeap = -1;
            if (isCommitted && random.nextBoolean()) {
                node = start();
                assertThat(ByteBuffer.wrap(node.state()))
                        .as("commit %d", commit)
                        .isEqualTo(ByteBuffer.wrap(model.state()));
            }
        }
        assertThat(model.application.feed().retained().bytes()).isGreaterThan(RETAINED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 10, 500})
    void anUndoReadsNoSlotHoweverManyPagesWereEvicted(int undoneEvents) throws IOException {
        StoredNode node = withFullRetention();
        ByteBuffer loaded = ByteBuffer.wrap(start().state());
        assertThat(store.slotsRead).as("by a start").isGreaterThan(60);
        for (int undo = 0; undo < 2; undo++) {
            for (int i = 0; i < undoneEvents; i++) {
                node.apply(new Emit(5_000));
            }
            store.slotsRead = 0;
            undo(node);
            assertThat(store.slotsRead).isZero();
            assertThat(ByteBuffer.wrap(node.state())).isEqualTo(loaded);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eventsCountForTheSizeOfARollbackOnlyWithoutPieces(boolean offersPieces) throws IOException {
        store.offersPieces = offersPieces;
        assertThat(withFullRetention().committer.positionBytes() > RETAINED).isEqualTo(!offersPieces);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUndoAndTheNextCommitEqualAStartEvenAfterAPostponedCommit(boolean offersPieces) throws IOException {
        store.offersPieces = offersPieces;
        Random random = new Random(Long.getLong("quorate.seed", 1));
        StoredNode node = start().apply(new Schedule(8_000));
        assertThat(node.committer.commit()).isTrue();
        for (int round = 0; round < 60; round++) {
            for (int i = random.nextInt(8); i >= 0; i--) {
                node.apply(anyCommand(random));
            }
            int choice = random.nextInt(4);
            store.putsUntilShortHeap = choice == 0 ? random.nextInt(4) : -1;
            boolean isCommitted = choice < 3 && node.committer.commit();
            store.putsUntilShortHeap = -1;
            if (!isCommitted) {
                undo(node);
            }
            assertThat(ByteBuffer.wrap(node.state())).as("round %d", round).isEqualTo(ByteBuffer.wrap(start().state()));
        }
        assertThat(node.application.feed().retained().bytes()).isGreaterThan(RETAINED);
    }

    /** The heap can run out after the slots are filled, and the rollback then returns them to the last commit. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUndoForgetsTheSlotsOfADroppedCommit(boolean isWhole) throws IOException {
        StoredNode node = start().apply(new Schedule(100)).apply(new Emit(5_000));
        PositionWriter writer = new PositionWriter(node.applier.state(), node.application, store, PIECE);
        Mark first = new Mark(2, StoredNode.ROUND);
        Mark second = new Mark(3, StoredNode.ROUND);
        writer.prepare(1, first).commit();
        node.apply(new Emit(20_000));
        if (isWhole) {
            writer.prepareWhole(1, second);
        } else {
            writer.prepare(1, second);
        }

        store.rollback();
        writer.resume(StorePosition.of(store).orElseThrow(), first);
        node.apply(new Emit(10));
        writer.prepare(1, second).commit();
        assertThat(start().state()).isEqualTo(node.state());
    }

    @Test
    void untilTheFirstEventADeclarationChangesNoByte() throws IOException {
        PositionStore without = new PositionStore();
        StoredNode other = new StoredNode(without, 1, PIECE).apply(new Schedule(3));
        StoredNode node = start().apply(new Schedule(3));
        other.committer.commit();
        node.committer.commit();
        assertThat(node.state()).isEqualTo(other.state());
        assertThat(store.position.orElseThrow()).isEqualTo(without.position.orElseThrow());
        assertThat(store.committed).isEmpty();
    }

    @Test
    void noCommitWritesOldPagesAgainAndDroppedOnesTakeNoRoom() throws IOException {
        StoredNode node = withFullRetention();
        for (int i = 0; i < 500; i++) {
            node = i == 100 ? start() : node;
            long before = store.writtenBytes;
            node.apply(new Emit(5_000)).committer.commitWithoutChanges();
            assertThat(store.writtenBytes - before).isBetween(5_000L, 20_000L);
        }
        assertThat(storedBytes()).isBetween((long) RETAINED, RETAINED * 21L / 20);
        assertThat(store.committed).hasSizeLessThan(80);
        assertThat(node.committer.emittedBytes()).as("since the start").isBetween(1_900_000L, 2_100_000L);
    }

    @Test
    void aSnapshotReplacesTheEventsOfThePosition() throws IOException {
        StoredNode other = new StoredNode(new PositionStore(), 1, PIECE, PART);
        for (int i = 0; i < 300; i++) {
            other.apply(new Emit(i));
        }
        StoredNode node = withFullRetention();
        node.committer.load(new Mark(300, StoredNode.ROUND), new ByteArrayInputStream(other.state()));
        node.committer.commit();
        assertThat(start().state()).isEqualTo(other.state());
        assertThat(storedBytes()).isLessThan(RETAINED / 10);
    }

    /** The heap can also run out after the slots are filled. A rollback then removes them, and the commands run again. */
    @Test
    void theFirstCommitWritesAllEventsAfterAnAttemptWasRolledBack() throws IOException {
        StoredNode node = start().apply(new Emit(0)).apply(new Emit(5_000));
        PositionWriter writer = new PositionWriter(node.applier.state(), node.application, store, PIECE);
        Mark mark = new Mark(2, StoredNode.ROUND);
        writer.prepare(1, mark);

        store.reopened();
        node.applier.state().empty();
        node.apply(new Emit(0)).apply(new Emit(5_000));
        writer.prepare(1, mark).commit();
        assertThat(start().state()).isEqualTo(node.state());
    }

    @Test
    void aDamagedSlotIsFoundBeforeTheStart() throws IOException {
        withFullRetention();
        store.committed.lastEntry().getValue()[40] ^= 1;
        assertThatThrownBy(() -> StorePosition.checked(store.reopened()))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("checksum");
    }
}
