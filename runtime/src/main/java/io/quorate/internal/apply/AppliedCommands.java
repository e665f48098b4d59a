package io.quorate.internal.apply;

import io.quorate.api.EntryKind;
import io.quorate.internal.messages.BehindReasons;
import io.quorate.internal.session.SessionEntry;
import io.quorate.spi.EntryBlock;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the applied commands in the log. Most commands were applied as they stand there, so this object keeps only the
 * exceptions: commands that were proposed twice, and the commands of timers, which the log does not contain. It learns
 * them from the {@code Applier}, and so knows none before the snapshot with which this process began. Owned by the
 * loop.
 */
public final class AppliedCommands {
    /** The limit on the memory for exceptions. Above it, the oldest are forgotten. */
    private static final long MAX_BYTES = 8 << 20;

    /** The approximate memory for an exception, in addition to its command. */
    private static final long OVERHEAD = 128;

    /** The commands that were applied at some indexes; empty if none was. */
    private final NavigableMap<Long, Optional<byte[]>> exceptions = new TreeMap<>();

    private long bytes;
    private long begin;
    /** The last index that only a snapshot covers. */
    private long covered;

    /** Applied commands, with their indexes. */
    public interface Receiver {
        /**
         * Handles one command.
         *
         * @param index its position in the log
         * @param command the encoded command
         * @return false to end here
         */
        boolean take(long index, ByteBuffer command);
    }

    /**
     * Returns the index after which all applied commands can be found.
     *
     * @return 0 for the whole log
     */
    public long begin() {
        return begin;
    }

    /**
     * Notes that the state machine continues from a snapshot.
     *
     * @param index the last index that the snapshot covers
     */
    public void jumped(long index) {
        begin = Math.max(begin, index);
        covered = Math.max(covered, index);
    }

    /** Returns the reason why the commands after an index cannot be found. */
    String whyMissing(long after) {
        return after >= covered && after < begin ? BehindReasons.FORGOTTEN : BehindReasons.NOT_IN_LOG;
    }

    /**
     * Adds the exceptions of applied entries.
     *
     * @param added see {@code Applier.takeExceptions}
     * @param base the last index before the log
     */
    public void add(Map<Long, Optional<byte[]>> added, long base) {
        added.forEach((index, command) -> {
            exceptions.put(index, command);
            bytes += size(command);
        });
        while (!exceptions.isEmpty() && (bytes > MAX_BYTES || exceptions.firstKey() <= base)) {
            Map.Entry<Long, Optional<byte[]>> oldest = exceptions.pollFirstEntry();
            bytes -= size(oldest.getValue());
            begin = Math.max(begin, oldest.getKey());
        }
        covered = Math.max(covered, base);
    }

    private static long size(Optional<byte[]> command) {
        return OVERHEAD + command.map(content -> content.length).orElse(0);
    }

    /**
     * Returns a view of applied entries that any thread may use.
     *
     * @param first the index of the first entry, above {@link #begin}
     * @param entries the entries
     * @return passes the commands to a receiver, in order
     */
    public Part of(long first, EntryBlock entries) {
        SortedMap<Long, Optional<byte[]>> inside = exceptions.subMap(first, first + entries.count());
        return new Part(first, entries, inside.isEmpty() ? Map.of() : new TreeMap<>(inside));
    }

    /**
     * A part of the log.
     *
     * @param first the index of the first entry
     * @param entries the entries
     * @param exceptions the exceptions in this part
     */
    public record Part(long first, EntryBlock entries, Map<Long, Optional<byte[]>> exceptions) {
        /**
         * Passes the applied commands to a receiver, in order.
         *
         * @param to the receiver
         */
        public void forEach(Receiver to) {
            boolean more = true;
            for (int i = 0; i < entries.count() && more; i++) {
                long index = first + i;
                Optional<byte[]> exception = exceptions.get(index);
                Optional<ByteBuffer> command = exception == null ? written(i) : exception.map(ByteBuffer::wrap);
                more = command.isEmpty() || to.take(index, command.get());
            }
        }

        private Optional<ByteBuffer> written(int position) {
            if (entries.kind(position) != EntryKind.COMMAND) {
                return Optional.empty();
            } else if (!entries.isOfSession(position)) {
                return Optional.of(entries.payload(position));
            }
            return SessionEntry.commandIn(entries.payload(position));
        }

        /** Returns the index of the last entry. */
        public long last() {
            return first + entries.count() - 1;
        }
    }
}
