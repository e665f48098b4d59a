package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.api.SnapshotFormat.Frozen;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What other programs do to the files of an open database, and the advice after damage. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows lets nobody copy or delete these files while they are open")
class DamagedFilesTest extends OpenStore {
    @TempDir
    Path killed;

    @BeforeEach
    void fill() throws IOException {
        db.update("create table t(a, padding)");
        add(1, 0);
    }

    private void add(long row, int bytes) throws IOException {
        db.update("insert into t values (?, zeroblob(?))", row, bytes);
        store.commit(new byte[] {(byte) row});
    }

    /** Copies the files as a kill would leave them. */
    private void kill() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.copy(file, killed.resolve(file.getFileName()));
            }
        }
    }

    private static List<Long> rows(Path directory) throws IOException {
        try (SqliteStore restarted = SqliteStore.open(directory)) {
            return restarted.state().list(Long.class, "select a from t");
        }
    }

    private static void cut(Path file, long length) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(length);
        }
    }

    private void replace(String name) throws IOException {
        Files.copy(directory.resolve(name), directory.resolve("copy"));
        Files.move(directory.resolve("copy"), directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"state.db-wal", "state.db-shm"})
    void theNextCommitRenewsADeletedOrReplacedWal(String name) throws IOException {
        Files.delete(directory.resolve(name));
        add(2, 0);
        assertThat(directory.resolve(name)).exists();
        add(3, 0);
        replace(name);
        add(4, 0);
        kill();
        assertThat(rows(killed)).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void aCommitFailsIfAViewPreventsANewWalAndARestartHasAllRows() throws IOException {
        try (Frozen view = store.freeze()) {
            assertThat(view).isNotNull();
            Files.delete(directory.resolve("state.db-wal"));
            assertThatIOException().isThrownBy(() -> add(2, 0)).withMessageContaining("restart the node");
        }
        close();
        assertThat(rows(directory)).containsExactly(1L, 2L);
    }

    @Test
    void aWalThatIsDeletedDuringAnImportDoesNotPassForANewOne() throws IOException {
        byte[] image = export(store);
        try (Frozen view = store.freeze()) {
            assertThat(view).isNotNull();
            store.clear();
            Files.delete(directory.resolve("state.db-wal"));
            assertThatIOException()
                    .isThrownBy(() -> store.load(new ByteArrayInputStream(image)))
                    .withMessageContaining("deleted or replaced the WAL");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"state.db", "state.lock"})
    void aCommitFailsIfAFileIsDeleted(String name) throws IOException {
        Files.delete(directory.resolve(name));
        assertThatIOException().isThrownBy(() -> add(2, 0)).withMessageContainingAll("deleted or replaced", name);
        assertThatIOException().isThrownBy(store::check);
    }

    @ParameterizedTest
    @ValueSource(strings = {"state.db", "state.lock"})
    void aCommitFailsIfAFileIsReplaced(String name) throws IOException {
        replace(name);
        assertThatIOException().isThrownBy(() -> add(2, 0)).withMessageContainingAll("deleted or replaced", name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"state.db", "state.db-wal"})
    void aCommitFailsIfAFileIsEmptied(String name) throws IOException {
        cut(directory.resolve(name), 0);
        assertThatIOException().isThrownBy(() -> add(2, 0)).withMessageContainingAll("shortened", Database.ADVICE);
    }

    @Test
    void aWalThatEndsBeforeItsCheckpointIsRefusedAgainAndAgain() throws IOException {
        long first = Files.size(directory.resolve("state.db-wal"));
        add(2, 5 << 20);
        kill();
        cut(killed.resolve("state.db-wal"), first);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatIOException()
                    .isThrownBy(() -> rows(killed))
                    .withMessageContainingAll("lost commits", Database.ADVICE);
        }
    }

    @Test
    void aLostWalIsRefusedIfAViewHasKeptItsCheckpointIncomplete() throws IOException {
        reopen();
        db.update("create table other(a)");
        add(2, 0);
        try (Frozen view = store.freeze()) {
            assertThat(view).isNotNull();
            add(3, 5 << 20);
            kill();
        }
        Files.delete(killed.resolve("state.db-wal"));
        assertThatIOException().isThrownBy(() -> rows(killed)).withMessageContaining("lost commits");
    }

    @Test
    void aLostWalWithoutACheckpointLeavesAnEarlierCommit() throws IOException {
        reopen();
        add(2, 0);
        kill();
        Files.delete(killed.resolve("state.db-wal"));
        assertThat(rows(killed)).containsExactly(1L);
    }

    @Test
    void anOlderCopyMayReplaceTheFileOfAClosedDatabase() throws IOException {
        close();
        Files.copy(directory.resolve("state.db"), killed.resolve("state.db"));
        open();
        add(2, 5 << 20);
        close();
        Files.copy(killed.resolve("state.db"), directory.resolve("state.db"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(rows(directory)).containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4096})
    void aShortenedFileIsRefusedWithAdvice(int lost) throws IOException {
        close();
        Path file = directory.resolve("state.db");
        cut(file, Files.size(file) - lost);
        assertThatIOException().isThrownBy(this::open).withMessageContaining(Database.ADVICE);
    }
}
