package io.quorate.testkit.contract;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Takes away the changes of files that were never synced, as a failure of the power does.
 * Linux counts the bytes that a truncation discards before they reach the disk. So a truncation by one page after the other
 * finds the pages that are only in memory.
 */
final class PowerFailure {
    private static final int PAGE = 4096;
    /** Larger files are probably sparse, and stay as they are. */
    private static final long MAX_BYTES = 64 << 20;

    private final Path directory;
    private final Path synced;

    /** Syncs all files of a directory, and copies them to another one. No process may use the directory. */
    PowerFailure(Path directory, Path synced) throws IOException {
        this.directory = directory;
        this.synced = synced;
        for (Path file : files()) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Path copy = copy(file);
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
    }

    /** Returns false if this system or the file system does not count discarded bytes. */
    static boolean isPossible(Path directory) throws IOException {
        Path file = Files.write(directory.resolve("unsynced"), new byte[PAGE]);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            return discarded(channel, 0) > 0;
        } finally {
            Files.delete(file);
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> file.toFile().length() <= MAX_BYTES)
                    .toList();
        }
    }

    private Path copy(Path file) {
        return synced.resolve(directory.relativize(file).toString());
    }

    /** Replaces all changes since the constructor that were not synced by the earlier content. */
    void strike() throws IOException {
        for (Path file : files()) {
            byte[] before = Files.exists(copy(file)) ? Files.readAllBytes(copy(file)) : new byte[0];
            byte[] content = Files.readAllBytes(file);
            BitSet lost = unsynced(file, content.length);
            int length = content.length;
            for (int page = (length - 1) / PAGE; length > before.length && lost.get(page); page--) {
                length = Math.max(before.length, page * PAGE);
            }
            byte[] left = Arrays.copyOf(content, length);
            lost.stream()
                    .map(page -> page * PAGE)
                    .filter(from -> from < left.length)
                    .forEach(from -> {
                        int to = Math.min(from + PAGE, left.length);
                        Arrays.fill(left, from, to, (byte) 0);
                        System.arraycopy(
                                before,
                                Math.min(from, before.length),
                                left,
                                from,
                                Math.max(0, Math.min(to, before.length) - from));
                    });
            Files.write(file, left);
        }
    }

    /** Empties a file. Returns the pages that were not on the disk. */
    private static BitSet unsynced(Path file, int length) throws IOException {
        BitSet pages = new BitSet();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (int page = (length - 1) / PAGE; length > 0 && page >= 0; page--) {
                pages.set(page, page + (int) (discarded(channel, (long) page * PAGE) / PAGE));
            }
        }
        return pages;
    }

    private static long discarded(FileChannel channel, long length) throws IOException {
        long before = ThreadCounter.CANCELLED_WRITE_BYTES.get();
        channel.truncate(length);
        return ThreadCounter.CANCELLED_WRITE_BYTES.get() - before;
    }
}
