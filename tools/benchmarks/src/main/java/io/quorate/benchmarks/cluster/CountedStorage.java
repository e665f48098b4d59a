package io.quorate.benchmarks.cluster;

import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Recovery;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ObjLongConsumer;

/**
 * Forwards all calls to another storage, and counts its writes. By the storage's contract, each write is one write call
 * and one sync. Subclasses override the calls that they observe.
 */
public class CountedStorage implements LogStorage {
    private final LogStorage storage;
    private final LongAdder writes;
    private final LongAdder bytes;

    /**
     * Counts the writes to another storage.
     *
     * @param storage the storage that does the work
     * @param writes counts the writes
     * @param bytes counts the bytes of the written entries
     */
    public CountedStorage(LogStorage storage, LongAdder writes, LongAdder bytes) {
        this.storage = storage;
        this.writes = writes;
        this.bytes = bytes;
    }

    @Override
    public Recovery recover() throws IOException {
        return storage.recover();
    }

    @Override
    public Recovery recover(ObjLongConsumer<EntryBlock> entries) throws IOException {
        return storage.recover(entries);
    }

    @Override
    public void write(LogWrite write) throws IOException {
        storage.write(write);
        writes.increment();
        bytes.add(write.bytes());
    }

    @Override
    public EntryBlock read(long from, long to, int maxBytes) throws IOException {
        return storage.read(from, to, maxBytes);
    }

    @Override
    public Optional<byte[]> readTypes() throws IOException {
        return storage.readTypes();
    }

    @Override
    public boolean writeTypes(byte[] types) throws IOException {
        return storage.writeTypes(types);
    }

    @Override
    public SnapshotStore snapshots() {
        return storage.snapshots();
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }
}
