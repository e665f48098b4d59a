package io.quorate.store.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;

/** What the manifest of RocksDB says about flushes. The Java API does not offer these numbers. */
final class Manifest {
    private static final long LOG = 2;
    private static final long LAST_SEQUENCE = 4;
    private static final long OLDEST_LOG = 10;

    /** The tags of the numbers with which a record begins. The others are those of files and column families. */
    private static final Set<Long> NUMBERS = Set.of(LOG, 3L, LAST_SEQUENCE, 9L, OLDEST_LOG, 203L);

    /** For each log with which a column family has continued after a flush: the last flushed write at that time. */
    private final NavigableMap<Long, Long> flushes = new TreeMap<>(Map.of(0L, 0L));

    private long oldestLog;
    private long lastFlushed;

    private Manifest() {}

    /** Reads up to the first damage, which RocksDB reports itself. */
    static Manifest read(Path file) throws IOException {
        Manifest manifest = new Manifest();
        Records.read(file, manifest::add);
        return manifest;
    }

    private void add(ByteBuffer record) {
        Map<Long, Long> numbers = new HashMap<>();
        for (long tag = readNumber(record); NUMBERS.contains(tag); tag = readNumber(record)) {
            numbers.put(tag, readNumber(record));
        }
        oldestLog = Math.max(oldestLog, numbers.getOrDefault(OLDEST_LOG, 0L));
        lastFlushed = Math.max(lastFlushed, numbers.getOrDefault(LAST_SEQUENCE, 0L));
        if (numbers.containsKey(LOG)) {
            flushes.put(numbers.get(LOG), lastFlushed);
        }
    }

    /** Reads a varint; 0 at the end. */
    private static long readNumber(ByteBuffer record) {
        long number = 0;
        for (int shift = 0; record.hasRemaining(); shift += 7) {
            byte next = record.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                break;
            }
        }
        return number;
    }

    /** Returns the number below which all logs are flushed. After a restart, no file has this number. */
    long oldestLog() {
        return oldestLog;
    }

    /** Returns the number below which the logs are flushed for at least one column family. */
    long newestLog() {
        return Math.max(oldestLog, flushes.lastKey());
    }

    /** Returns the logs that flushes have begun between these two. */
    NavigableSet<Long> logsBetween() {
        return flushes.subMap(oldestLog, false, newestLog(), false).navigableKeySet();
    }

    /** Returns the sequence number of the last write that any table has. */
    long lastFlushed() {
        return lastFlushed;
    }

    /** Returns the sequence number of the last flushed write when the oldest log began. */
    long flushedBeforeOldestLog() {
        return flushes.floorEntry(oldestLog).getValue();
    }
}
