package io.quorate.spi.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.EntryKind;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mistakes of a database that the storage finds. */
class TableStorageTest {
    @TempDir
    Path root;

    private final MapTables tables = new MapTables();

    /** Tables in memory that remain after a close. */
    private static class MapTables implements Tables {
        private final Map<String, byte[]> cells = new HashMap<>();
        private final Map<Long, byte[]> entries = new HashMap<>();
        private boolean removes = true;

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
            entries.keySet().removeIf(number -> removes && number >= from && number <= to);
        }

        @Override
        public void commit() {}

        @Override
        public void close() {}
    }

    private TableStorage opened() throws IOException {
        TableStorage storage = new TableStorage(root, directory -> tables);
        storage.recover();
        return storage;
    }

    private void writeThreeEntries() throws IOException {
        try (TableStorage storage = opened()) {
            EntryBlock entry = EntryBlock.of(EntryKind.NOOP, 1, new byte[0]);
            storage.write(new LogWrite(0, Mark.NONE, 1, List.of(entry, entry, entry), Map.of()));
        }
    }

    @Test
    void aRecoveryShowsEachEntry() throws IOException {
        writeThreeEntries();
        List<Long> shown = new ArrayList<>();
        try (TableStorage storage = new TableStorage(root, directory -> tables)) {
            storage.recover((block, first) -> shown.add(first));
        }
        assertThat(shown).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aLostLastEntryIsNotTheEndOfTheLog() throws IOException {
        writeThreeEntries();
        tables.entries.remove(3L);
        assertThatThrownBy(this::opened).isInstanceOf(IOException.class).hasMessageContaining("entry 3 is not in");
    }

    @Test
    void entriesThatWereNotRemovedAreReported() throws IOException {
        writeThreeEntries();
        tables.removes = false;
        try (TableStorage storage = opened()) {
            LogWrite begin = new LogWrite(0, new Mark(2, 1), 0, List.of(), Map.of());
            assertThatThrownBy(() -> storage.write(begin))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("removeEntries has left entry 2");
        }
    }

    @Test
    void emptyTablesOfAnotherKindAreRefused() throws IOException {
        try (TableStorage storage = opened()) {
            storage.write(LogWrite.of(LogWrite.Cell.IDENTITY, new byte[1]));
        }
        assertThatThrownBy(new TableStorage(root, directory -> new MapTables() {})::recover)
                .hasMessageContainingAll("MapTables", "withReplaced");
        tables.cells.clear(); // The same kind with a lost database is a node that has lost its disk.
        opened().close();
    }

    @Test
    void aSecondStorageOfThisProcessIsRefused() throws IOException {
        TableStorage first = opened();
        assertThatThrownBy(this::opened).hasMessageContaining("is in use in this process");
        first.close();
        opened().close();
    }

    @Test
    void damagedTypesAreReportedAndLeaveTheLogUsable() throws IOException {
        writeThreeEntries();
        try (TableStorage storage = opened()) {
            storage.writeTypes(new byte[] {1, 2});
            tables.cells.get("TYPES")[4]++;
            assertThatThrownBy(storage::readTypes).hasMessageContainingAll("cell TYPES", "the log is intact");
            storage.read(1, 3, 1000);
        }
    }
}
