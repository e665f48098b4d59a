package io.quorate.testkit.sim;

import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.engine.SlowTask;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Lets the {@link Ledger} stand for a state of some size: saving, exporting, loading and downloading it take virtual time.
 *
 * @hidden
 */
public final class StateSize {
    private static final long LONGEST_SMALL_MILLIS = 50;

    /** Longer than the 30 s for which a change tolerates trouble. */
    private static final long SHORTEST_LARGE_MILLIS = 35_000;

    private static final long LONGEST_LARGE_MILLIS = 70_000;

    /** The bytes that a large state adds to its snapshots. The transfer rate that follows from them also carries the log. */
    private static final byte[] BULK = new byte[1 << 20];

    private static final int CHUNK_BYTES = 4 << 10;
    private static final int WINDOW_BYTES = 4 * CHUNK_BYTES;
    private static final long UNLIMITED = 1 << 30;

    /** A step may wait for a running snapshot, an export, a download and a load, and then for the same at a second node. */
    private static final int TASKS_PER_STEP = 8;

    private final int bulkBytes;
    private long saveMillis;
    private long loadMillis;

    private StateSize(int bulkBytes) {
        this.bulkBytes = bulkBytes;
    }

    /** Returns a size that takes no time. */
    static StateSize none() {
        return new StateSize(0);
    }

    /** Returns the size of a life's state. A large state is as quick as a small one until it {@linkplain #grow grows}. */
    public static StateSize of(boolean isLarge, Randomness random) {
        StateSize size = new StateSize(isLarge ? BULK.length : 0);
        size.saveMillis = random.below(LONGEST_SMALL_MILLIS);
        size.loadMillis = random.below(LONGEST_SMALL_MILLIS);
        return size;
    }

    /**
     * Returns the settings for a large state. One snapshot follows the other in most runs, the log outlasts any download, and a donor
     * needs as long to send a snapshot as to save it.
     */
    public static SimSetup fit(SimSetup swarm, Randomness random) {
        SnapshotPolicy tiny = swarm.snapshots();
        SnapshotPolicy policy = new SnapshotPolicy(
                tiny.entries(), tiny.bytes(), tiny.step(), tiny.margin(), tiny.marginBytes(), UNLIMITED, UNLIMITED);
        TransferSettings usual = swarm.transfers();
        long bytesPerSecond = BULK.length * 1_000L / largeMillis(random);
        return swarm.withMessages(WINDOW_BYTES)
                .withSnapshots(
                        policy,
                        new TransferSettings(
                                CHUNK_BYTES, WINDOW_BYTES, bytesPerSecond, usual.maxBytes(), usual.pinTicks()));
    }

    private static long largeMillis(Randomness random) {
        return random.between(SHORTEST_LARGE_MILLIS, LONGEST_LARGE_MILLIS);
    }

    public void grow(Randomness random) {
        saveMillis = largeMillis(random);
        loadMillis = largeMillis(random);
    }

    public boolean isLarge() {
        return saveMillis >= SHORTEST_LARGE_MILLIS;
    }

    public boolean takesTime() {
        return saveMillis > 0;
    }

    /** Returns the time that an operator must add to each deadline. Downloads are slow even before the state grows. */
    public long timeoutMillis() {
        return bulkBytes > 0 ? TASKS_PER_STEP * LONGEST_LARGE_MILLIS : 0;
    }

    /** Writes the end of a snapshot. */
    void save(OutputStream out) throws IOException {
        SlowTask.spend(saveMillis * 1_000);
        out.write(BULK, 0, bulkBytes);
    }

    /** Writes the same bytes without taking time. */
    void saveQuickly(OutputStream out) throws IOException {
        out.write(BULK, 0, bulkBytes);
    }

    /** Reads the end of a snapshot. */
    void load(InputStream in) throws IOException {
        SlowTask.spend(loadMillis * 1_000);
        in.skipNBytes(bulkBytes);
    }
}
