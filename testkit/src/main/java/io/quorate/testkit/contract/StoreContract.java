package io.quorate.testkit.contract;

import static io.quorate.testkit.contract.OtherThreads.inThread;
import static io.quorate.testkit.contract.OtherThreads.runInThread;
import static io.quorate.testkit.contract.StorageCase.mustFail;
import static io.quorate.testkit.contract.StoreHistory.LAST;
import static io.quorate.testkit.contract.StoreHistory.LOADED;
import static io.quorate.testkit.contract.StoreHistory.assertPosition;
import static io.quorate.testkit.contract.StoreHistory.export;
import static io.quorate.testkit.contract.StoreHistory.position;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import io.quorate.testkit.contract.StoreProgram.Task;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a {@link Store}. A subclass needs a constructor without parameters, because other processes create it, too. They
 * get the system properties whose names begin with {@code contract.}.
 *
 * <p>Some tests strike at each <em>step</em> of a short history: each call of the C library that writes, syncs, truncates,
 * links, renames or removes a file. They need Linux and gcc. With {@code -Dtests.level=verify}, they try a sample of the
 * steps, and of the damages to files.
 *
 * <p>If the store offers {@linkplain Store#pieces pieces}, each commit of that history also changes some of them.
 * The tests of rollbacks and migrations are skipped if {@link Store#rollback} returns false, those of reports without views.
 *
 * <p>Check your database's defaults against these requirements, which the contract tests:
 *
 * <ul>
 *   <li>The database must not auto-commit, either when its buffer is full or when it is closed.
 *   <li>A commit must sync, and must fail if the sync fails. A load that bypasses the write-ahead log must do the same by
 *       the next commit.
 *   <li>Creating or renaming a file requires a sync of its directory, and creating a directory requires a sync of its parent.
 *   <li>The content and the position must be flushed together, or losing the write-ahead log separates them.
 *   <li>A transaction must not be bound to one thread.
 * </ul>
 *
 * <p>The contract may well miss a bug, so test these cases yourself:
 *
 * <ul>
 *   <li>content without a position, which the store must refuse;
 *   <li>files that change while the store is open, and writes and syncs of memory-mapped files;
 *   <li>memory usage, of which the contract measures only the heap used by {@link Store#pieces}.
 * </ul>
 *
 * @param <S> the type of the state
 */
public abstract class StoreContract<S> extends ViewStoreContract<S> {
    /** Creates the test. */
    protected StoreContract() {}

    /**
     * A new store has no position and no content, also when it is opened again. Its view can be loaded.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aNewStoreIsEmpty() throws Exception {
        history().assertStored(directory(), 0, "in a new store");
        history().assertStored(directory(), 0, "in a store without a commit");
        try (Store<S> store = open(directory())) {
            store.commit(position(1));
            byte[] empty = export(store);
            history().commit(store, 2);
            StoreHistory.load(store, empty);
            history().assertContent(store.state(), 0, "after the load of an empty view");
        }
    }

    /**
     * Commands, queries and reads see all changes at once. The position changes only with a commit.
     *
     * @throws Exception fails the test
     */
    @Test
    public void bothStatesShowUncommittedChanges() throws Exception {
        try (Store<S> store = open(directory())) {
            S state = store.state();
            S readOnly = store.readOnlyState();
            for (int commit = 1; commit <= 2; commit++) {
                history().change(store, commit);
                history().assertContent(state, commit, "before the commit");
                history().assertContent(readOnly, commit, "in the read-only state before the commit");
                assertPosition(store, commit - 1, "before the next commit");
                store.commit(position(commit));
                assertPosition(store, commit, "after the commit");
            }
        }
    }

    /**
     * The runtime keeps the objects of the state, so they stay valid through commits and loads.
     *
     * @throws Exception fails the test
     */
    @Test
    public void theStateIsAlwaysTheSameObject() throws Exception {
        byte[] image = image();
        try (Store<S> store = open(directory())) {
            S state = store.state();
            S readOnly = store.readOnlyState();
            history().play(store, image, commit -> {});
            assertThat(store.state()).as("the state after a load").isSameAs(state);
            assertThat(store.readOnlyState())
                    .as("the read-only state after a load")
                    .isSameAs(readOnly);
        }
    }

    /**
     * A commit without changes still stores its position, which has megabytes if there are many sessions.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aLargePositionIsCommittedWithoutChanges() throws Exception {
        byte[] large = StoreHistory.bytes(1, 3 << 20);
        try (Store<S> store = open(directory())) {
            history().commit(store, 1);
            store.commit(large.clone());
        }
        try (Store<S> store = open(directory())) {
            assertSameBytes("the position after a restart", store.position().orElse(new byte[0]), large);
            history().assertContent(store.state(), 1, "after a commit without changes");
        }
    }

    /**
     * {@code close} commits nothing, even if the open transaction has 80 MiB.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("slow")
    public void closeDropsUncommittedChanges() throws Exception {
        try (Store<S> store = open(directory())) {
            history().commit(store, 1);
            history().changeMuch(store, 2);
        }
        history().assertStored(directory(), 1, "after a close with uncommitted changes");
    }

    /**
     * Each call comes from another thread, and one more thread reads a view meanwhile. A transaction or a lock must not
     * belong to a thread.
     *
     * @throws Exception fails the test
     */
    @Test
    public void anyThreadMayUseTheStore() throws Exception {
        try (Store<S> store = inThread(() -> open(directory())).get()) {
            runInThread(() -> history().change(store, LOADED));
            runInThread(() -> history().assertContent(store.readOnlyState(), LOADED, "in another thread"));
            runInThread(() -> store.commit(position(LOADED)));
            try (Frozen view = inThread(store::freeze).get()) {
                FutureTask<byte[]> saved = inThread(() -> StoreHistory.save(view));
                runInThread(() -> history().commit(store, LAST));
                assertHasContent("a view that another thread reads during a commit", saved.get(), LOADED);
            }
        }
        history().assertStored(directory(), LAST, "after commits in changing threads");
    }

    /**
     * A directory that this process uses cannot be opened again, and the attempt does no harm.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aSecondOpenIsRefused() throws Exception {
        try (Store<S> store = open(directory())) {
            mustFail("a second open", () -> open(directory()).close());
            history().commit(store, 1);
            Path alias = directory().resolve("..").resolve(directory().getFileName());
            mustFail("a second open under another name", () -> open(alias).close());
            history().commit(store, 2);
        }
        history().assertStored(directory(), 2, "after a refused open");
    }

    /**
     * A directory that another process uses is refused, until that process is killed.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aSecondProcessIsRefused() throws Exception {
        image();
        try (StoreProcess other = new StoreProcess(getClass(), files(), Task.COMMIT, 2, Map.of())) {
            other.await();
            mustFail(
                    "open of a directory that another process uses",
                    () -> open(directory()).close());
        }
        history().assertStored(directory(), 2, "after the kill of the other process");
    }
}
