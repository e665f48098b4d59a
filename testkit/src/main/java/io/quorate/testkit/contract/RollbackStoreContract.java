package io.quorate.testkit.contract;

import static io.quorate.testkit.contract.StoreHistory.LAST;
import static io.quorate.testkit.contract.StoreHistory.LOADED;
import static io.quorate.testkit.contract.StoreHistory.export;
import static io.quorate.testkit.contract.StoreHistory.inspect;
import static io.quorate.testkit.contract.StoreHistory.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import org.junit.jupiter.api.Test;

/** The part of {@link StoreContract} about rollbacks, migrations and interrupts. */
abstract class RollbackStoreContract<S> extends PieceStoreContract<S> {
    /**
     * {@code rollback} drops the changes of the content and of the pieces, also before the first commit. The store then has
     * an open transaction again.
     * @throws Exception fails the test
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
     */
    @Test
    public void aRollbackKeepsOpenViews() throws Exception {
        assumeRollback();
        try (Store<S> store = open(directory())) {
            history().commit(store, 1);
            try (Frozen view = store.freeze()) {
                history().commit(store, LOADED);
                history().change(store, LAST);
                history().assertRollsBack(store, LOADED, "after a rollback with an open view");
                assertHasContent("an open view after a rollback", StoreHistory.save(view), 1);
            }
            store.commit(position(LOADED));
            assertHasContent("a new view after a rollback", export(store), LOADED);
            assertSameBytes("the inspection after a rollback", inspect(store), inspected(LOADED));
        }
    }

    /**
     * {@code migrate} passes the exception of its work on. A rollback then drops the changes, and the next migration works.
     * @throws Exception fails the test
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
}
