package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.api.Store;
import io.quorate.testkit.contract.StoreProgram.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.io.TempDir;

/** The common part of the tests of {@link StoreContract}: the store, its files, and other processes that use them. */
@ExtendWith(ClauseFailure.class)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class StoreCase<S> implements Extension {
    @TempDir
    Path root;

    boolean triesEveryStep = System.getProperty("tests.level", "deep").equals("deep");

    /**
     * Opens a store.
     *
     * @param directory the directory for all files; it may be missing, but its parent exists
     * @return the store
     * @throws IOException if the store refuses the directory
     */
    protected abstract Store<S> open(Path directory) throws IOException;

    /**
     * Adds or replaces a value, also in an empty store. The order of these calls must not show in the content.
     *
     * @param state the state
     * @param key a number from 0 on
     * @param value up to 64 KiB
     */
    protected abstract void put(S state, int key, byte[] value);

    /**
     * Removes a value if it is present, also in an empty store.
     *
     * @param state the state
     * @param key a number from 0 on
     */
    protected abstract void remove(S state, int key);

    /**
     * Reads a value without any change, also in an empty store.
     *
     * @param state the state, or the read-only state
     * @param key a number from 0 on
     * @return empty if the key has no value
     */
    protected abstract Optional<byte[]> get(S state, int key);

    final StoreHistory<S> history() {
        return new StoreHistory<>(this);
    }

    /** The faulty disk recognizes open files by their real paths. */
    final StoreFiles files() throws IOException {
        return new StoreFiles(root.toRealPath());
    }

    final Path directory() throws IOException {
        return files().store(0);
    }

    /** Returns the bytes for a load, and leaves them for other processes. */
    final byte[] image() throws IOException {
        byte[] image = history().image(root.resolve("donor"));
        Files.write(files().image(), image);
        return image;
    }

    final void assumeRollback() throws IOException {
        try (Store<S> store = open(directory())) {
            assumeTrue(store.rollback(), "the store offers no rollback");
        }
    }

    /** Runs a task in another process, and kills that process. */
    final StoreProcess run(Task task, int number, Map<String, String> environment) throws Exception {
        try (StoreProcess process = new StoreProcess(getClass(), files(), task, number, environment)) {
            process.await();
            return process;
        }
    }

    static void assertSameBytes(String what, byte[] found, byte[] expected) {
        int difference = Arrays.mismatch(found, expected);
        assertThat(difference)
                .withFailMessage(
                        "%s differs from byte %s on; it has %s bytes, and should have %s",
                        what, difference, found.length, expected.length)
                .isNegative();
    }

    /** Returns the bytes by which replicas compare the content of a commit. */
    final byte[] inspected(int commit) throws IOException {
        try (Store<S> store = open(root.resolve("inspected-" + commit))) {
            history().commit(store, commit);
            return StoreHistory.inspect(store);
        }
    }

    /** Loads a view into another store. Two views of one content may have different bytes. */
    final void assertHasContent(String what, byte[] view, int commit) throws IOException {
        try (Store<S> store = open(root.resolve("receiver"))) {
            StoreHistory.load(store, view);
            store.commit(StoreHistory.position(commit));
            history().assertContent(store.state(), commit, "in " + what);
        }
    }
}
