package io.quorate.store.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import io.quorate.testkit.internal.platform.Linux;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** What {@link RocksStoreContractTest} cannot know: scans, formats, and misuse. */
class RocksStoreTest {
    /** Backups contain this format. Never change these bytes; add those of a new version. */
    private static final String EXPORT_1 = "51524b5600000001" + "0000000000000001" + "65" + "0000000100000000" + "61"
            + "0000000100000002" + "ff6869" + "ffffffffffffffff";

    @TempDir
    Path root;

    private Store<KeyValues> store;
    private KeyValues db;

    @BeforeEach
    void open() throws IOException {
        store = RocksStore.open(directory());
        db = store.state();
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyItsOwnerCanEnterANewDirectory(@TempDir Path parent) throws IOException {
        RocksStore.open(parent.resolve("new")).close();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(parent.resolve("new"))))
                .isEqualTo("rwx------");
    }

    @Test
    void theExportHasTheRecordedBytes() throws IOException {
        db.put(new byte[] {-1}, bytes("hi"));
        db.put(bytes("a"), bytes(""));
        db.put(bytes(""), bytes("e"));
        commit();
        assertThat(HexFormat.of().formatHex(export())).isEqualTo(EXPORT_1);
    }

    @Test
    void theRecordedBytesAreLoaded() throws IOException {
        load(HexFormat.of().parseHex(EXPORT_1));
        assertThat(scan("")).containsExactly("=e", "a=", (char) 0xff + "=hi");
    }

    @Test
    void anExportOfANewerFormatIsRefused() {
        assertThatIOException()
                .isThrownBy(() -> load(HexFormat.of().parseHex("51524b5600000002ffffffffffffffff")))
                .withMessageContaining("format 2");
    }

    @Test
    void aFailureIsRememberedAndNothingIsCommittedAfterIt() {
        String unsorted = "51524b5600000001" + "000000010000000062" + "000000010000000061" + "ffffffffffffffff";
        assertThatIOException().isThrownBy(() -> load(HexFormat.of().parseHex(unsorted)));
        assertThatIOException().isThrownBy(store::check).withMessageContaining("ascending");
        assertThatIOException().isThrownBy(this::commit);
        assertThatThrownBy(() -> db.get(bytes("a"))).isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void theDatabaseHasTheRecordedLayoutAndANewerOneIsRefused() throws Exception {
        db.put(bytes("position"), bytes("mine"));
        store.commit(new byte[] {7, 8});
        store.close();
        List<ColumnFamilyHandle> families = new ArrayList<>();
        List<ColumnFamilyDescriptor> names =
                List.of(new ColumnFamilyDescriptor(bytes("default")), new ColumnFamilyDescriptor(bytes("quorate")));
        try (RocksDB raw = RocksDB.open(directory().toString(), names, families)) {
            assertThat(raw.get(bytes("position"))).isEqualTo(bytes("mine"));
            assertThat(raw.get(families.get(1), bytes("position"))).containsExactly(1, 7, 8);
            raw.put(families.get(1), bytes("position"), new byte[] {2, 7, 8});
        }
        assertThatIOException().isThrownBy(this::open).withMessageContaining("newer release");
    }

    @Test
    void theDatabaseOfAnotherProgramIsRefusedAndStaysUsable() throws RocksDBException {
        Path foreign = root.resolve("foreign");
        try (RocksDB raw = RocksDB.open(foreign.toString())) {
            raw.put(bytes("a"), bytes("1"));
        }
        assertThatIOException()
                .isThrownBy(() -> RocksStore.open(foreign))
                .withMessageContaining("content that no replica has committed");
        try (Options options = new Options();
                RocksDB raw = RocksDB.open(options, foreign.toString())) {
            assertThat(raw.get(bytes("a"))).isEqualTo(bytes("1"));
        }
    }

    @Test
    void aDirectoryInUseIsRefusedWithAdvice() {
        assertThatIOException().isThrownBy(() -> RocksStore.open(directory())).withMessageContaining("another replica");
    }

    @Test
    void aScanMergesTheTransactionWithTheCommittedContent() throws IOException {
        List.of("a", "b", "c", "e").forEach(key -> db.put(bytes(key), bytes("old")));
        commit();
        db.delete(bytes("b"));
        db.put(bytes("c"), bytes("new"));
        db.put(bytes("d"), bytes("new"));
        assertThat(scan("b")).containsExactly("c=new", "d=new", "e=old");
        assertThat(scan("f")).isEmpty();
        List<String> visited = new ArrayList<>();
        db.scan(bytes(""), (key, value) -> visited.add(text(key)) && visited.size() < 2);
        assertThat(visited).containsExactly("a", "c");
    }

    /** Replicas commit at different entries, so the moment of a commit must not show in a scan. */
    @Test
    void aScanWithChangesActsLikeASortedMapWhateverIsCommitted() throws IOException {
        Random random = new Random(1);
        TreeMap<String, String> model = new TreeMap<>();
        for (int round = 0; round < 200; round++) {
            changeAtRandom(random, model);
            String[] last = {""};
            db.scan(bytes(""), (key, value) -> {
                assertThat(Map.entry(text(key), text(value))).isEqualTo(model.higherEntry(last[0]));
                last[0] = text(key);
                Arrays.fill(key, (byte) 'z');
                for (int changes = random.nextInt(3); changes > 0; changes--) {
                    changeAtRandom(random, model);
                }
                return true;
            });
            assertThat(model.higherKey(last[0])).isNull();
            if (random.nextInt(10) == 0) {
                commit();
            }
        }
    }

    private void changeAtRandom(Random random, Map<String, String> model) {
        String key = Integer.toString(random.nextInt(30));
        if (random.nextBoolean()) {
            model.remove(key);
            db.delete(bytes(key));
        } else {
            model.put(key, Integer.toString(random.nextInt()));
            db.put(bytes(key), bytes(model.get(key)));
        }
    }

    @Test
    void aVisitorCannotEndTheTransactionAndItsExceptionIsNoFailureOfTheStore() throws IOException {
        db.put(bytes("a"), bytes("1"));
        assertThatIllegalStateException()
                .isThrownBy(() -> db.scan(bytes(""), (key, value) -> {
                    assertThatIllegalStateException().isThrownBy(this::commit);
                    assertThatIllegalStateException().isThrownBy(store::close);
                    throw new IllegalStateException("of the visitor");
                }))
                .withMessage("of the visitor");
        commit();
        assertThat(scan("")).containsExactly("a=1");
    }

    @Test
    void theReadOnlyStateRefusesChanges() {
        db.put(bytes("a"), bytes("1"));
        KeyValues reader = store.readOnlyState();
        assertThatIllegalStateException().isThrownBy(() -> reader.put(bytes("b"), bytes("2")));
        assertThatIllegalStateException().isThrownBy(() -> reader.delete(bytes("a")));
        assertThat(scan("")).containsExactly("a=1");
    }

    @Test
    void nullIsRefusedByName() throws IOException {
        assertThatNullPointerException().isThrownBy(() -> db.get(null)).withMessageContaining("the key");
        assertThatNullPointerException().isThrownBy(() -> db.delete(null)).withMessageContaining("the key");
        assertThatNullPointerException()
                .isThrownBy(() -> db.put(null, bytes("")))
                .withMessageContaining("the key");
        assertThatNullPointerException()
                .isThrownBy(() -> db.put(bytes(""), null))
                .withMessageContaining("call delete");
        assertThatNullPointerException()
                .isThrownBy(() -> db.scan(null, (key, value) -> true))
                .withMessageContaining("empty array");
        store.check();
    }

    @Test
    void aClosedStoreThrowsInsteadOfUsingNativeObjects() throws IOException {
        commit();
        Frozen view = store.freeze();
        store.close();
        assertThatIllegalStateException().isThrownBy(() -> db.get(bytes("a")));
        assertThatIllegalStateException().isThrownBy(() -> db.put(bytes("a"), bytes("1")));
        assertThatIllegalStateException().isThrownBy(() -> scan(""));
        assertThatIllegalStateException().isThrownBy(this::commit);
        assertThatIllegalStateException().isThrownBy(store::freeze);
        assertThatIOException().isThrownBy(() -> view.save(OutputStream.nullOutputStream()));
        view.close();
    }

    @Test
    void aCloseEndsARunningExport() throws IOException {
        fill(10);
        OutputStream closing = new OutputStream() {
            @Override
            public void write(int ignored) throws IOException {
                store.close();
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                store.close();
            }
        };
        try (Frozen view = store.freeze()) {
            assertThatIOException().isThrownBy(() -> view.save(closing)).withMessageContaining("is closed");
        }
    }

    @Test
    void anImportOfSeveralFilesIsCompleteAndClearFreesItsSpace() throws IOException {
        fill(400);
        byte[] image = export();
        load(image);
        commit();
        assertThat(Arrays.mismatch(export(), image)).isNegative();
        store.close(); // While a compaction runs, the directory has both its input and its output.
        assertThat(tableBytes()).isBetween(40_000_000L, 45_000_000L);
        open();
        store.clear();
        assertThat(scan("")).isEmpty();
        assertThat(tableBytes()).isLessThan(100_000);
    }

    @Test
    void theCopyOfTheNativeLibraryIsDeletedAtOnce() throws IOException {
        Linux.assume("/proc");
        assertThat(Files.readAllLines(Path.of("/proc/self/maps")))
                .filteredOn(line -> line.contains("librocksdbjni"))
                .isNotEmpty()
                .allMatch(line -> line.endsWith("(deleted)"));
    }

    private long tableBytes() throws IOException {
        try (Stream<Path> files = Files.list(directory())) {
            return files.filter(file -> file.toString().endsWith(".sst"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    /** Commits values of 100 kB that cannot be compressed. */
    private void fill(int keys) throws IOException {
        Random random = new Random(1);
        byte[] value = new byte[100_000];
        for (int key = 0; key < keys; key++) {
            random.nextBytes(value);
            db.put(bytes(Integer.toString(key)), value);
        }
        commit();
    }

    private Path directory() {
        return root.resolve("missing").resolve("state");
    }

    private void commit() throws IOException {
        store.commit(bytes("position"));
    }

    private void load(byte[] image) throws IOException {
        commit();
        store.clear();
        store.load(new ByteArrayInputStream(image));
    }

    private byte[] export() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Frozen view = store.freeze()) {
            view.save(out);
        }
        return out.toByteArray();
    }

    private List<String> scan(String from) {
        List<String> entries = new ArrayList<>();
        store.readOnlyState().scan(bytes(from), (key, value) -> entries.add(text(key) + "=" + text(value)));
        return entries;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }
}
