package io.quorate.internal.state;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import java.io.InputStream;
import java.util.Optional;
import java.util.TreeMap;

/** A store without content or a disk. It keeps a position with its pieces, and counts their bytes. */
public final class PositionStore implements Store<Object>, Store.Pieces {
    /** The pieces of the last commit. */
    public TreeMap<Long, byte[]> committed = new TreeMap<>();

    public Optional<byte[]> position = Optional.empty();
    public boolean offersPieces = true;

    long writtenBytes;
    int slotsRead;
    int largestArray;
    /** The number of pieces that fit before one fails for lack of heap. */
    int putsUntilShortHeap = -1;

    private TreeMap<Long, byte[]> open = new TreeMap<>();

    /** Drops the open transaction. */
    public PositionStore reopened() {
        open = new TreeMap<>(committed);
        return this;
    }

    @Override
    public Object state() {
        return this;
    }

    @Override
    public Optional<byte[]> position() {
        return position;
    }

    @Override
    public void commit(byte[] next) {
        count(next);
        position = Optional.of(next);
        committed = new TreeMap<>(open);
    }

    @Override
    public boolean rollback() {
        reopened();
        return true;
    }

    private void count(byte[] bytes) {
        writtenBytes += bytes.length;
        largestArray = Math.max(largestArray, bytes.length);
    }

    @Override
    public Optional<Pieces> pieces() {
        return offersPieces ? Optional.of(this) : Optional.empty();
    }

    @Override
    public Optional<byte[]> get(long number) {
        slotsRead += number >= EventSlots.FIRST ? 1 : 0;
        return Optional.ofNullable(open.get(number));
    }

    @Override
    public void put(long number, byte[] piece) {
        if (putsUntilShortHeap-- == 0) {
            throw new OutOfMemoryError("thrown by the test");
        }
        count(piece);
        open.put(number, piece);
    }

    @Override
    public void removeBefore(long number) {
        open.headMap(number).clear();
    }

    @Override
    public Frozen freeze() {
        return out -> {};
    }

    @Override
    public void clear() {
        // There is no content.
    }

    @Override
    public void load(InputStream in) {
        // There is no content.
    }

    @Override
    public void close() {
        // It holds no resource.
    }
}
