package io.quorate.testkit.disk;

import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.DiskFile;
import io.quorate.spi.support.Randomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A disk in memory that behaves like the page cache of an operating system. It records all operations in a journal.
 * {@link CrashImages} computes from the journal which data survives a crash. For one thread.
 */
public final class SimulatedDisk implements Disk {
    /** A recorded operation. Files are numbered in the order of their first use. */
    public sealed interface Op {
        /**
         * The creation of a file.
         *
         * @param name the name of the file
         * @param file the number of the file
         */
        record Create(String name, int file) implements Op {}

        /**
         * A write to a file.
         *
         * @param file the number of the file
         * @param at the offset in the file
         * @param bytes the data between position and limit; it never changes
         */
        record Write(int file, long at, ByteBuffer bytes) implements Op {}

        /**
         * A successful sync: all writes to a range of the file are durable.
         *
         * @param file the number of the file
         * @param from the offset of the first sector
         * @param to the offset after the last sector
         */
        record Force(int file, long from, long to) implements Op {}

        /**
         * A failed sync. The cache keeps the earlier writes and marks them as clean, so they never reach the disk.
         *
         * @param file the number of the file
         */
        record FailedForce(int file) implements Op {}

        /**
         * A new name for a file.
         *
         * @param from the old name
         * @param to the new name
         * @param file the number of the file
         */
        record Rename(String from, String to, int file) implements Op {}

        /**
         * The removal of a name.
         *
         * @param name the name of the file
         */
        record Delete(String name) implements Op {}

        /**
         * A random bit error, in the cache and on the disk.
         *
         * @param file the number of the file
         * @param bit the index of the bit
         */
        record Rot(int file, int bit) implements Op {}

        /** A sync of the directory: all names are durable. */
        record Sync() implements Op {}
    }

    /** Decides which operations fail. */
    @FunctionalInterface
    public interface Fault {
        /**
         * Called before every operation that changes the disk.
         *
         * @param op the next operation
         * @throws IOException if the operation fails; a failed sync loses the writes before it
         */
        void before(Op op) throws IOException;

        /**
         * Called before every read.
         *
         * @throws IOException if the read fails
         */
        default void beforeRead() throws IOException {}
    }

    private static final int SECTOR = 512;

    private static final int DIRECT_PIECE = 128 << 10;

    private final Map<String, SimFile> files = new TreeMap<>();
    private final List<Op> journal = new ArrayList<>();
    private Fault fault = op -> {};
    private int numbers;
    private boolean held;
    private boolean direct;
    private long bytesRead;

    /**
     * Creates a disk with durable files.
     *
     * @param contents the content of each file, by name; copied
     */
    public SimulatedDisk(Map<String, byte[]> contents) {
        new TreeMap<>(contents).forEach((name, bytes) -> {
            SimFile file = new SimFile();
            file.bytes = bytes.clone();
            file.size = bytes.length;
            files.put(name, file);
        });
    }

    /** Creates an empty disk. */
    public SimulatedDisk() {
        this(Map.of());
    }

    /**
     * Returns the recorded operations.
     *
     * @return successful operations and failed syncs, in order; the list grows
     */
    public List<Op> journal() {
        return Collections.unmodifiableList(journal);
    }

    /** Clears the journal, for long runs that need no crash images. */
    public void forgetJournal() {
        journal.clear();
    }

    /**
     * Returns the files as the running system sees them.
     *
     * @return a copy of the content of each file, by name
     */
    public Map<String, byte[]> contents() {
        Map<String, byte[]> contents = new TreeMap<>();
        files.forEach((name, file) -> contents.put(name, Arrays.copyOf(file.bytes, file.size)));
        return contents;
    }

    /**
     * Returns the number of bytes that were read.
     *
     * @return the number since the creation of the disk
     */
    public long bytesRead() {
        return bytesRead;
    }

    /**
     * Sets the fault for all later operations.
     *
     * @param next decides which operations fail
     */
    public void failWith(Fault next) {
        fault = next;
    }

    /**
     * Lets {@link DiskFile#appendDurably} imitate direct writes: zeros follow the bytes, up to the end of their sector.
     * Only the sectors of that write become durable.
     *
     * @param directly false for a write and a sync, which is the default
     * @return this disk
     */
    public SimulatedDisk appending(boolean directly) {
        direct = directly;
        return this;
    }

    /**
     * Flips a bit of a random file, except the two files with the last writes. Damage at the end of a log can look
     * like an interrupted write. Temporary and hidden files do not count, because the log may be idle while they are
     * written.
     *
     * @param random selects the file and the bit
     * @return the name of the file; empty if there is no such file
     */
    public Optional<String> flipBitOfColdFile(Randomness random) {
        List<String> cold = files.entrySet().stream()
                .filter(file -> file.getValue().size > 0 && !file.getKey().endsWith(".tmp"))
                .filter(file -> !file.getKey().startsWith("."))
                .sorted(Comparator.comparingInt((Map.Entry<String, SimFile> file) -> file.getValue().written)
                        .thenComparingInt(file -> file.getValue().number)
                        .reversed())
                .skip(2)
                .map(Map.Entry::getKey)
                .toList();
        if (cold.isEmpty()) {
            return Optional.empty();
        }
        String name = random.any(cold);
        SimFile file = files.get(name);
        int bit = (int) random.below(8L * file.size);
        file.bytes[bit / 8] ^= (byte) (1 << bit % 8);
        journal.add(new Op.Rot(file.number, bit));
        return Optional.of(name);
    }

    /** Releases the disk after its process has crashed. The cache keeps all writes. */
    public void release() {
        held = false;
    }

    private void did(Op op) throws IOException {
        try {
            fault.before(op);
        } catch (IOException e) {
            if (op instanceof Op.Force force) {
                journal.add(new Op.FailedForce(force.file));
            }
            throw e;
        }
        journal.add(op);
    }

    @Override
    public void acquire() throws IOException {
        if (held) {
            throw new IOException("in use");
        }
        held = true;
    }

    @Override
    public List<String> list() {
        return List.copyOf(files.keySet());
    }

    @Override
    public DiskFile create(String name) throws IOException {
        delete(name);
        SimFile file = new SimFile();
        did(new Op.Create(name, file.number));
        files.put(name, file);
        return file;
    }

    @Override
    public DiskFile open(String name) throws IOException {
        SimFile file = existing(name);
        file.appendsDirectly = false;
        return file;
    }

    private SimFile existing(String name) throws NoSuchFileException {
        if (!files.containsKey(name)) {
            throw new NoSuchFileException(name);
        }
        return files.get(name);
    }

    @Override
    public DiskFile openToRead(String name) throws IOException {
        return existing(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        if (files.containsKey(to)) {
            throw new FileAlreadyExistsException(to);
        }
        replace(from, to);
    }

    @Override
    public void replace(String from, String to) throws IOException {
        did(new Op.Rename(from, to, files.get(from).number));
        files.put(to, files.remove(from));
    }

    @Override
    public void delete(String name) throws IOException {
        if (files.containsKey(name)) {
            did(new Op.Delete(name));
            files.remove(name);
        }
    }

    @Override
    public void sync() throws IOException {
        did(new Op.Sync());
    }

    @Override
    public String path() {
        return "/sim";
    }

    @Override
    public void close() {
        held = false;
    }

    private final class SimFile implements DiskFile {
        private final int number = numbers++;
        private byte[] bytes = new byte[0];
        private int size;
        /** The number of operations at the last write to this file. */
        private int written;
        /** False from {@link #open} until the first append, as for a real file. */
        private boolean appendsDirectly;

        @Override
        public void write(ByteBuffer from, long at) throws IOException {
            byte[] copy = new byte[from.remaining()];
            from.get(copy);
            did(new Op.Write(number, at, ByteBuffer.wrap(copy)));
            written = journal.size();
            int end = (int) at + copy.length;
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
            }
            size = Math.max(size, end);
            System.arraycopy(copy, 0, bytes, (int) at, copy.length);
        }

        @Override
        public void appendDurably(ByteBuffer from, long at) throws IOException {
            long end = at + from.remaining();
            long padded = end + Math.floorMod(-end, SECTOR);
            appendsDirectly = direct;
            if (direct && padded + SECTOR <= size) {
                write(ByteBuffer.allocate((int) (padded - at)).put(from).clear(), at);
                did(new Op.Force(number, at - at % SECTOR, padded));
            } else {
                DiskFile.super.appendDurably(from, at);
            }
        }

        /** Syncs the bytes in pieces, as a real disk does with very many. */
        @Override
        public boolean appendDirectly(List<ByteBuffer> parts, long at) throws IOException {
            ByteBuffer all = ByteBuffer.allocate(
                    parts.stream().mapToInt(ByteBuffer::remaining).sum());
            parts.forEach(part -> all.put(part.duplicate()));
            if (!direct || at + all.limit() + 2L * SECTOR > size) {
                return false;
            }
            for (int from = 0; from < all.limit(); from += DIRECT_PIECE) {
                appendDurably(all.slice(from, Math.min(DIRECT_PIECE, all.limit() - from)), at + from);
            }
            return true;
        }

        @Override
        public boolean appendsDirectly() {
            return appendsDirectly;
        }

        @Override
        public int read(ByteBuffer into, long at) throws IOException {
            fault.beforeRead();
            int count = (int) Math.min(into.remaining(), size - at);
            if (count <= 0) {
                return -1;
            }
            bytesRead += count;
            into.put(bytes, (int) at, count);
            return count;
        }

        @Override
        public void force() throws IOException {
            did(new Op.Force(number, 0, Long.MAX_VALUE));
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public void close() {}
    }
}
