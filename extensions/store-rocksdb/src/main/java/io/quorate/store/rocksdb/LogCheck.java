package io.quorate.store.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.store.rocksdb.Records.Condition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;

/**
 * Refuses a database whose write-ahead logs do not continue its tables. RocksDB replays whatever logs it finds, even across
 * a gap. The check only reads, and precedes RocksDB, whose recovery would remove the evidence.
 *
 * <p>A lost end of the logs is harmless if both column families were flushed together: the database is then at an earlier
 * commit. Release 0.2.0 flushes them apart, and its database needs all logs up to the later flush.
 */
final class LogCheck {
    /** A batch begins with its first sequence number and the number of its writes. */
    private static final int BATCH_HEADER_BYTES = Long.BYTES + Integer.BYTES;

    private final Path directory;
    private final Manifest manifest;

    /** The sequence number after the last batch; 0 before the first one. */
    private long next;

    private long logOfLastBatch = -1;
    private boolean hasGap;

    private LogCheck(Path directory, Manifest manifest) {
        this.directory = directory;
        this.manifest = manifest;
    }

    static void run(Path directory) throws IOException {
        NavigableMap<Long, Path> logs = LiveLog.list(directory, "log");
        Path current = directory.resolve("CURRENT");
        if (Files.notExists(current)) {
            // RocksDB would create a new database, and delete the tables.
            if (!logs.isEmpty() || !LiveLog.list(directory, "sst").isEmpty()) {
                throw damaged(directory, "the file CURRENT is missing");
            }
            return;
        }
        String name = new String(Files.readAllBytes(current), ISO_8859_1).strip();
        if (!name.matches("MANIFEST-\\d+") || Files.notExists(directory.resolve(name))) {
            throw damaged(directory, "the manifest is missing, or the file CURRENT does not name it");
        }
        Manifest manifest = Manifest.read(directory.resolve(name));
        new LogCheck(directory, manifest).check(logs.tailMap(manifest.oldestLog(), true));
    }

    private void check(NavigableMap<Long, Path> logs) throws IOException {
        if (manifest.oldestLog() < manifest.newestLog()
                && (logs.headMap(manifest.newestLog()).isEmpty()
                        || !logs.keySet().containsAll(manifest.logsBetween()))) {
            throw damaged(
                    directory, "a *.log file is missing, without which its content and its position do not match");
        }
        for (Map.Entry<Long, Path> log : logs.entrySet()) {
            long number = log.getKey();
            Condition condition = Records.read(log.getValue(), batch -> add(number, batch));
            boolean isComplete = condition == Condition.INTACT && Files.size(log.getValue()) > 0;
            if (condition == Condition.BROKEN || (number < manifest.newestLog() && !isComplete)) {
                throw damaged(directory, "a part of " + log.getValue().getFileName() + " is lost");
            }
            if (hasGap) {
                throw damaged(directory, "the commits before " + log.getValue().getFileName() + " are lost");
            }
        }
    }

    private void add(long log, ByteBuffer batch) {
        if (batch.remaining() < BATCH_HEADER_BYTES || batch.getInt(Long.BYTES) == 0) {
            return;
        }
        long first = batch.getLong();
        if (next == 0) {
            hasGap |= log != manifest.oldestLog() && first > manifest.flushedBeforeOldestLog() + 1;
        } else if (first > next) {
            // An import bypasses the log, and ends with a flush, which begins a new log.
            hasGap |= log == logOfLastBatch || first > manifest.lastFlushed() + 1;
        }
        next = first + batch.getInt();
        logOfLastBatch = log;
    }

    private static IOException damaged(Path directory, String finding) {
        return new IOException("the RocksDB in " + directory + " is damaged: " + finding + ". " + Database.ADVICE);
    }
}
