package io.quorate.testkit.contract;

import static io.quorate.testkit.contract.StorageCase.mustFail;
import static io.quorate.testkit.contract.StoreHistory.LAST;
import static io.quorate.testkit.contract.StoreHistory.LOADED;
import static io.quorate.testkit.contract.StoreHistory.LOADING;
import static io.quorate.testkit.contract.StoreHistory.assertPosition;
import static io.quorate.testkit.contract.StoreHistory.inspect;
import static io.quorate.testkit.contract.StoreHistory.position;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The part of {@link StoreContract} about the views for snapshots and reports, and about loading a snapshot. */
abstract class ViewStoreContract<S> extends RollbackStoreContract<S> {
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
            try (Frozen older = store.freeze()) {
                history().commit(store, 2);
                try (Frozen newer = store.freeze()) {
                    StoreHistory.load(store, image);
                    store.commit(position(LOADED));
                    history().assertContent(store.state(), LOADED, "after a load with open views");
                    history().change(store, LAST);
                    assertHasContent("the newer view after a load", StoreHistory.save(newer), 2);
                }
                assertHasContent("the older view after a commit and a load", StoreHistory.save(older), 1);
            }
        }
    }

    /**
     * Replicas compare the views of {@link Store#inspect}. So such a view shows neither the position, nor the order of changes, commits, loads and
     * restarts.
     *
     * @throws Exception fails the test
     */
    @Test
    public void equalContentsGiveEqualBytes() throws Exception {
        byte[] expected = inspected(LOADED);
        assertThat(inspected(1)).as("the inspection of another content").isNotEqualTo(expected);
        byte[] image = image();
        try (Store<S> store = open(directory())) {
            history().commit(store, 1);
            for (int key = StoreHistory.KEYS - 1; key >= 0; key--) {
                history().change(store.state(), LOADED, key);
                store.commit(position(2));
            }
            assertSameBytes("the view after another history", inspect(store), expected);
        }
        try (Store<S> store = open(directory())) {
            store.commit(position(2));
            assertSameBytes("the view after a restart", inspect(store), expected);
            StoreHistory.load(store, image);
            store.commit(position(LAST));
            assertSameBytes("the view after its load", inspect(store), expected);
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
     * A view for a report shows the last commit, also after a load, and neither the open transaction nor later commits.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aReportSeesExactlyOneCommit() throws Exception {
        new StoreViews<>(this).assertShowOneCommit(directory(), image());
    }

    /**
     * A view for a report keeps its content through rollbacks, interrupts and a migration.
     *
     * @throws Exception fails the test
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
     */
    @Test
    public void closingItsViewStopsAReport() throws Exception {
        new StoreViews<>(this).assertCloseWhileInUse(directory());
    }
}
