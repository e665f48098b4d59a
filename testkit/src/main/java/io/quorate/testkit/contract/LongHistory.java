package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Continues {@link StoreHistory} with restarts and a large commit, so that a store spreads its data over several files. It
 * adds keys that most commits leave alone, which show if a store mixes the files of different times.
 *
 * @param <S> the type of the state
 */
final class LongHistory<S> {
    /** The commit of 18 MiB, after which most databases flush a buffer or make a checkpoint. */
    static final int LARGE = 7;

    static final int END = 8;

    /** The commit that adds the first of these keys. */
    private static final int FILLED = 5;

    private static final int FIRST_KEY = StoreHistory.KEYS + 1;
    private static final int FILLED_KEYS = 32;
    private static final int LARGE_KEYS = 320;

    private final StoreCase<S> test;
    private final StoreHistory<S> history;

    LongHistory(StoreCase<S> test) {
        this.test = test;
        this.history = new StoreHistory<>(test);
    }

    /** Plays up to a commit in an empty directory, and runs an action before it closes the store. */
    void play(Path directory, byte[] image, int last, Runnable atEnd) throws IOException {
        int commit = 1;
        for (int restart : new int[] {1, FILLED, END}) {
            try (Store<S> store = test.open(directory)) {
                for (; commit <= Math.min(restart, last); commit++) {
                    commit(store, commit, image);
                }
                if (commit > last) {
                    atEnd.run();
                    return;
                }
            }
        }
    }

    private void commit(Store<S> store, int commit, byte[] image) throws IOException {
        if (commit == StoreHistory.LOADING) {
            StoreHistory.load(store, image);
            return;
        }
        history.change(store, commit);
        for (int key = 0; (commit == FILLED || commit == LARGE) && key < LARGE_KEYS; key++) {
            int stored = FIRST_KEY + key;
            value(commit, key).ifPresent(value -> test.put(store.state(), stored, value));
        }
        StoreHistory.commitPosition(store, commit);
    }

    private static Optional<byte[]> value(int commit, int key) {
        if (commit < FILLED || (commit < LARGE && key >= FILLED_KEYS)) {
            return Optional.empty();
        }
        int small = commit < LARGE ? 1000 : 999;
        byte[] value = new byte[key < FILLED_KEYS ? small : 64 << 10];
        Arrays.fill(value, (byte) (1 + key % 255));
        return Optional.of(value);
    }

    /**
     * Expects the content and the pieces of the commit that the position names.
     *
     * @param allowsOtherBytes accepts wrong bytes within a large value of the right length, which only a checksum shows
     */
    void assertWhole(Store<S> store, boolean allowsOtherBytes, String when) throws IOException {
        int commit = StoreHistory.lastCommit(store, when);
        String found = when + ", the position is that of commit " + commit + ". Then";
        PieceHistory.assertPieces(store, commit, found);
        if (commit == StoreHistory.LOADING) {
            return;
        }
        history.assertContent(store.state(), commit, found);
        for (int key = 0; key < LARGE_KEYS; key++) {
            Optional<byte[]> expected = value(commit, key);
            Optional<byte[]> value = test.get(store.state(), FIRST_KEY + key);
            int number = FIRST_KEY + key;
            boolean isRight = allowsOtherBytes
                    ? value.map(bytes -> bytes.length).equals(expected.map(bytes -> bytes.length))
                    : Arrays.equals(value.orElse(null), expected.orElse(null));
            assertThat(isRight)
                    .withFailMessage(() -> found + " key " + number + " must have " + StoreHistory.describe(expected)
                            + ", but has " + StoreHistory.describe(value))
                    .isTrue();
        }
    }
}
