package io.quorate.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Scans jump over runs of deleted keys, and still find exactly the keys of a sorted map. */
class GapsTest {
    private static final int QUEUES = 3;
    private static final int JOBS = 400;

    /** Gives access to RocksDB's counts, which cover all databases that a thread uses. */
    private static RocksDB counter;

    @TempDir
    Path root;

    private Store<KeyValues> store;
    private KeyValues db;
    private NavigableMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
    private NavigableMap<byte[], byte[]> committed = new TreeMap<>(model);
    private int nextJob;

    @BeforeAll
    static void openCounter(@TempDir Path directory) throws IOException, RocksDBException {
        NativeLibrary.load();
        counter = RocksDB.open(directory.toString());
    }

    @AfterAll
    static void closeCounter() {
        counter.close();
    }

    @BeforeEach
    void open() throws IOException {
        store = RocksStore.open(root);
        db = store.state();
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @ParameterizedTest(name = "{0} waiting jobs, {1} stuck")
    @CsvSource({"0, 0", "20, 0", "20, 1"})
    void aStepOfAnOldQueueSkipsNoMoreTombstonesThanAtFirst(int waiting, int stuck) throws IOException {
        for (; nextJob < waiting + stuck; nextJob++) {
            for (int queue = 0; queue < QUEUES; queue++) {
                db.put(key(queue, nextJob), new byte[0]);
            }
        }
        long first = tombstonesInSteps(stuck);
        assertThat(first).isPositive();
        steps(1_500, 100, stuck);
        steps(1, 1, stuck);
        assertThat(tombstonesInSteps(stuck)).isLessThanOrEqualTo(2 * first);
        close();
        open();
        steps(1, 1, stuck); // The first scan finds the gaps again.
        assertThat(tombstonesInSteps(stuck)).isLessThanOrEqualTo(2 * first);
    }

    @Test
    void aBurstOfJobsDoesNotDisplaceTheGaps() throws IOException {
        steps(1_500, 100, 0);
        steps(1, 1, 0);
        for (int job = 0; job < 20_000; job++) {
            db.put(key(0, nextJob + job), new byte[0]);
        }
        commit();
        long skipped = tombstonesIn(() -> {
            for (int queue = 0; queue < QUEUES; queue++) {
                db.scan(new byte[] {(byte) queue}, (key, value) -> false);
            }
        });
        assertThat(skipped).isLessThan(100);
    }

    @Test
    void fullRangesForgetTheLeastRecentlyUsedOnes() {
        Ranges ranges = new Ranges();
        int count = (int) (Ranges.MAX_BYTES / 1_000);
        for (int i = 0; i < count; i++) {
            assertThat(ranges.add(key(0, i), Arrays.copyOf(key(0, i), 1_000))).isTrue();
            assertThat(ranges.around(key(0, 0))).isNotNull();
        }
        assertThat(ranges.around(key(0, 1))).isNull();
        assertThat(ranges.around(key(0, count - 1))).isNotNull();
    }

    @Test
    void aScanPassesRunsBetweenKeysThatAreTooLongForGaps() throws IOException {
        byte[] middle = Arrays.copyOf(key(1, 0), (int) Ranges.MAX_BYTES * 3 / 4);
        change(0, 0, JOBS, null);
        put(middle.clone(), new byte[0]);
        change(2, 0, JOBS, null);
        put(key(3, 0), new byte[0]);
        commit();
        put(middle, null);
        assertScan(db, model, new byte[0], 2);
    }

    @Test
    void aCommitLetsRocksDbDropTheTombstonesOfItsLastFiles() throws IOException {
        change(0, 0, JOBS, null);
        commit();
        close();
        open();
        commit();
        // A view knows no gaps. It stays open, because its release would also start the compaction.
        try (Store.View<KeyValues> view = store.view().orElseThrow()) {
            assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
                while (tombstonesIn(() -> view.state().scan(new byte[0], (key, value) -> true)) > 0) {
                    Thread.onSpinWait(); // The compaction runs in the background.
                }
            });
        }
    }

    @Test
    void aLoadFillsTheGaps() throws IOException {
        change(1, 0, JOBS, new byte[0]);
        commit();
        byte[] image = export();
        NavigableMap<byte[], byte[]> exported = committed;
        change(1, 0, JOBS, null);
        commit();
        assertScan(db, model, new byte[0], JOBS);
        load(image, exported);
        assertScan(db, model, new byte[0], JOBS);
    }

    @Test
    void scansActLikeASortedMapWhateverHappensToTheStore() throws IOException {
        Random random = new Random(Long.getLong("quorate.seed", 1));
        commit();
        byte[] image = export();
        NavigableMap<byte[], byte[]> exported = committed;
        for (int round = 0; round < 3 * Integer.getInteger("simulator.seeds", 1); round++) {
            NavigableMap<byte[], byte[]> viewed = committed;
            try (Store.View<KeyValues> view = store.view().orElseThrow()) {
                for (int step = 0; step < 400; step++) {
                    act(random);
                }
                assertScan(view.state(), viewed, new byte[0], Integer.MAX_VALUE);
            }
            if (round % 3 == 0) {
                commit();
                image = export();
                exported = committed;
            } else if (round % 3 == 1) {
                load(image, exported);
            } else {
                close();
                open();
                model = new TreeMap<>(committed);
            }
        }
    }

    private void act(Random random) throws IOException {
        byte[] value = {(byte) random.nextInt()};
        switch (random.nextInt(16)) {
            case 0 -> commit();
            case 1 -> {
                store.rollback();
                model = new TreeMap<>(committed);
            }
            case 2 -> change(random.nextInt(QUEUES), random.nextInt(JOBS), random.nextInt(40), value);
            case 3, 4, 5 -> change(random.nextInt(QUEUES), random.nextInt(JOBS), random.nextInt(200), null);
            case 6, 7, 8 -> put(anyKey(random), value);
            case 9, 10 -> scanAndChange(random);
            case 11 -> assertScan(db, model, new byte[0], Integer.MAX_VALUE);
            default -> assertScan(store.readOnlyState(), model, anyKey(random), 1 + random.nextInt(3));
        }
    }

    private void scanAndChange(Random random) {
        byte[] from = anyKey(random);
        byte[][] next = {from.clone()};
        boolean[] goesOn = {true};
        db.scan(from, (key, value) -> {
            assertThat(key).isEqualTo(model.ceilingKey(next[0]));
            next[0] = Database.after(key);
            switch (random.nextInt(6)) {
                case 0 -> put(anyKey(random), value);
                case 1 -> put(next[0].clone(), value);
                case 2 -> assertScan(db, model, anyKey(random), 2);
                default -> put(key, null);
            }
            Arrays.fill(key, (byte) -1);
            Arrays.fill(from, (byte) 0);
            goesOn[0] = random.nextInt(10) > 0;
            return goesOn[0];
        });
        assertThat(goesOn[0] ? model.ceilingKey(next[0]) : null).isNull();
    }

    /** Returns a job's key, a prefix of it, or the key directly above it. */
    private static byte[] anyKey(Random random) {
        int[] lengths = {0, 1, 1, 4, 5, 5, 5, 5, 6};
        return Arrays.copyOf(
                key(random.nextInt(QUEUES + 1), random.nextInt(JOBS)), lengths[random.nextInt(lengths.length)]);
    }

    private static void assertScan(KeyValues state, NavigableMap<byte[], byte[]> expected, byte[] from, int max) {
        List<List<ByteBuffer>> found = new ArrayList<>();
        state.scan(from, (key, value) -> found.add(entry(key, value)) && found.size() < max);
        assertThat(found)
                .isEqualTo(expected.tailMap(from).entrySet().stream()
                        .limit(max)
                        .map(entry -> entry(entry.getKey(), entry.getValue()))
                        .toList());
    }

    private static List<ByteBuffer> entry(byte[] key, byte[] value) {
        return List.of(ByteBuffer.wrap(key), ByteBuffer.wrap(value));
    }

    private void change(int queue, int first, int count, byte[] value) {
        for (int job = first; job < first + count; job++) {
            put(key(queue, job), value);
        }
    }

    /** Deletes the key if the value is null. Afterwards, the caller's array is overwritten. */
    private void put(byte[] key, byte[] value) {
        if (value == null) {
            model.remove(key);
            db.delete(key);
        } else {
            model.put(key.clone(), value);
            db.put(key, value);
        }
        Arrays.fill(key, (byte) -1);
    }

    /** In each step, every queue gets a job, loses its first one that is not stuck, and is asked for the next. */
    private void steps(int count, int perCommit, int stuck) throws IOException {
        for (int step = 1; step <= count; step++, nextJob++) {
            for (int queue = 0; queue < QUEUES; queue++) {
                db.put(key(queue, nextJob), new byte[0]);
                int[] seen = {0};
                db.scan(new byte[] {(byte) queue}, (key, value) -> {
                    if (seen[0] == stuck) {
                        db.delete(key);
                    }
                    return seen[0]++ <= stuck;
                });
            }
            if (step % perCommit == 0) {
                commit();
                db.delete(key(0, 0xffffff));
                store.rollback();
            }
        }
    }

    private long tombstonesInSteps(int stuck) throws IOException {
        return tombstonesIn(() -> steps(200, 25, stuck));
    }

    private interface Work {
        void run() throws IOException;
    }

    private static long tombstonesIn(Work work) throws IOException {
        counter.setPerfLevel(PerfLevel.ENABLE_COUNT);
        PerfContext counts = counter.getPerfContext();
        counts.reset();
        work.run();
        return counts.getInternalDeleteSkippedCount();
    }

    private void commit() throws IOException {
        store.commit(new byte[] {1});
        committed = new TreeMap<>(model);
    }

    private byte[] export() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Frozen frozen = store.freeze()) {
            frozen.save(out);
        }
        return out.toByteArray();
    }

    private void load(byte[] image, NavigableMap<byte[], byte[]> content) throws IOException {
        store.clear();
        assertScan(db, new TreeMap<>(Arrays::compareUnsigned), new byte[0], 1);
        store.load(new ByteArrayInputStream(image));
        model = new TreeMap<>(content);
        commit();
    }

    private static byte[] key(int queue, int job) {
        return ByteBuffer.allocate(5).put((byte) queue).putInt(job).array();
    }
}
