package io.quorate.internal.apply;

import io.quorate.api.DecidedEntry;
import io.quorate.api.EntryKind;
import io.quorate.internal.component.Component;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.session.SessionEntry;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.MalformedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Returns decided entries as data, for clients that read the log. Owned by the loop. */
public final class DecidedLogReader implements Component {
    private final EntryLoader entries;
    private final LongSupplier decided;
    private final LongSupplier base;
    private final Map<Long, CompletableFuture<List<DecidedEntry>>> open = new TreeMap<>();
    private Optional<String> closed = Optional.empty();
    private long number;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    /** True within {@link #next}. Scans of the cache end at once, and must not begin the next one recursively. */
    private boolean isBeginning;

    public DecidedLogReader(EntryLoader entries, LongSupplier decided, LongSupplier base) {
        this.entries = entries;
        this.decided = decided;
        this.base = base;
    }

    /** Reads entries. Only one scan at a time waits for the disk, so that writes never wait behind many. */
    public void scan(long from, int maxBytes, CompletableFuture<List<DecidedEntry>> result) {
        waiting.add(() -> begin(from, maxBytes, result));
        next();
    }

    private void next() {
        if (!isBeginning) {
            isBeginning = true;
            while (open.isEmpty() && !waiting.isEmpty()) {
                waiting.remove().run();
            }
            isBeginning = false;
        }
    }

    private void begin(long from, int maxBytes, CompletableFuture<List<DecidedEntry>> result) {
        long to = decided.getAsLong();
        if (closed.isPresent()) {
            result.completeExceptionally(new IllegalStateException(closed.get()));
        } else if (from <= base.getAsLong()) {
            result.completeExceptionally(new IOException("entry " + from
                    + " was replaced by a snapshot: the log of this replica begins with entry "
                    + (base.getAsLong() + 1)));
        } else if (from > to) {
            result.complete(List.of());
        } else {
            long scan = ++number;
            open.put(scan, result);
            entries.block(from, to, maxBytes, found -> {
                open.remove(scan);
                complete(from, found, result);
                next();
            });
        }
    }

    @Override
    public void end(String reason) {
        closed = Optional.of(reason);
        open.values().forEach(scan -> scan.completeExceptionally(new IllegalStateException(reason)));
        open.clear();
        next();
    }

    /** Completes a read. If this release cannot read an entry, only the read fails, not the replica. */
    private static void complete(long from, EntryBlock found, CompletableFuture<List<DecidedEntry>> result) {
        try {
            result.complete(entries(from, found));
        } catch (MalformedException e) {
            result.completeExceptionally(new IOException(
                    "this release cannot read the entries from index " + from + ": " + e.getMessage(), e));
        }
    }

    private static List<DecidedEntry> entries(long first, EntryBlock block) {
        List<DecidedEntry> entries = new ArrayList<>();
        for (int i = 0; i < block.count(); i++) {
            entries.add(entry(first + i, block, i));
        }
        return entries;
    }

    /** Returns an entry without the data that a session adds to a command. */
    private static DecidedEntry entry(long index, EntryBlock block, int position) {
        if (!block.isOfSession(position)) {
            return new DecidedEntry(index, block.kind(position), block.payload(position));
        }
        return SessionEntry.commandIn(block.payload(position))
                .map(command -> new DecidedEntry(index, EntryKind.COMMAND, command))
                .orElseGet(() -> new DecidedEntry(index, EntryKind.NOOP, ByteBuffer.allocate(0)));
    }
}
