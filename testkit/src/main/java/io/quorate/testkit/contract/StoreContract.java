package io.quorate.testkit.contract;

import static io.quorate.testkit.contract.OtherThreads.inThread;
import static io.quorate.testkit.contract.OtherThreads.runInThread;
import static io.quorate.testkit.contract.StorageCase.mustFail;
import static io.quorate.testkit.contract.StoreHistory.LAST;
import static io.quorate.testkit.contract.StoreHistory.LOADED;
import static io.quorate.testkit.contract.StoreHistory.LOADING;
import static io.quorate.testkit.contract.StoreHistory.assertPosition;
import static io.quorate.testkit.contract.StoreHistory.export;
import static io.quorate.testkit.contract.StoreHistory.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import io.quorate.testkit.contract.StoreProgram.Task;
import io.quorate.testkit.disk.FaultyLibc;
import io.quorate.testkit.internal.platform.Linux;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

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
 * @param <S> the type of the state
 * @since 0.2.0
 */
@ExtendWith(ClauseFailure.class)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public abstract class StoreContract<S> {
    @TempDir
    Path root;

    boolean triesEveryStep = System.getProperty("tests.level", "deep").equals("deep");

    /** Creates the test. */
    protected StoreContract() {}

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
     * Several views are open during commits, a clear and a load. Each keeps the content of its moment, even if it is read
     * only at the end.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aViewNeverChanges() throws Exception {
        byte[] image = image();
        try (Store<S> store = open(directory())) {
            history().commit(store, 1);
            byte[] first = export(store);
            try (Frozen older = store.freeze()) {
                history().commit(store, 2);
                byte[] second = export(store);
                try (Frozen newer = store.freeze()) {
                    StoreHistory.load(store, image);
                    store.commit(position(LOADED));
                    history().assertContent(store.state(), LOADED, "after a load with open views");
                    history().change(store, LAST);
                    assertSameBytes("the newer view after a load", StoreHistory.save(newer), second);
                }
                assertSameBytes("the older view after a commit and a load", StoreHistory.save(older), first);
            }
        }
    }

    /**
     * Replicas compare their views. So a view shows neither the position, nor the order of changes, commits, loads and
     * restarts.
     *
     * @throws Exception fails the test
     */
    @Test
    public void equalContentsGiveEqualBytes() throws Exception {
        byte[] image = image();
        try (Store<S> store = open(directory())) {
            history().commit(store, 1);
            for (int key = StoreHistory.KEYS - 1; key >= 0; key--) {
                history().change(store.state(), LOADED, key);
                store.commit(position(2));
            }
            assertSameBytes("the view after another history", export(store), image);
        }
        try (Store<S> store = open(directory())) {
            store.commit(position(2));
            assertSameBytes("the view after a restart", export(store), image);
            StoreHistory.load(store, image);
            store.commit(position(LAST));
            assertSameBytes("the view after its load", export(store), image);
        }
    }

    /**
     * {@code clear} removes all content, and {@code load} brings that of a view. Both keep the position, and can be
     * repeated, also after a restart.
     *
     * @throws Exception fails the test
     */
    @Test
    public void clearAndLoadReplaceOnlyTheContent() throws Exception {
        byte[] image = image();
        try (Store<S> store = open(directory())) {
            history().commit(store, LOADING);
            for (int round = 0; round < 2; round++) {
                store.clear();
                assertPosition(store, LOADING, "after a clear");
                history().assertContent(store.state(), 0, "after a clear");
                store.load(new ByteArrayInputStream(image));
                assertPosition(store, LOADING, "after a load");
                history().assertContent(store.readOnlyState(), LOADED, "after a load");
            }
        }
        try (Store<S> store = open(directory())) {
            assertPosition(store, LOADING, "after a load without a commit, and a restart");
            StoreHistory.load(store, image);
            StoreHistory.commitPosition(store, LOADED);
        }
        history().assertStored(directory(), LOADED, "after a load, a commit and a restart");
    }

    /**
     * {@code load} throws an {@link IOException} if its stream ends too soon, even between two entries, or has another
     * format. The position remains, and the next load works.
     *
     * @throws Exception fails the test
     */
    @Test
    public void loadRefusesATruncatedOrForeignStream() throws Exception {
        byte[] image = image();
        for (int length : new int[] {0, image.length / 2, image.length - 4, image.length - 1}) {
            mustNotLoad("the first " + length + " of " + image.length + " bytes", Arrays.copyOf(image, length));
        }
        mustNotLoad("random bytes", StoreHistory.bytes(1, 1000));
        history().assertRecovers(directory(), LOADING, image, "after a failed load");
    }

    private void mustNotLoad(String what, byte[] bytes) throws IOException {
        try (Store<S> store = open(directory())) {
            mustFail("load of " + what, () -> StoreHistory.load(store, bytes));
        }
    }

    /**
     * Pieces show their changes at once. A commit makes them durable, and {@code close} drops the later changes.
     * @throws Exception fails the test
     * @since 0.3.0
     */
    @Test
    public void piecesBelongToTheTransaction() throws Exception {
        assumePieces();
        long high = 1L << 40;
        Optional<byte[]> large = Optional.of(StoreHistory.bytes(1, PieceHistory.LARGEST));
        try (Store<S> store = open(directory())) {
            Store.Pieces pieces = store.pieces().orElseThrow();
            pieces.removeBefore(Long.MAX_VALUE);
            for (int commit = 1; commit <= 2; commit++) {
                PieceHistory.change(store, commit);
                PieceHistory.assertPieces(store, commit, "before the commit");
                assertPosition(store, commit - 1, "after a change of the pieces");
                pieces.put(high, large.get().clone());
                store.commit(position(commit));
            }
            pieces.removeBefore(high);
            PieceHistory.assertPieces(store, 0, "after their removal");
            PieceHistory.assertPiece(pieces, high, large, "after the removal of the lower ones");
            pieces.put(0, new byte[1]);
        }
        try (Store<S> store = open(directory())) {
            PieceHistory.assertPieces(store, 2, "after a close with uncommitted pieces");
            PieceHistory.assertPiece(store.pieces().orElseThrow(), high, large, "after a restart");
            store.pieces().orElseThrow().removeBefore(Long.MAX_VALUE);
            store.commit(position(LAST));
        }
        try (Store<S> store = open(directory())) {
            assertPosition(store, LAST, "after the removal of all pieces");
            PieceHistory.assertPieces(store, 0, "after the removal of all");
            PieceHistory.assertPiece(store.pieces().orElseThrow(), high, Optional.empty(), "after the removal of all");
        }
    }

    /**
     * Neither commands nor views see the pieces. Commands, {@code clear} and {@code load} keep the committed ones.
     * @throws Exception fails the test
     * @since 0.3.0
     */
    @Test
    public void piecesAreApartFromTheContent() throws Exception {
        assumePieces();
        byte[] image = image();
        try (Store<S> store = open(directory())) {
            store.commit(position(1));
            byte[] empty = export(store);
            StoreHistory.commitPosition(store, LOADING);
            history().assertContent(store.state(), 0, "in a store with only pieces");
            assertSameBytes("the view of a store with only pieces", export(store), empty);
            history().change(store, LOADING);
            PieceHistory.assertPieces(store, LOADING, "after commands");
            store.commit(position(LOADING));
            store.clear();
            PieceHistory.assertPieces(store, LOADING, "after a clear");
            store.load(new ByteArrayInputStream(image));
            store.commit(position(LOADING));
            PieceHistory.assertPieces(store, LOADING, "after a load");
        }
    }

    /**
     * The heap does not grow with the pieces, neither before nor after their commit.
     * @throws Exception fails the test
     * @since 0.3.0
     */
    @Test
    @Tag("process")
    public void piecesAreNotKeptInTheHeap() throws Exception {
        assumePieces();
        run(Task.MANY_PIECES, 0, Map.of());
    }

    private void assumePieces() throws IOException {
        try (Store<S> store = open(directory())) {
            assumeTrue(store.pieces().isPresent(), "the store offers no pieces");
        }
    }

    /**
     * {@code rollback} drops the changes of the content and of the pieces, also before the first commit. The store then has
     * an open transaction again.
     * @throws Exception fails the test
     * @since 0.3.0
     */
    @Test
    public void aRollbackReturnsToTheLastCommit() throws Exception {
        assumeRollback();
        try (Store<S> store = open(directory())) {
            for (int commit = 0; commit < 2; commit++) {
                for (int dropped : new int[] {LAST, LOADED}) {
                    history().change(store, dropped);
                    PieceHistory.change(store, dropped);
                    history().assertRollsBack(store, commit, "after a rollback");
                }
                history().commit(store, commit + 1);
            }
            store.rollback();
            history().change(store, LAST);
        }
        history().assertStored(directory(), 2, "after rollbacks, commits and a restart");
    }

    /**
     * A rollback changes no open view, and leaves no trace in later ones.
     * @throws Exception fails the test
     * @since 0.3.0
     */
    @Test
    public void aRollbackKeepsOpenViews() throws Exception {
        assumeRollback();
        byte[] image = image();
        try (Store<S> store = open(directory())) {
            history().commit(store, 1);
            byte[] first = export(store);
            try (Frozen view = store.freeze()) {
                history().commit(store, LOADED);
                history().change(store, LAST);
                history().assertRollsBack(store, LOADED, "after a rollback with an open view");
                assertSameBytes("an open view after a rollback", StoreHistory.save(view), first);
            }
            store.commit(position(LOADED));
            assertSameBytes("a new view after a rollback", export(store), image);
        }
    }

    /**
     * {@code migrate} passes the exception of its work on. A rollback then drops the changes, and the next migration works.
     * @throws Exception fails the test
     * @since 0.3.0
     */
    @Test
    public void aMigrationThatThrowsIsRolledBack() throws Exception {
        assumeRollback();
        RuntimeException mistake = new IllegalStateException("the mistake of a migration");
        try (Store<S> store = open(directory())) {
            history().commit(store, 1);
            Throwable thrown = catchThrowable(() -> store.migrate(() -> {
                history().changeAll(store.state(), LAST);
                throw mistake;
            }));
            assertThat(thrown).as("what migrate throws if its work throws").isSameAs(mistake);
            history().assertRollsBack(store, 1, "after the rollback of a migration");
            history().migrate(store, 2);
        }
        history().assertStored(directory(), 2, "after a migration and a restart");
    }

    /**
     * Another thread interrupts a command, the time after a command, and a migration. The store may ignore that, or refuse
     * the further changes, but its database has not failed. After a rollback, it works as before.
     *
     * @throws Exception fails the test
     * @since 0.4.0
     */
    @Test
    public void aRollbackEndsAnInterrupt() throws Exception {
        assumeRollback();
        try (Store<S> store = open(directory())) {
            history().commit(store, 1);
            history().assertOutlastsInterrupts(store, 1);
            history().migrate(store, 2);
        }
        history().assertStored(directory(), 2, "after interrupts, a migration and a restart");
    }

    /**
     * A process is killed at each step of a migration and its commit. The store then has all of it with the new position, or
     * none of it with the old one.
     * @throws Exception fails the test
     * @since 0.3.0
     */
    @Test
    @Tag("process")
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // Starts a process for each step.
    public void aKillAtAnyStepOfAMigrationLeavesAWholeCommit() throws Exception {
        assumeRollback();
        Map<String, String> faulty = faultyDisk();
        byte[] image = image();
        for (int run = 0; files().struckSteps().size() == run; run++) {
            Files.deleteIfExists(files().trigger()); // The next process must reach its migration.
            int step = StoreFiles.step(run, triesEveryStep ? 1 : 11);
            int acknowledged = run(Task.KILL_MIGRATION, step, faulty).acknowledged(step);
            assertRecovers(files().store(step), acknowledged, run, image, "a kill at step " + step + " of a migration");
        }
    }

    /**
     * A view for a report shows the last commit, also after a load, and neither the open transaction nor later commits.
     *
     * @throws Exception fails the test
     * @since 0.4.0
     */
    @Test
    public void aReportSeesExactlyOneCommit() throws Exception {
        new StoreViews<>(this).assertShowOneCommit(directory(), image());
    }

    /**
     * A view for a report keeps its content through rollbacks, interrupts and a migration.
     *
     * @throws Exception fails the test
     * @since 0.4.0
     */
    @Test
    public void aReportOutlastsRollbacksAndMigrations() throws Exception {
        assumeRollback();
        new StoreViews<>(this).assertOutlastRollbacks(directory());
    }

    /**
     * Another thread closes a view that is in use. Its reads then throw, and nothing done to a view harms the store.
     *
     * @throws Exception fails the test
     * @since 0.4.0
     */
    @Test
    public void closingItsViewStopsAReport() throws Exception {
        new StoreViews<>(this).assertCloseWhileInUse(directory());
    }

    private void assumeRollback() throws IOException {
        try (Store<S> store = open(directory())) {
            assumeTrue(store.rollback(), "the store offers no rollback");
        }
    }

    /**
     * Each call comes from another thread, and one more thread reads a view meanwhile. A transaction or a lock must not
     * belong to a thread.
     *
     * @throws Exception fails the test
     */
    @Test
    public void anyThreadMayUseTheStore() throws Exception {
        byte[] image = image();
        try (Store<S> store = inThread(() -> open(directory())).get()) {
            runInThread(() -> history().change(store, LOADED));
            runInThread(() -> history().assertContent(store.readOnlyState(), LOADED, "in another thread"));
            runInThread(() -> store.commit(position(LOADED)));
            try (Frozen view = inThread(store::freeze).get()) {
                FutureTask<byte[]> saved = inThread(() -> StoreHistory.save(view));
                runInThread(() -> history().commit(store, LAST));
                assertSameBytes("a view that another thread reads during a commit", saved.get(), image);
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

    /**
     * A process is killed with 80 MiB of uncommitted changes. Some databases commit by themselves when their buffer is
     * full; switch that off.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aKillDropsUncommittedChanges() throws Exception {
        run(Task.CHANGE_MUCH, 0, Map.of());
        history().assertStored(directory(), 1, "after a kill with uncommitted changes");
    }

    /**
     * A process is killed at each step of an open, five commits, a clear, a load and a close. The store then has the last
     * acknowledged commit or the next one, with its content, and works again. The same holds for a power failure at that
     * step, after which each file has the content of its last {@code fsync}, {@code fdatasync} or write with
     * {@code O_DSYNC}. The power fails twice: once all names remain, and once each directory has only the entries of
     * its last sync.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    @Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // Starts a process for each step.
    public void aKillOrPowerFailureAtAnyStepLeavesAWholeCommit() throws Exception {
        Map<String, String> faulty = faultyDisk();
        byte[] image = image();
        for (int run = 0; files().struckSteps().size() == run; run++) {
            files().forgetSyncs();
            int step = StoreFiles.step(run, triesEveryStep ? 1 : 37);
            int acknowledged = run(Task.KILL, step, faulty).acknowledged(step);
            Path synced = files().afterPowerFailure(step);
            Path names = files().withSyncedNames(step);
            files().copySyncedNames(step, names);
            assertRecovers(files().store(step), acknowledged, run, image, "a kill at step " + step);
            assertRecovers(synced, acknowledged, run, image, "a power failure at step " + step);
            assertRecovers(
                    names, acknowledged, run, image, "a power failure that loses unsynced names at step " + step);
        }
    }

    /**
     * The disk is full from each step on. The store acknowledges no commit that it has not stored. If a command catches
     * the exception, {@code check} throws. After a close, the store recovers as after a kill.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    public void aFullDiskAtAnyStepLeavesAWholeCommit() throws Exception {
        failSteps(Task.FULL, 13, "a full disk");
    }

    /**
     * A single step fails with an I/O error, and the later ones work. The rules are those for a full disk.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    public void anErrorAtAnyStepLeavesAWholeCommit() throws Exception {
        failSteps(Task.ERROR, 11, "an I/O error");
    }

    private void failSteps(Task task, int sampleStride, String fault) throws Exception {
        Map<String, String> faulty = faultyDisk();
        byte[] image = image();
        int stride = triesEveryStep ? 1 : sampleStride;
        StoreProcess ended = run(task, stride, faulty);
        int faults = files().struckSteps().size();
        for (int run = 0; run <= faults; run++) {
            int step = StoreFiles.step(run, stride);
            assertRecovers(files().store(step), ended.acknowledged(step), run, image, fault + " at step " + step);
        }
    }

    /** The last run has fewer steps than its fault needs, so it must be complete. */
    private void assertRecovers(Path store, int acknowledged, int run, byte[] image, String fault) throws IOException {
        List<String> struck = files().struckSteps();
        if (run < struck.size()) {
            history().assertRecovers(store, acknowledged, image, "after " + fault + " (" + struck.get(run) + ")");
        } else {
            assertThat(acknowledged).as("the commits without a fault").isEqualTo(LAST);
            history().assertStored(store, LAST, "after " + fault + ", which follows the last step");
            assumeTrue(run > 0, "the store has too few steps for a sample, or does not write through the C library");
        }
    }

    /**
     * All syncs fail. A commit that returns now has not synced, or has ignored the error.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aCommitFailsIfItsSyncFails() throws Exception {
        Map<String, String> faulty = faultyDisk();
        byte[] image = image();
        assertThat(run(Task.FAIL_SYNCS, 1, faulty).acknowledged(0))
                .as("the last commit that has returned, if all syncs fail after the first one")
                .isEqualTo(1);
        history().assertRecovers(directory(), 1, image, "after a failed sync");
    }

    /**
     * The power fails after the commit that follows a load. A store that loads without its write-ahead log must have synced
     * the content by then.
     *
     * @throws Exception fails the test
     */
    @Test
    @Tag("process")
    public void aCommittedLoadSurvivesAPowerFailure() throws Exception {
        Map<String, String> faulty = faultyDisk();
        image();
        Files.createDirectory(files().synced());
        run(Task.COMMIT, LOADED, faulty);
        history().assertStored(files().afterPowerFailure(0), LOADED, "after a power failure");
    }

    /**
     * The power fails after each commit, and each directory has only the entries of its last {@code fsync}. So a store
     * syncs its directory after it creates or renames a file that a commit needs. If it creates the directory, it syncs
     * the parent.
     * @throws Exception fails the test
     * @since 0.3.0
     */
    @Test
    @Tag("process")
    public void aCommitSyncsTheNamesOfItsFiles() throws Exception {
        Map<String, String> faulty = faultyDisk();
        byte[] image = image();
        files().forgetSyncs();
        run(Task.COPY_SYNCED, 0, faulty);
        for (int commit = 1; commit <= LAST; commit++) {
            Path copy = files().withSyncedNames(commit);
            assertThat(Files.exists(copy))
                    .withFailMessage("the store has created its directory, but has not synced the parent")
                    .isTrue();
            history().assertRecovers(copy, commit, image, "after a power failure that loses unsynced names");
        }
    }

    /**
     * Each file of a closed store is removed, emptied, shortened and overwritten in turn, and so are all files whose names
     * differ only in numbers. The store then has a whole commit, which may be an earlier one or none. Or it refuses with an
     * {@link IOException}, whose message should tell the operator what to do. It may refuse as late as the read that meets
     * the damage, through {@code check}. It need not notice overwritten bytes within a large value.
     * @throws Exception fails the test
     * @since 0.3.0
     */
    @Test
    @Tag("slow")
    @Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    public void aClosedStoreWithDamagedFilesHasAWholeCommitOrRefuses() throws Exception {
        byte[] image = image();
        for (int last : triesEveryStep ? List.of(LOADED, LongHistory.END) : List.of(LongHistory.END)) {
            new LongHistory<>(this).play(directory(), image, last, () -> {});
            new DamagedStores<>(this, directory()).check(last, "a close");
        }
    }

    /**
     * The same holds for the files that a kill leaves, such as a write-ahead log.
     * @throws Exception fails the test
     * @since 0.3.0
     */
    @Test
    @Tag("process")
    @Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    public void aKilledStoreWithDamagedFilesHasAWholeCommitOrRefuses() throws Exception {
        image();
        for (int last : triesEveryStep
                ? List.of(LOADED, LongHistory.LARGE, LongHistory.END)
                : List.of(LOADED, LongHistory.LARGE)) {
            run(Task.COMMIT_LONG, last, Map.of());
            new DamagedStores<>(this, directory()).check(last, "a kill");
        }
    }

    private StoreHistory<S> history() {
        return new StoreHistory<>(this);
    }

    /** The faulty disk recognizes open files by their real paths. */
    private StoreFiles files() throws IOException {
        return new StoreFiles(root.toRealPath());
    }

    private Path directory() throws IOException {
        return files().store(0);
    }

    /** Returns the bytes for a load, and leaves them for other processes. */
    private byte[] image() throws IOException {
        byte[] image = history().image(root.resolve("donor"));
        Files.write(files().image(), image);
        return image;
    }

    private Map<String, String> faultyDisk() throws IOException, InterruptedException {
        Linux.assume("gcc", FaultyLibc.isAvailable());
        return FaultyLibc.compile(root).environment(files().faulty(), files().trigger(), files().trace());
    }

    /** Runs a task in another process, and kills that process. */
    private StoreProcess run(Task task, int number, Map<String, String> environment) throws Exception {
        try (StoreProcess process = new StoreProcess(getClass(), files(), task, number, environment)) {
            process.await();
            return process;
        }
    }

    private static void assertSameBytes(String what, byte[] found, byte[] expected) {
        int difference = Arrays.mismatch(found, expected);
        assertThat(difference)
                .withFailMessage(
                        "%s differs from byte %s on; it has %s bytes, and should have %s",
                        what, difference, found.length, expected.length)
                .isNegative();
    }
}
