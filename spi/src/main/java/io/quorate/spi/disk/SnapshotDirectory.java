package io.quorate.spi.disk;

import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Keeps snapshots as plain files, for storages that need no format of their own. A file name contains the index, round,
 * length and checksum, and shows if the snapshot was taken or fetched. A draft gets its final name when it is durable and
 * its checksum is right.
 */
public final class SnapshotDirectory implements SnapshotStore, AutoCloseable {
    private static final GuardedLogger LOG = new GuardedLogger(SnapshotDirectory.class);
    private static final String PUBLISHED = "snapshot-";
    private static final String DRAFT = "draft-";

    private final Path directory;
    /** The results of {@link #current}, so that each part of a read does not check whole files. */
    private final Map<List<Path>, List<Path>> winners = new HashMap<>();
    /** The file of the last draft. It is closed when the draft must not be used any more. */
    private FileChannel last;

    /**
     * Creates a store.
     *
     * @param directory an existing directory, which may contain other files whose names do not begin with {@code
     *     snapshot-} or {@code draft-}
     */
    public SnapshotDirectory(Path directory) {
        this.directory = directory;
    }

    /**
     * Syncs a directory, which makes the names of its files durable. Does nothing on Windows: see {@link PortableFiles}.
     *
     * @param directory the directory
     * @throws IOException if the disk fails
     */
    public static void sync(Path directory) throws IOException {
        PortableFiles.syncDirectory(directory);
    }

    private static String name(Snapshot snapshot, boolean fetched) {
        Mark mark = snapshot.mark();
        return PUBLISHED + mark.index() + "-" + mark.round() + "-" + snapshot.length() + "-"
                + Integer.toHexString(snapshot.checksum()) + "-" + (fetched ? "fetched" : "taken");
    }

    private static Published published(Path file) {
        String[] parts = file.getFileName().toString().split("-", 6);
        Mark mark = new Mark(Long.parseLong(parts[1]), Long.parseLong(parts[2]));
        int checksum = Integer.parseUnsignedInt(parts[4], 16);
        return new Published(new Snapshot(mark, Long.parseLong(parts[3]), checksum), parts[5].equals("fetched"));
    }

    private List<Path> files(String beginning) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith(beginning))
                    .toList();
        }
    }

    @Override
    public List<Published> list() throws IOException {
        List<Published> found = new ArrayList<>();
        for (Path file : files(PUBLISHED)) {
            if (ForeignData.isOfFileStorage(file.getFileName().toString())) {
                throw new IOException(file + " is a snapshot of the storage file. " + ForeignData.ADVICE);
            }
            Published published = published(file);
            if (!current(published.snapshot().mark()).contains(file)) {
                continue;
            }
            if (isGood(file, published.snapshot())) {
                found.add(published);
            } else {
                LOG.warn("{} is damaged: length or checksum differ from the file name; the snapshot is ignored", file);
            }
        }
        found.sort(
                Comparator.comparing(published -> -published.snapshot().mark().index()));
        return found;
    }

    /**
     * Returns the files of an index, or only the newest good one. A crash during a publish can leave the replaced file beside the
     * new one, and a read names only the mark. Nothing is deleted here, because another process may inspect a running node.
     */
    private List<Path> current(Mark mark) throws IOException {
        List<Path> rivals = new ArrayList<>(files(PUBLISHED + mark.index() + "-"));
        if (rivals.size() < 2) {
            return rivals;
        }
        rivals.sort(
                Comparator.<Path>comparingLong(file -> -lastModified(file)).thenComparing(Comparator.naturalOrder()));
        for (int i = 0; i < rivals.size() && !winners.containsKey(rivals); i++) {
            if (isGood(rivals.get(i), published(rivals.get(i)).snapshot())) {
                winners.put(rivals, List.of(rivals.get(i)));
            }
        }
        return winners.getOrDefault(rivals, rivals);
    }

    private static long lastModified(Path file) {
        try {
            return Files.getLastModifiedTime(file).toMillis();
        } catch (IOException e) {
            return 0; // The running node has just removed it.
        }
    }

    private static boolean isGood(Path file, Snapshot wanted) throws IOException {
        CRC32C checksum = new CRC32C();
        ByteBuffer part = ByteBuffer.allocate(1 << 16);
        try (FileChannel channel = FileChannel.open(file)) {
            while (channel.read(part) >= 0) {
                checksum.update(part.flip());
                part.clear();
            }
            return channel.size() == wanted.length() && (int) checksum.getValue() == wanted.checksum();
        }
    }

    @Override
    public Draft begin(Mark mark) throws IOException {
        return draft("own", mark, Optional.empty());
    }

    /** Continues an earlier draft if there is one. After a crash its content may be wrong, which the draft detects. */
    @Override
    public Draft fetch(Snapshot wanted) throws IOException {
        return draft(name(wanted, true), wanted.mark(), Optional.of(wanted));
    }

    private Draft draft(String name, Mark mark, Optional<Snapshot> wanted) throws IOException {
        close();
        Path path = directory.resolve(DRAFT + name);
        for (Path other : files(DRAFT)) {
            if (wanted.isEmpty() || !other.equals(path)) {
                PortableFiles.delete(other);
            }
        }
        last = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        return new FileDraft(path, last, mark, wanted);
    }

    @Override
    public int read(Mark mark, long at, ByteBuffer into) throws IOException {
        for (Path file : current(mark)) {
            if (published(file).snapshot().mark().equals(mark)) {
                try (FileChannel channel = FileChannel.open(file)) {
                    return channel.read(into, at);
                }
            }
        }
        throw new IOException("there is no snapshot of " + mark + " in " + directory);
    }

    @Override
    public void delete(Mark mark) throws IOException {
        deleteBut(Optional.empty(), mark);
    }

    private void deleteBut(Optional<Path> kept, Mark mark) throws IOException {
        for (Path file : files(PUBLISHED + mark.index() + "-")) {
            if (!kept.equals(Optional.of(file))) {
                PortableFiles.delete(file);
            }
        }
        sync(directory);
    }

    /** Closes the last draft. It stays on disk. */
    @Override
    public void close() throws IOException {
        if (last != null) {
            last.close();
        }
    }

    private final class FileDraft implements Draft {
        private final Path path;
        private final FileChannel file;
        private final Mark mark;
        private final Optional<Snapshot> wanted;
        private final CRC32C checksum = new CRC32C();
        private long length;

        FileDraft(Path path, FileChannel file, Mark mark, Optional<Snapshot> wanted) throws IOException {
            this.path = path;
            this.file = file;
            this.mark = mark;
            this.wanted = wanted;
            this.length = file.size();
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            checksum.update(bytes.duplicate());
            while (bytes.hasRemaining()) {
                length += file.write(bytes, length);
            }
        }

        @Override
        public Optional<Snapshot> publish() throws IOException {
            file.force(true);
            Snapshot made = wanted.orElseGet(() -> new Snapshot(mark, length, (int) checksum.getValue()));
            if (!isGood(path, made)) {
                discard();
                if (wanted.isPresent()) {
                    return Optional.empty();
                }
                throw new IOException(path + " differs from the written snapshot");
            }
            file.close();
            Path published = directory.resolve(name(made, wanted.isPresent()));
            PortableFiles.replace(path, published);
            // The new snapshot replaces others of the same index.
            sync(directory);
            deleteBut(Optional.of(published), mark);
            return Optional.of(made);
        }

        @Override
        public void discard() throws IOException {
            if (file.isOpen()) {
                file.close();
                PortableFiles.delete(path);
            }
        }
    }
}
