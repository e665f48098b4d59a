package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Store.Library;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteJDBCLoader;

class LibraryTest extends OpenStore {
    private static final int OTHER = LibraryWatch.number("3.40.1");

    private Library library() {
        return store.library().orElseThrow();
    }

    @Test
    void theLibraryOfTheBuildHasNoKnownDefect() throws IOException {
        String driver = SQLiteJDBCLoader.getVersion();
        var expected = new Library("SQLite " + driver.substring(0, driver.lastIndexOf('.')), false, Optional.empty());
        assertThat(library()).isEqualTo(expected);
        store.commit(POSITION);
        reopen();
        assertThat(library()).isEqualTo(expected);
    }

    @Test
    void anotherVersionIsNewUntilItHasCommitted() throws IOException, SQLException {
        closeWithNote(OTHER);
        open();
        assertIsNewUntilACommit();
    }

    @Test
    void theHeaderTellsTheVersionOfADatabaseWithoutANote() throws IOException, SQLException {
        closeWithNote(0);
        open();
        assertThat(library().isNew()).isFalse();
        close();
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("state.db").toFile(), "rw")) {
            file.seek(96);
            file.writeInt(OTHER);
        }
        open();
        assertIsNewUntilACommit();
    }

    private void closeWithNote(int note) throws IOException, SQLException {
        store.commit(POSITION);
        close();
        try (Database database = Database.writing(directory.resolve("state.db"))) {
            database.run("pragma application_id = " + note);
        }
    }

    private void assertIsNewUntilACommit() throws IOException {
        assertThat(library().isNew()).isTrue();
        reopen();
        store.rollback();
        store.commit(POSITION);
        assertThat(library().isNew()).isTrue();
        reopen();
        assertThat(library().isNew()).isFalse();
    }
}
