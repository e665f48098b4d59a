package io.quorate.internal.snapshot;

import io.quorate.internal.data.SnapshotLayout;
import io.quorate.internal.format.NotesPlace;
import io.quorate.internal.format.SnapshotInput.Source;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Knows which bytes of the published snapshots are notes. It learns this from a donor, or from the stored bytes of a
 * snapshot that this replica has written or found at its start. Any thread may call it.
 */
public final class SnapshotLayouts {
    private static final GuardedLogger LOG = new GuardedLogger(SnapshotLayouts.class);

    private final SnapshotStore store;
    private final Map<Snapshot, SnapshotLayout> withNotes = new ConcurrentHashMap<>();
    private final Set<Snapshot> waiting = ConcurrentHashMap.newKeySet();
    private final Set<Snapshot> unreadable = ConcurrentHashMap.newKeySet();
    private volatile Finder finder = source -> Optional.empty();
    private volatile boolean expectsNotes;

    /** Finds the notes in the snapshots of one application. */
    public interface Finder {
        Optional<NotesPlace> find(Source source) throws IOException;
    }

    SnapshotLayouts(SnapshotStore store) {
        this.store = store;
    }

    /** Names the application, before the first snapshot is examined. */
    public void findWith(Finder ofApplication, boolean mayHaveNotes) {
        finder = ofApplication;
        expectsNotes = mayHaveNotes;
    }

    /** True if the types of the state allow notes. */
    public boolean expectsNotes() {
        return expectsNotes;
    }

    /** Notes a layout, so that its snapshot need not be read again. */
    public void add(SnapshotLayout layout) {
        if (layout.hasNotes()) {
            withNotes.put(layout.whole(), layout);
        }
    }

    /** Examines a published snapshot, and reads all of it if it has notes whose place is not known yet. Runs on the lane for snapshots. */
    public void examine(Snapshot snapshot) {
        try {
            Optional<NotesPlace> place = finder.find(new StoredStream(store, snapshot).source());
            if (place.isPresent() && !withNotes.containsKey(snapshot)) {
                add(measure(snapshot, place.get()));
            }
            unreadable.remove(snapshot);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            unreadable.add(snapshot);
            LOG.warn(
                    "cannot read the snapshot at index {}, so it is not compared with those of other members",
                    snapshot.mark().index(),
                    e);
        } finally {
            waiting.remove(snapshot);
        }
    }

    void examineOn(Executor lane, Snapshot snapshot) {
        waiting.add(snapshot);
        lane.execute(() -> examine(snapshot));
    }

    private SnapshotLayout measure(Snapshot snapshot, NotesPlace notes) throws IOException {
        StoredStream in = new StoredStream(store, snapshot);
        Checksum checksum = new CRC32C();
        update(in, notes.from(), checksum);
        in.skipNBytes(notes.to() - notes.from());
        update(in, snapshot.length() - notes.to(), checksum);
        in.verify();
        long length = snapshot.length() - (notes.to() - notes.from());
        return new SnapshotLayout(
                snapshot, new Snapshot(snapshot.mark(), length, (int) checksum.getValue()), notes.from());
    }

    private static void update(InputStream in, long length, Checksum checksum) throws IOException {
        byte[] piece = new byte[StoredStream.PIECE];
        for (long left = length; left > 0; left -= piece.length) {
            checksum.update(piece, 0, in.readNBytes(piece, 0, (int) Math.min(left, piece.length)));
        }
    }

    /** Returns the layout of a published snapshot; empty while it is being examined. */
    public Optional<SnapshotLayout> of(Snapshot snapshot) {
        return waiting.contains(snapshot)
                ? Optional.empty()
                : Optional.of(withNotes.getOrDefault(snapshot, SnapshotLayout.withoutNotes(snapshot)));
    }

    /** True until the layout of the snapshot that was found at the start is known. */
    public boolean isExamining(Mark mark) {
        return waiting.stream().anyMatch(snapshot -> snapshot.mark().equals(mark));
    }

    /** Returns the name that replicas compare; empty if it is not known. */
    Optional<Snapshot> compared(Snapshot snapshot) {
        return of(snapshot).filter(any -> !unreadable.contains(snapshot)).map(SnapshotLayout::compared);
    }

    void forget(Mark mark) {
        withNotes.keySet().removeIf(snapshot -> snapshot.mark().equals(mark));
        unreadable.removeIf(snapshot -> snapshot.mark().equals(mark));
    }
}
