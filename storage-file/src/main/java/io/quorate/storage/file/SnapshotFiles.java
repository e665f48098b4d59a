package io.quorate.storage.file;

import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.DiskFile;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores snapshots in files beside the log. A draft is made durable and read back, then renamed to its final name. Each
 * snapshot is verified once: when it is published, or at the first use after the storage was opened.
 */
final class SnapshotFiles implements SnapshotStore, AutoCloseable {
    /** The name of the only draft. */
    static final String DRAFT = "snapshot.tmp";

    private static final int MAX_STEP = 4 << 20;
    private static final GuardedLogger LOG = new GuardedLogger(SnapshotFiles.class);

    private final Disk disk;
    private final Trouble trouble;
    private final int step;
    /** The verified snapshots by index. */
    private final TreeMap<Long, Published> good = new TreeMap<>();

    private final List<String> damaged = new ArrayList<>();
    private boolean verified;
    private Optional<SnapshotDraft> draft = Optional.empty();
    private volatile boolean closed;

    /** Creates the store. Drafts are synced each time that {@code step} bytes were written. */
    SnapshotFiles(Disk disk, Trouble trouble, long step) {
        this.step = (int) Math.min(MAX_STEP, step);
        this.disk = disk;
        this.trouble = trouble;
    }

    /** Refuses snapshot files with the wrong name or version. Changes nothing. */
    void check() throws IOException {
        for (String name : names(disk)) {
            try (SnapshotReader reader = new SnapshotReader(disk, name)) {
                Optional<SnapshotHeader> header = reader.header();
                if (header.isPresent()) {
                    checkName(disk, name, header.get().mark());
                }
            }
        }
    }

    /** Returns the names of the published files, the oldest snapshot first. */
    static List<String> names(Disk disk) throws IOException {
        return disk.list().stream()
                .filter(name -> SnapshotHeader.index(name) > 0)
                .toList();
    }

    /** Refuses a file that was renamed. */
    static void checkName(Disk disk, String name, Mark mark) throws IOException {
        if (!SnapshotHeader.name(mark.index()).equals(name)) {
            throw new DamagedLogException(
                    disk.path() + "/" + name, "the header says that this is the snapshot of index " + mark.index());
        }
    }

    /** Removes a draft that cannot be continued. */
    void open() throws IOException {
        if (disk.list().contains(DRAFT) && wantedByDraft().isEmpty()) {
            disk.delete(DRAFT);
        }
    }

    /** Returns the snapshot that the draft belongs to; empty if the draft cannot be continued. */
    private Optional<Snapshot> wantedByDraft() {
        try (SnapshotReader reader = new SnapshotReader(disk, DRAFT)) {
            return reader.header().flatMap(SnapshotHeader::wanted);
        } catch (IOException e) {
            LOG.warn("removing an unfinished snapshot that cannot be read", e);
            return Optional.empty();
        }
    }

    @Override
    public List<Published> list() throws IOException {
        verifyAll();
        return List.copyOf(good.descendingMap().values());
    }

    private void verifyAll() throws IOException {
        checkOpen();
        if (verified) {
            return;
        }
        good.clear();
        damaged.clear();
        for (String name : names(disk)) {
            verify(name);
        }
        verified = true;
    }

    private void verify(String name) throws IOException {
        try (SnapshotReader reader = new SnapshotReader(disk, name)) {
            good.put(SnapshotHeader.index(name), reader.verify());
        } catch (DamagedSnapshotException e) {
            damaged.add(name);
            LOG.warn("{}. The snapshot is ignored; the next published snapshot replaces it", e.getMessage());
        }
    }

    @Override
    public Draft begin(Mark mark) throws IOException {
        return fresh(new SnapshotHeader(mark, Optional.empty()));
    }

    @Override
    public Draft fetch(Snapshot wanted) throws IOException {
        checkOpen();
        Optional<SnapshotDraft> same =
                draft.filter(open -> open.header().wanted().equals(Optional.of(wanted)));
        if (same.isPresent()) {
            return same.get();
        }
        SnapshotHeader header = new SnapshotHeader(wanted.mark(), Optional.of(wanted));
        boolean left = draft.isEmpty()
                && disk.list().contains(DRAFT)
                && wantedByDraft().equals(Optional.of(wanted));
        if (!left) {
            return fresh(header);
        }
        SnapshotDraft resumed = new SnapshotDraft(this, header, disk.open(DRAFT), step);
        resumed.resume();
        draft = Optional.of(resumed);
        return resumed;
    }

    private Draft fresh(SnapshotHeader header) throws IOException {
        checkOpen();
        Invariant.check(header.mark().index() > 0, () -> "a snapshot of " + header.mark());
        if (draft.isPresent()) {
            draft.get().discard();
        }
        SnapshotDraft made = new SnapshotDraft(this, header, disk.create(DRAFT), step);
        draft = Optional.of(made);
        made.start();
        return made;
    }

    /** Removes the file of a closed draft. */
    void drop() throws IOException {
        draft = Optional.empty();
        disk.delete(DRAFT);
    }

    /**
     * Reads the draft back and publishes it as a snapshot. Replaces a snapshot with the same index.
     *
     * @throws DamagedSnapshotException if the draft does not have the written or the requested content
     */
    void publish(SnapshotHeader header) throws IOException {
        draft = Optional.empty();
        verifyAll();
        Published found;
        try (SnapshotReader reader = new SnapshotReader(disk, DRAFT)) {
            found = reader.verify();
        }
        verified = false;
        trouble.change(disk, () -> disk.replace(DRAFT, header.name()));
        good.put(header.mark().index(), found);
        damaged.remove(header.name());
        for (String useless : damaged) {
            disk.delete(useless);
        }
        damaged.clear();
        verified = true;
    }

    @Override
    public int read(Mark mark, long at, ByteBuffer into) throws IOException {
        Published found =
                find(mark).orElseThrow(() -> new IOException(disk.path() + ": there is no snapshot of " + mark));
        long left = found.snapshot().length() - at;
        if (left <= 0) {
            return -1;
        }
        ByteBuffer part = into.slice(into.position(), (int) Math.min(left, into.remaining()));
        String name = SnapshotHeader.name(mark.index());
        try (DiskFile file = disk.openToRead(name)) {
            int count = file.read(part, SnapshotHeader.BYTES + at);
            if (count < 0) {
                throw new DamagedSnapshotException(disk.path() + "/" + name, "the file has become shorter");
            }
            into.position(into.position() + count);
            return count;
        }
    }

    private Optional<Published> find(Mark mark) throws IOException {
        verifyAll();
        return Optional.ofNullable(good.get(mark.index()))
                .filter(found -> found.snapshot().mark().equals(mark));
    }

    @Override
    public void delete(Mark mark) throws IOException {
        if (find(mark).isPresent()) {
            good.remove(mark.index());
            trouble.change(disk, () -> disk.delete(SnapshotHeader.name(mark.index())));
        }
    }

    private void checkOpen() throws IOException {
        if (closed) {
            throw new IOException(disk.path() + ": the storage is closed");
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        if (draft.isPresent()) {
            draft.get().close();
        }
    }
}
