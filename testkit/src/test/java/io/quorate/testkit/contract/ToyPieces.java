package io.quorate.testkit.contract;

import io.quorate.api.Store;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The pieces of {@link ToyStore}: a file that only grows, and an index that each commit contains. */
final class ToyPieces implements Store.Pieces {
    private final Path file;
    private final Optional<StoreFlaw> flaw;
    private final TreeMap<Long, Place> index = new TreeMap<>();
    private final List<byte[]> cache = new ArrayList<>();

    private Map<Long, Place> committed = Map.of();

    private record Place(long offset, int length, int hash) {}

    ToyPieces(Path file, Optional<StoreFlaw> flaw) {
        this.file = file;
        this.flaw = flaw;
    }

    @Override
    public Optional<byte[]> get(long number) throws IOException {
        Place place = index.get(number);
        if (place == null) {
            return Optional.empty();
        }
        byte[] piece = new byte[place.length];
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(place.offset);
            in.readFully(piece);
        } catch (EOFException e) {
            throw new EOFException(file + " is too short");
        }
        if (Arrays.hashCode(piece) != place.hash) {
            throw new IOException("a piece is damaged");
        }
        return Optional.of(piece);
    }

    @Override
    public void put(long number, byte[] piece) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            long end = out.length();
            out.seek(end);
            out.write(piece);
            index.put(number, new Place(end, piece.length, Arrays.hashCode(piece)));
        }
        if (flaw.equals(Optional.of(StoreFlaw.CACHES_ALL_PIECES))) {
            cache.add(piece);
        }
    }

    @Override
    public void removeBefore(long number) {
        index.headMap(number, flaw.equals(Optional.of(StoreFlaw.REMOVES_ONE_PIECE_TOO_MANY)))
                .clear();
    }

    void noteCommit() {
        committed = Map.copyOf(index);
    }

    void rollBack() {
        index.clear();
        index.putAll(committed);
    }

    void writeIndex(DataOutputStream out) throws IOException {
        out.writeInt(index.size());
        for (Map.Entry<Long, Place> entry : index.entrySet()) {
            out.writeLong(entry.getKey());
            out.writeLong(entry.getValue().offset);
            out.writeInt(entry.getValue().length);
            out.writeInt(entry.getValue().hash);
        }
    }

    void readIndex(DataInputStream in) throws IOException {
        for (int left = in.readInt(); left > 0; left--) {
            index.put(in.readLong(), new Place(in.readLong(), in.readInt(), in.readInt()));
        }
    }
}
