package io.quorate.examples.storage;

import io.quorate.spi.disk.Tables;
import java.nio.file.Path;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

/** The tables of a log in MVStore, the embedded database of H2. */
public final class MvTables implements Tables {
    private final MVStore store;
    private final MVMap<String, byte[]> cells;
    private final MVMap<Long, byte[]> entries;

    /**
     * Opens the database.
     *
     * @param directory an existing directory
     */
    public MvTables(Path directory) {
        String file = directory.resolve("log.mv").toString();
        // With a buffer size, MVStore would commit in the middle of a large write.
        store = new MVStore.Builder()
                .fileName(file)
                .autoCommitDisabled()
                .autoCommitBufferSize(0)
                .open();
        store.setRetentionTime(0); // Each commit is synced, so old space can be used again at once.
        cells = store.openMap("cells");
        entries = store.openMap("entries");
    }

    @Override
    public byte[] cell(String name) {
        return cells.get(name);
    }

    @Override
    public void putCell(String name, byte[] content) {
        cells.put(name, content);
    }

    @Override
    public byte[] entry(long number) {
        return entries.get(number);
    }

    @Override
    public void putEntry(long number, byte[] content) {
        entries.put(number, content);
    }

    @Override
    public void removeEntries(long from, long to) {
        for (long number = from; number <= to; number++) {
            entries.remove(number);
        }
    }

    @Override
    public void commit() {
        store.commit();
        store.sync();
    }

    @Override
    public void close() {
        store.closeImmediately(); // close() would commit the first part of a failed write.
    }
}
