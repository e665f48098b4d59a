package io.quorate.internal.state;

import io.quorate.api.Store;
import io.quorate.internal.format.Application;
import io.quorate.internal.format.RetainedEvents;
import io.quorate.internal.format.SnapshotInput;
import io.quorate.internal.state.StorePosition.Range;
import io.quorate.spi.Mark;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.util.Optional;

/**
 * Gives a position its form, and reads it again. A small one is one array. A large one is written into pieces, and then
 * each commit adds only its changes, until those are as large as the rest. So over time, a commit costs about twice its
 * changes, and no copy of the position is in the heap. Runs on the applier's lane.
 *
 * <p>Events have their own {@linkplain EventSlots slots}. The feed has a checkpoint at the last commit for as long as the slots are
 * untouched, so a rollback reads none of them.
 */
final class PositionWriter {
    /** The room that a store needs for a piece, apart from its bytes. */
    private static final int BYTES_PER_PIECE = 32;

    private final ReplicatedState state;
    private final Application<?> application;
    private final Store<?> store;
    private final Optional<PositionPieces> pieces;
    private final int pieceBytes;
    private final RetainedEvents feed;
    private final EventSlots slots;
    private volatile Form form = Form.array(0);

    /**
     * The form of a position.
     *
     * @param range the pieces; empty for one array
     * @param bytes the size of sessions, timers and parts when they were last written whole
     * @param changedBytes the size of the later changes
     */
    private record Form(Optional<Range> range, long bytes, long changedBytes) {
        static Form array(long bytes) {
            return new Form(Optional.empty(), bytes, 0);
        }

        long end() {
            return range.map(Range::end).orElse(0L);
        }
    }

    /** A position whose pieces are in the open transaction. Dropping it does no harm: the next one replaces them. */
    final class Prepared {
        private final byte[] bytes;
        private final Form next;

        private Prepared(byte[] bytes, Form next) {
            this.bytes = bytes;
            this.next = next;
        }

        void commit() throws IOException {
            Optional<Long> first = next.range.map(Range::first);
            if (!first.equals(form.range.map(Range::first))) {
                pieces.orElseThrow().pieces().removeBefore(first.orElse(Long.MAX_VALUE));
            }
            store.commit(bytes);
            adopt(next);
        }
    }

    PositionWriter(ReplicatedState state, Application<?> application, Store<?> store, int pieceBytes) {
        this.state = state;
        this.application = application;
        this.store = store;
        this.pieces = store.pieces().map(PositionPieces::new);
        this.pieceBytes = pieceBytes;
        this.feed = application.feed().retained();
        this.slots = new EventSlots(feed, pieceBytes);
    }

    private void adopt(Form next) {
        form = next;
        state.changes.restart(next.range.isPresent());
        if (next.range.isPresent()) {
            feed.setCheckpoint();
        } else {
            feed.forgetCheckpoint();
        }
    }

    /** Gives the applier the state of a complete position. */
    void resume(StorePosition position, Mark mark) {
        state.changes.restart(false);
        if (position.range().isEmpty()) {
            adopt(Form.array(0));
            state.resume(mark, new SnapshotInput(position.body(), position::body), () -> {});
            return;
        }
        Range range = position.range().get();
        PositionPieces.Input rest = pieces.orElseThrow().read(range.first(), range.changes());
        PositionPieces.Input changes = pieces.orElseThrow().read(range.changes(), range.end());
        SnapshotInput.Source again = () ->
                new SequenceInputStream(position.body(), pieces.orElseThrow().read(range.first(), range.changes()));
        state.resume(mark, new SnapshotInput(new SequenceInputStream(position.body(), rest), again), () -> {
            while (changes.hasMore()) {
                state.changes.repeat(changes);
            }
            if (!feed.restoreCheckpoint()) {
                slots.load(pieces.orElseThrow(), range.slots());
            }
        });
        adopt(new Form(position.range(), rest.size(), changes.size()));
    }

    /** Commits the mark for incomplete content, without the pieces of any earlier position. */
    void commitIncomplete(long cluster) throws IOException {
        if (pieces.isPresent()) {
            pieces.get().pieces().removeBefore(Long.MAX_VALUE);
        }
        store.commit(StorePosition.incomplete(cluster));
        adopt(Form.array(0));
    }

    /** Prepares the present position in the form that costs least. */
    Prepared prepare(long cluster, Mark mark) throws IOException {
        if (form.range.isEmpty()) {
            return prepareWhole(cluster, mark);
        }
        Range range = form.range.get();
        if (form.changedBytes + BYTES_PER_PIECE * (range.end() - range.changes()) > form.bytes) {
            return prepareWhole(cluster, mark);
        }
        feed.forgetCheckpoint(); // If this commit is dropped, only a load brings the slots up to date.
        PositionPieces.Output out = new PositionPieces.Output(pieces, range.end(), pieceBytes, 0);
        state.changes.write(out);
        out.endPiece();
        Range longer = new Range(range.first(), range.changes(), out.end(), writeEvents());
        return inPieces(cluster, mark, new Form(Optional.of(longer), form.bytes, form.changedBytes + out.size()));
    }

    /** Prepares the present position without changes: as one array if it fits into a piece, and otherwise in pieces. */
    Prepared prepareWhole(long cluster, Mark mark) throws IOException {
        if (form.range.isEmpty()) {
            slots.forget(); // The last commit has no slots, and a rollback may have removed those of a later attempt.
        }
        feed.forgetCheckpoint();
        SnapshotPreface preface = state.preface(mark);
        long maxKept = needsSlots() ? 0 : pieceBytes;
        PositionPieces.Output out = new PositionPieces.Output(pieces, form.end(), pieceBytes, maxKept);
        preface.sessions().write(out);
        preface.timers().write(out);
        application.saveParts(out);
        (needsSlots() ? RetainedEvents.END_OF_PARTS : feed.freezeBeforeStore()).save(out);
        out.endPiece();
        if (out.isInPieces()) {
            Range range = new Range(form.end(), out.end(), out.end(), writeEvents());
            return inPieces(cluster, mark, new Form(Optional.of(range), out.size(), 0));
        }
        return new Prepared(StorePosition.whole(cluster, head(mark), out.kept()), Form.array(out.size()));
    }

    private boolean needsSlots() {
        return pieces.isPresent() && feed.isUsed();
    }

    private long writeEvents() throws IOException {
        return needsSlots() ? slots.write(pieces.orElseThrow()) : 0;
    }

    private Prepared inPieces(long cluster, Mark mark, Form next) throws IOException {
        return new Prepared(StorePosition.inPieces(cluster, head(mark), next.range.orElseThrow()), next);
    }

    private byte[] head(Mark mark) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        state.head(mark).write(bytes);
        return bytes.toByteArray();
    }

    /** Returns the bytes that {@link #resume} reads after a rollback, unless the last commit was postponed. Any thread may call this. */
    long bytes() {
        Form now = form;
        return now.bytes + now.changedBytes;
    }

    long emittedBytes() {
        return feed.filledBytes();
    }

    boolean isInPieces() {
        return form.range.isPresent();
    }

    /** True if the changes of the position may contain commands of parts. */
    boolean mayKeepCommands() {
        return isInPieces() && application.hasParts();
    }

    /** True if the last commit has added changes to a position in pieces. */
    boolean hasChanges() {
        return form.changedBytes > 0;
    }

    /** Returns the bytes that each commit writes whatever has changed, because the store has no pieces; otherwise 0. */
    long fixedBytes() {
        return pieces.isPresent() ? 0 : form.bytes;
    }
}
