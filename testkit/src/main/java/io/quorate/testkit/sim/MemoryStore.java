package io.quorate.testkit.sim;

import io.quorate.api.SnapshotFormat;
import io.quorate.api.Store;
import io.quorate.internal.state.StorePosition;
import io.quorate.spi.Mark;
import io.quorate.spi.support.Invariant;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** The database of one process, with a {@link Ledger} as its open transaction. A crash loses all but its last commit. */
final class MemoryStore implements Store<Ledger>, Store.Pieces {
    private final Ledger ledger;
    private final MemoryStorage disk;
    private final LongConsumer committing;
    private final TreeMap<Long, byte[]> pieces = new TreeMap<>();

    /** A commit on the disk. The index is 0 if the content is marked as incomplete. */
    static final class Commit {
        private final byte[] content;
        private final byte[] position;
        private final SortedMap<Long, byte[]> pieces;
        final long index;

        private Commit(byte[] content, byte[] position, SortedMap<Long, byte[]> pieces) throws IOException {
            this.pieces = new TreeMap<>(pieces);
            this.content = content;
            this.position = position.clone();
            this.index = StorePosition.decode(position).mark().map(Mark::index).orElse(0L);
        }
    }

    /** Opens the database on a disk. {@code committing} gets the index of each complete commit, before it is durable. */
    MemoryStore(Ledger ledger, MemoryStorage disk, LongConsumer committing) throws IOException {
        this.ledger = ledger;
        this.disk = disk;
        this.committing = committing;
        rollback();
    }

    @Override
    public boolean rollback() throws IOException {
        ledger.clear();
        pieces.clear();
        if (disk.database.isPresent()) {
            ledger.read(new ByteArrayInputStream(disk.database.get().content));
            pieces.putAll(disk.database.get().pieces);
        }
        return true;
    }

    @Override
    public Ledger state() {
        return ledger;
    }

    @Override
    public Optional<byte[]> position() {
        return disk.database.map(last -> last.position.clone());
    }

    @Override
    public void commit(byte[] position) throws IOException {
        if (disk.commitsUntilFailure-- == 0) {
            throw new IOException("no space left for the database");
        }
        Commit next = new Commit(content(), position, pieces);
        if (next.index > 0) {
            committing.accept(next.index);
        }
        disk.database = Optional.of(next);
    }

    @Override
    public Optional<Pieces> pieces() {
        return Optional.of(this);
    }

    @Override
    public Optional<byte[]> get(long number) {
        return Optional.ofNullable(pieces.get(number));
    }

    @Override
    public void put(long number, byte[] piece) {
        pieces.put(number, piece);
    }

    @Override
    public void removeBefore(long number) {
        pieces.headMap(number).clear();
    }

    private byte[] content() throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        ledger.write(content);
        return content.toByteArray();
    }

    @Override
    public SnapshotFormat.Frozen freeze() {
        Commit last = disk.database.orElseThrow();
        return out -> {
            out.write(last.content);
            ledger.saveBulk(out);
        };
    }

    @Override
    public Optional<Store.View<Ledger>> view() throws IOException {
        Ledger committed = ledger.copyOf(new ByteArrayInputStream(disk.database.orElseThrow().content));
        return Optional.of(new Store.View<>() {
            @Override
            public Ledger state() {
                return committed;
            }

            @Override
            public void close() {
                // The copy holds nothing.
            }
        });
    }

    @Override
    public SnapshotFormat.Frozen inspect() {
        SnapshotFormat.Frozen view = freeze();
        return disk.hasDamagedIndex
                ? out -> {
                    throw new IOException("an index lacks a row");
                }
                : view;
    }

    /** Makes each step of a load durable at once, which is the worst case. */
    private void writeThrough() throws IOException {
        Commit last = disk.database.orElseThrow();
        Invariant.check(last.index == 0, () -> "the content at " + last.index + " is replaced, but counts as complete");
        disk.database = Optional.of(new Commit(content(), last.position, last.pieces));
    }

    @Override
    public void clear() throws IOException {
        ledger.clear();
        writeThrough();
    }

    @Override
    public void load(InputStream in) throws IOException {
        ledger.replace(in);
        writeThrough();
    }

    @Override
    public void close() {
        // The open transaction ends with its process.
    }
}
