package io.quorate.examples.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MvTablesCloseTest {
    @Test
    void aCloseDiscardsAnUnfinishedWrite(@TempDir Path directory) {
        try (MvTables tables = new MvTables(directory)) {
            tables.putEntry(1, new byte[1]);
        }
        try (MvTables tables = new MvTables(directory)) {
            assertThat(tables.entry(1)).isNull();
        }
    }
}
