package io.quorate.storage.memory.internal;

import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.Recovery;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.support.HeapSnapshots;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A log on the heap. It drops the cells, because only a recovery reads them. Each start therefore gets a new incarnation,
 * which the other members do not take for the voter that they know.
 */
public final class MemoryLog implements LogStorage {
    /** Small writes share a block up to this size, because the objects of a block are larger than a small entry. */
    private static final int SHARED_BYTES = 2048;

    /** The blocks by their first index. The oldest one may begin before the log does. */
    private final NavigableMap<Long, EntryBlock> blocks = new TreeMap<>();

    private final SnapshotStore snapshots = new HeapSnapshots();
    private Optional<byte[]> types = Optional.empty();
    private long base;
    private long last;
    private boolean isClosed;

    @Override
    public Recovery recover() throws IOException {
        checkOpen();
        return new Recovery(Mark.NONE, EntryRange.EMPTY, Map.of());
    }

    @Override
    public void write(LogWrite write) throws IOException {
        checkOpen();
        if (write.truncateFrom() != 0 && write.truncateFrom() <= last) {
            truncate(write.truncateFrom());
        }
        if (write.base().index() != 0) {
            base = write.base().index();
            blocks.headMap(base < last ? blocks.floorKey(base + 1) : Long.MAX_VALUE)
                    .clear();
            last = Math.max(last, base);
        }
        write.blocks().forEach(this::append);
    }

    private void truncate(long from) {
        blocks.tailMap(from).clear();
        Map.Entry<Long, EntryBlock> end = blocks.lastEntry();
        if (end != null) {
            blocks.put(end.getKey(), end.getValue().slice(0, (int) (from - end.getKey())));
        }
        last = from - 1;
    }

    /** Copies the entries, because a block may be a small part of a large buffer. */
    private void append(EntryBlock block) {
        Map.Entry<Long, EntryBlock> end = blocks.lastEntry();
        EntryBlock before =
                end != null && end.getValue().size() + block.size() <= SHARED_BYTES ? end.getValue() : EntryBlock.EMPTY;
        EntryBlock.Builder both = new EntryBlock.Builder(before.size() + block.size(), before.count() + block.count());
        blocks.put(last + 1 - before.count(), both.add(before).add(block).build());
        last += block.count();
    }

    @Override
    public EntryBlock read(long from, long to, int maxBytes) throws IOException {
        checkOpen();
        if (from <= base || to < from || to > last) {
            throw new IOException("entries " + from + " to " + to + " are not in the log, which begins after " + base
                    + " and ends at " + last);
        }
        EntryBlock.Builder found = new EntryBlock.Builder();
        for (long index = from; index <= to; index++) {
            Map.Entry<Long, EntryBlock> block = blocks.floorEntry(index);
            int position = (int) (index - block.getKey());
            EntryBlock entry = block.getValue().slice(position, position + 1);
            if (index > from && entry.size() > maxBytes - found.size()) {
                break;
            }
            found.add(entry);
        }
        return found.build();
    }

    @Override
    public Optional<byte[]> readTypes() {
        return types.map(byte[]::clone);
    }

    @Override
    public boolean writeTypes(byte[] content) {
        types = Optional.of(content.clone());
        return true;
    }

    @Override
    public SnapshotStore snapshots() {
        return snapshots;
    }

    private void checkOpen() throws IOException {
        if (isClosed) {
            throw new IOException("the storage in memory is closed");
        }
    }

    @Override
    public void close() {
        isClosed = true;
        blocks.clear();
    }
}
