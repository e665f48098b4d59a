package io.quorate.internal.state;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The encoded results of the newest commands, for subscribers. They are no part of the replicated state. Thread-safe. */
public final class AppliedResults {
    static final long MOST_BYTES = 16 << 20;
    /** The approximate memory for a result, in addition to its bytes. */
    private static final long OVERHEAD = 96;

    private final NavigableMap<Long, byte[]> results = new TreeMap<>();
    private long bytes;
    private long begin;

    /** Adds the result of a command, and forgets the oldest ones above the limit. */
    synchronized void add(long index, byte[] result) {
        results.put(index, result);
        bytes += OVERHEAD + result.length;
        while (bytes > MOST_BYTES) {
            Map.Entry<Long, byte[]> oldest = results.pollFirstEntry();
            bytes -= OVERHEAD + oldest.getValue().length;
            begin = oldest.getKey();
        }
    }

    /** Returns the result of an applied command, which must not be changed; empty if it is forgotten or has no encoding. */
    public synchronized Optional<byte[]> find(long index) {
        return Optional.ofNullable(results.get(index)).filter(result -> result.length > 0);
    }

    /** Returns the index of the newest forgotten result. */
    public synchronized long begin() {
        return begin;
    }
}
