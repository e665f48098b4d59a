package io.quorate.store.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.api.Store;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Lost write-ahead logs that the contract cannot arrange: those of release 0.2.0, and those of an open store. */
@Tag("slow")
class LostLogsTest {
    @TempDir
    Path root;

    private enum Loss {
        DELETED,
        EMPTIED,
        SHORTENED,
        ZEROED,
        REPLACED;

        void apply(Path file) throws IOException {
            byte[] bytes = Files.readAllBytes(file);
            if (this == DELETED) {
                Files.delete(file);
            } else if (this == REPLACED) {
                Path other = Files.createFile(file.resolveSibling("other"));
                Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);
            } else if (this == ZEROED) {
                Files.write(file, new byte[bytes.length]);
            } else {
                try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                    open.setLength(this == EMPTIED ? 0 : bytes.length - 1);
                }
            }
        }
    }

    private Path directory() {
        return root.resolve("state");
    }

    private static List<Path> logs(Path directory) throws IOException {
        return List.copyOf(LiveLog.list(directory, "log").values());
    }

    private static void commit(Store<KeyValues> store, int number) throws IOException {
        store.state().put(new byte[] {(byte) number}, new byte[1]);
        store.commit(new byte[] {(byte) number});
    }

    /** Returns the number of the last commit, and expects the key of each commit up to it. */
    private static int wholeCommit(Path directory) throws IOException {
        try (Store<KeyValues> store = RocksStore.open(directory)) {
            int last = store.position().orElseThrow()[0];
            List<Byte> keys = new ArrayList<>();
            store.state().scan(new byte[0], (key, value) -> keys.add(key[0]));
            assertThat(keys).hasSize(last).endsWith((byte) last);
            return last;
        }
    }

    private Path copy(String name) throws IOException {
        Path copy = Files.createDirectory(root.resolve(name));
        try (Stream<Path> files = Files.list(directory())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        return copy;
    }

    /**
     * Adds the commits 2 to 5 as release 0.2.0 does, and flushes one column family after each of the first three.
     *
     * @param flushed for each flush, 0 for the content or 1 for the position
     */
    private void flushApart(String flushed) throws IOException, RocksDBException {
        try (Store<KeyValues> store = RocksStore.open(directory())) {
            commit(store, 1);
        }
        List<ColumnFamilyHandle> families = new ArrayList<>();
        List<ColumnFamilyDescriptor> names = Stream.of("default", "quorate")
                .map(name -> new ColumnFamilyDescriptor(name.getBytes(US_ASCII)))
                .toList();
        try (RocksDB raw = RocksDB.open(directory().toString(), names, families);
                WriteOptions synced = new WriteOptions();
                FlushOptions waiting = new FlushOptions()) {
            for (byte commit = 2; commit <= 5; commit++) {
                try (WriteBatch batch = new WriteBatch()) {
                    batch.put(new byte[] {commit}, new byte[40_000]);
                    batch.put(families.get(1), "position".getBytes(US_ASCII), new byte[] {1, commit});
                    raw.write(synced.setSync(true), batch);
                }
                if (commit < 5) {
                    raw.flush(waiting, families.get(flushed.charAt(commit - 2) - '0'));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"000", "111", "010", "100"})
    void familiesThatWereFlushedApartNeedEachLogUpToTheLaterFlush(String flushed) throws Exception {
        flushApart(flushed);
        assertThat(wholeCommit(copy("intact"))).isEqualTo(5);
        int count = logs(directory()).size();
        assertThat(count).isGreaterThan(1);
        for (Loss loss : List.of(Loss.DELETED, Loss.EMPTIED, Loss.SHORTENED, Loss.ZEROED)) {
            for (int log = 0; log < count - 1; log++) {
                Path copy = copy(loss + "-" + log);
                loss.apply(logs(copy).get(log));
                assertRefused(copy);
            }
            Path withoutEnd = copy(loss + "-last");
            loss.apply(logs(withoutEnd).get(count - 1));
            assertThat(wholeCommit(withoutEnd)).isEqualTo(4);
            Path withoutAll = copy(loss + "-all");
            for (Path log : logs(withoutAll)) {
                loss.apply(log);
            }
            assertRefused(withoutAll);
        }
    }

    private static void assertRefused(Path directory) {
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatIOException()
                    .as(directory.toString())
                    .isThrownBy(() -> wholeCommit(directory))
                    .withMessageContaining(Database.ADVICE);
        }
    }

    @Test
    void aClosedStoreNeedsNoLog() throws IOException {
        try (Store<KeyValues> store = RocksStore.open(directory())) {
            commit(store, 1);
        }
        for (Path log : logs(directory())) {
            Files.delete(log);
        }
        assertThat(wholeCommit(directory())).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST", ".sst"})
    void aMissingFileIsRefusedWithAdvice(String name) throws IOException {
        try (Store<KeyValues> store = RocksStore.open(directory())) {
            commit(store, 1);
        }
        try (Stream<Path> files = Files.list(directory())) {
            for (Path file : files.filter(one -> one.getFileName().toString().contains(name))
                    .toList()) {
                Files.delete(file);
            }
        }
        assertRefused(directory());
    }

    @ParameterizedTest
    @EnumSource(value = Loss.class, names = "ZEROED", mode = EnumSource.Mode.EXCLUDE)
    @DisabledOnOs(OS.WINDOWS)
    void theNextCommitMakesUpForTheLostLogOfAnOpenStore(Loss loss) throws IOException {
        try (Store<KeyValues> store = RocksStore.open(directory())) {
            for (int commit = 1; commit < 6; commit += 2) {
                commit(store, commit);
                List<Path> logs = logs(directory());
                loss.apply(logs.get(logs.size() - 1));
                commit(store, commit + 1);
            }
            commit(store, 7);
            assertThat(wholeCommit(killedCopy())).isEqualTo(7);
        }
    }

    /** Copies again if RocksDB deletes an obsolete file meanwhile. */
    private Path killedCopy() throws IOException {
        for (int attempt = 0; ; attempt++) {
            try {
                return copy("killed-" + attempt);
            } catch (NoSuchFileException e) {
                assertThat(attempt).isLessThan(100);
            }
        }
    }

    @Test
    void commitsCauseNoFlushWhileTheLogIsThere() throws IOException {
        try (Store<KeyValues> store = RocksStore.open(directory())) {
            for (int commit = 1; commit <= 5; commit++) {
                commit(store, commit);
            }
            assertThat(LiveLog.list(directory(), "sst")).isEmpty();
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aCommitFailsIfTheDirectoryIsReplaced() throws IOException {
        try (Store<KeyValues> store = RocksStore.open(directory())) {
            Path copy = copy("copy");
            Files.move(directory(), root.resolve("moved"));
            Files.move(copy, directory());
            assertThatIOException().isThrownBy(() -> commit(store, 1)).withMessageContaining("deleted or replaced");
        }
    }
}
