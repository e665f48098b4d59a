package io.quorate.system.stored;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Counts what a replica gives to a real store. Commands get this object as their state. */
final class CountedStore implements Store<Object>, Store.Pieces {
    long commits;
    /** The size of all positions and pieces. */
    long bytes;
    /** Commands may count themselves here. */
    int inTransaction;

    int largestTransaction;

    private final Store<?> real;
    private final Pieces pieces;

    CountedStore(Store<?> real) {
        this.real = real;
        this.pieces = real.pieces().orElseThrow();
    }

    @Override
    public Object state() {
        return this;
    }

    @Override
    public Optional<byte[]> position() throws IOException {
        return real.position();
    }

    @Override
    public void commit(byte[] position) throws IOException {
        real.commit(position);
        commits++;
        bytes += position.length;
        largestTransaction = Math.max(largestTransaction, inTransaction);
        inTransaction = 0;
    }

    @Override
    public Optional<Pieces> pieces() {
        return Optional.of(this);
    }

    @Override
    public Optional<byte[]> get(long number) throws IOException {
        return pieces.get(number);
    }

    @Override
    public void put(long number, byte[] piece) throws IOException {
        pieces.put(number, piece);
        bytes += piece.length;
    }

    @Override
    public void removeBefore(long number) throws IOException {
        pieces.removeBefore(number);
    }

    @Override
    public Frozen freeze() throws IOException {
        return real.freeze();
    }

    @Override
    public void clear() throws IOException {
        real.clear();
    }

    @Override
    public void load(InputStream in) throws IOException {
        real.load(in);
    }

    @Override
    public void close() throws IOException {
        real.close();
    }
}
