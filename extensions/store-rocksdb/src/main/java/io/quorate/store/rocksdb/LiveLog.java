package io.quorate.store.rocksdb;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Notices that another program has deleted, replaced or shortened the write-ahead log of the open database. */
final class LiveLog {
    private final Path directory;

    /** RocksDB keeps its lock file open, so no other file can get this key. */
    private final Optional<Object> lock;

    private long number = -1;
    private Path file;
    private Optional<BasicFileAttributes> last = Optional.empty();

    LiveLog(Path directory) throws IOException {
        this.directory = directory;
        lock = lockKey();
        file = directory.resolve("0.log");
        followNewLog();
    }

    /** Returns the files with an extension, by their numbers. */
    static NavigableMap<Long, Path> list(Path directory, String extension) throws IOException {
        NavigableMap<Long, Path> files = new TreeMap<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory, "*." + extension)) {
            for (Path file : all) {
                String name = file.getFileName().toString();
                if (name.matches("\\d{1,18}\\.\\w+")) {
                    files.put(Long.valueOf(name.substring(0, name.indexOf('.'))), file);
                }
            }
        }
        return files;
    }

    /** Returns true if the log has lost bytes. Call it before each commit, whose write would hide that. */
    boolean isShortened() throws IOException {
        long before = last.map(BasicFileAttributes::size).orElse(0L);
        return attributes(file).filter(now -> now.size() < before).isPresent();
    }

    /**
     * Returns true if the latest writes may be in no file that a restart finds. Call it after each commit.
     *
     * @throws IOException if the directory is no longer that of the database
     */
    boolean isLost() throws IOException {
        if (!lockKey().equals(lock) || Files.notExists(directory.resolve("CURRENT"))) {
            throw new IOException(
                    "another program has deleted or replaced files in " + directory + ". " + Database.ADVICE);
        }
        Optional<BasicFileAttributes> before = last;
        last = attributes(file);
        if (last.isEmpty() || before.isEmpty()) {
            return !followNewLog(); // RocksDB deletes a log only after it has begun a later one.
        }
        // Each commit lengthens the log, unless RocksDB has begun a later one.
        boolean isSame = Objects.equals(last.get().fileKey(), before.get().fileKey());
        return !isSame || (last.get().size() <= before.get().size() && !followNewLog());
    }

    /** Returns false if there is no later log. */
    boolean followNewLog() throws IOException {
        Map.Entry<Long, Path> newest = list(directory, "log").lastEntry();
        if (newest == null || newest.getKey() <= number) {
            return false;
        }
        number = newest.getKey();
        file = newest.getValue();
        last = attributes(file);
        return true;
    }

    private Optional<Object> lockKey() throws IOException {
        return attributes(directory.resolve("LOCK")).map(BasicFileAttributes::fileKey);
    }

    private static Optional<BasicFileAttributes> attributes(Path file) throws IOException {
        try {
            return Optional.of(Files.readAttributes(file, BasicFileAttributes.class));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
