package io.quorate.internal.snapshot;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.internal.format.CopyLostException;
import io.quorate.internal.lanes.Lanes;
import io.quorate.internal.state.Applier;
import io.quorate.internal.state.SnapshotPreface;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.SnapshotStore.Draft;
import io.quorate.spi.logging.GuardedLogger;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Takes one snapshot at a time. Creates the view of the state on the lane of the applier, and writes it on the lane for
 * snapshots. Publishes it only when the log is on disk up to the same index. So a snapshot never contains more entries
 * than the log on disk. Called on the loop.
 */
final class SnapshotWriter {
    private static final GuardedLogger LOG = new GuardedLogger(SnapshotWriter.class);

    private final Applier applier;
    private final SnapshotStore store;
    private final Lanes lanes;
    private final Executor loop;
    private final SnapshotScheduler scheduler;
    private Optional<Mark> underWay = Optional.empty();
    private Optional<Draft> written = Optional.empty();
    /** True while a view of the state is being written on the lane for snapshots. */
    private volatile boolean viewIsOpen;

    /** Writes a state. */
    private interface Content {
        void save(OutputStream out) throws IOException;
    }

    SnapshotWriter(Applier applier, SnapshotStore store, Lanes lanes, Executor loop, SnapshotScheduler scheduler) {
        this.applier = applier;
        this.store = store;
        this.lanes = lanes;
        this.loop = loop;
        this.scheduler = scheduler;
    }

    /**
     * Takes a snapshot of the state after all entries that were passed to the lane of the applier.
     *
     * @param mark the last of these entries
     */
    void save(Mark mark) {
        underWay = Optional.of(mark);
        lanes.applier().execute(() -> view(mark));
    }

    /** Creates the view of the state. Runs on the lane of the applier. */
    private void view(Mark mark) {
        try {
            SnapshotPreface preface = applier.preface(mark);
            Optional<StoreSnapshots> stored = scheduler.stored();
            Optional<Frozen> frozen =
                    stored.isPresent() ? Optional.of(stored.get().traffic.export()) : applier.freeze();
            if (frozen.isPresent()) {
                viewIsOpen = true;
                (stored.isPresent() ? lanes.exports() : lanes.snapshots()).execute(() -> thaw(preface, frozen.get()));
            } else {
                write(preface, applier::save);
            }
        } catch (Throwable e) {
            fail(mark, e);
        }
    }

    private void thaw(SnapshotPreface preface, Frozen frozen) {
        write(preface, frozen::save);
        try {
            frozen.close();
        } catch (Throwable e) {
            LOG.warn(
                    "the view of the state at index {} could not be closed",
                    preface.head().mark().index(),
                    e);
        }
        viewIsOpen = false;
    }

    /**
     * Computes a digest of the content of a snapshot. Call it on the lane of the applier. Catches every failure: all
     * replicas do this at the same entry, and again after a restart, so a failure would halt the whole cluster.
     *
     * @return a snapshot without content; empty while a snapshot is being written, because a state machine may offer
     *     only one view at a time
     */
    Optional<Snapshot> digest() {
        if (viewIsOpen) {
            return Optional.empty();
        }
        Mark mark = new Mark(applier.applied(), 0);
        CheckedOutputStream checked = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32C());
        try (OutputStream out = new BufferedOutputStream(checked, 1 << 16)) {
            applier.preface(mark).write(out);
            applier.save(out);
        } catch (Throwable e) {
            LOG.warn("could not compute a digest of the state at index {}", mark.index(), e);
            return Optional.empty();
        }
        return Optional.of(new Snapshot(mark, 0, (int) checked.getChecksum().getValue()));
    }

    private void write(SnapshotPreface preface, Content content) {
        Mark mark = preface.head().mark();
        Optional<Draft> draft = Optional.empty();
        try {
            draft = Optional.of(store.begin(mark));
            DraftStream out = new DraftStream(draft.get());
            preface.write(out);
            content.save(out);
            out.end();
            Draft whole = draft.get();
            loop.execute(() -> written = Optional.of(whole));
        } catch (Throwable e) {
            draft.ifPresent(SnapshotWriter::discard);
            fail(mark, e);
        }
    }

    private static void discard(Draft draft) {
        try {
            draft.discard();
        } catch (IOException | RuntimeException e) {
            LOG.warn("the files of a failed snapshot could not be removed; they only take space", e);
        }
    }

    /**
     * Publishes the written snapshot if the log is durable up to it.
     *
     * @param index the index of the last durable entry
     */
    void durable(long index) {
        if (written.isPresent() && underWay.isPresent() && underWay.get().index() <= index) {
            Draft draft = written.get();
            Mark mark = underWay.get();
            written = Optional.empty();
            lanes.snapshots().execute(() -> publish(mark, draft));
        }
    }

    private void publish(Mark mark, Draft draft) {
        try {
            Snapshot snapshot =
                    draft.publish().orElseThrow(() -> new IOException("the store has rejected its own snapshot"));
            loop.execute(() -> {
                underWay = Optional.empty();
                scheduler.published(snapshot);
            });
        } catch (Throwable e) {
            fail(mark, e);
        }
    }

    private void fail(Mark mark, Throwable cause) {
        loop.execute(() -> {
            underWay = Optional.empty();
            written = Optional.empty();
            if (cause instanceof CopyLostException lost) {
                scheduler.repeat(lost.getMessage());
            } else {
                scheduler.failed(mark, cause);
            }
        });
    }
}
