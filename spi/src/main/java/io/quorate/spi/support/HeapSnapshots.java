package io.quorate.spi.support;

import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * Keeps snapshots on the heap, for storages without a disk. One thread at a time calls the methods, and none of them blocks.
 * The protected methods let a subclass simulate a disk.
 */
public class HeapSnapshots implements SnapshotStore {
    /** The content stays in the parts in which it was written, by offset, so that a large state needs no large array. */
    private record Stored(Published published, NavigableMap<Long, byte[]> parts) {}

    private final NavigableMap<Long, Stored> stored = new TreeMap<>();
    private Optional<Open> open = Optional.empty();

    /** Creates an empty store. */
    public HeapSnapshots() {}

    /**
     * Called after the published snapshots may have changed. Does nothing by default.
     *
     * @param byFetch true if a snapshot of another replica was published
     */
    protected void changed(boolean byFetch) {}

    /**
     * Adds the published snapshots of another store.
     *
     * @param other the store, which stays unchanged
     */
    protected final void addAll(HeapSnapshots other) {
        stored.putAll(other.stored);
        changed(false);
    }

    /**
     * Ends the use of the draft, if there is one, and leaves its beginning for the next {@link #fetch}.
     *
     * @param kept gets the length of the draft, and returns the number of bytes that stay
     */
    protected final void cutDraft(LongUnaryOperator kept) {
        open = open.map(draft -> draft.beginning(kept.applyAsLong(draft.length)));
    }

    @Override
    public List<Published> list() {
        return stored.descendingMap().values().stream().map(Stored::published).collect(Collectors.toList());
    }

    @Override
    public Draft begin(Mark mark) {
        open = Optional.of(new Open(mark, Optional.empty()));
        return open.get();
    }

    @Override
    public Draft fetch(Snapshot wanted) {
        open = open.filter(draft -> draft.wanted.equals(Optional.of(wanted)))
                .map(draft -> draft.beginning(draft.length))
                .or(() -> Optional.of(new Open(wanted.mark(), Optional.of(wanted))));
        return open.orElseThrow();
    }

    private Optional<Stored> find(Mark mark) {
        return Optional.ofNullable(stored.get(mark.index()))
                .filter(found -> found.published.snapshot().mark().equals(mark));
    }

    @Override
    public int read(Mark mark, long at, ByteBuffer into) throws IOException {
        Stored found = find(mark).orElseThrow(() -> new IOException("there is no snapshot of " + mark));
        long next = at;
        while (into.hasRemaining() && next < found.published.snapshot().length()) {
            Map.Entry<Long, byte[]> part = found.parts.floorEntry(next);
            int skip = (int) (next - part.getKey());
            int count = Math.min(into.remaining(), part.getValue().length - skip);
            into.put(part.getValue(), skip, count);
            next += count;
        }
        return next == at ? -1 : (int) (next - at);
    }

    @Override
    public void delete(Mark mark) {
        find(mark).ifPresent(found -> stored.remove(mark.index()));
        changed(false);
    }

    private final class Open implements Draft {
        private final Mark mark;
        private final Optional<Snapshot> wanted;
        private final NavigableMap<Long, byte[]> parts = new TreeMap<>();
        private long length;

        Open(Mark mark, Optional<Snapshot> wanted) {
            this.mark = mark;
            this.wanted = wanted;
        }

        Open beginning(long bytes) {
            Open next = new Open(mark, wanted);
            parts.headMap(bytes)
                    .forEach((at, part) -> next.parts.put(
                            at, at + part.length <= bytes ? part : Arrays.copyOf(part, (int) (bytes - at))));
            next.length = bytes;
            return next;
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public void write(ByteBuffer bytes) {
            checkOpen();
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(copy);
            parts.put(length, copy);
            length += copy.length;
        }

        @Override
        public Optional<Snapshot> publish() {
            checkOpen();
            open = Optional.empty();
            CRC32C checksum = new CRC32C();
            parts.values().forEach(checksum::update);
            Snapshot made = new Snapshot(mark, length, (int) checksum.getValue());
            if (wanted.isPresent() && !wanted.get().equals(made)) {
                return Optional.empty();
            }
            stored.put(mark.index(), new Stored(new Published(made, wanted.isPresent()), parts));
            changed(wanted.isPresent());
            return Optional.of(made);
        }

        @Override
        public void discard() {
            open = open.filter(draft -> draft != this);
        }

        private void checkOpen() {
            Invariant.check(
                    open.filter(draft -> draft == this).isPresent(), () -> "the draft of " + mark + " is used up");
        }
    }
}
