package io.quorate.testkit.contract;

import static io.quorate.testkit.contract.StoreHistory.LAST;
import static io.quorate.testkit.contract.StoreHistory.LOADED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.api.Store;
import io.quorate.api.Store.View;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/** The clauses of {@link StoreContract} on the views for reports. */
final class StoreViews<S> {
    private final StoreCase<S> test;
    private final StoreHistory<S> history;

    StoreViews(StoreCase<S> test) {
        this.test = test;
        this.history = new StoreHistory<>(test);
    }

    private View<S> view(Store<S> store) throws IOException {
        Optional<View<S>> view = store.view();
        assumeTrue(view.isPresent(), "the store offers no views for reports");
        return view.orElseThrow();
    }

    void assertShowOneCommit(Path directory, byte[] image) throws IOException {
        try (Store<S> store = test.open(directory)) {
            history.commit(store, 1);
            history.change(store, 2);
            try (View<S> older = view(store)) {
                StoreHistory.commitPosition(store, 2);
                Optional<View<S>> newer = store.view(); // The store may refuse a second one.
                try {
                    history.commit(store, LAST);
                    history.assertContent(older.state(), 1, "in a view that was opened during a transaction");
                    newer.ifPresent(view -> history.assertContent(view.state(), 2, "in the second of two views"));
                } finally {
                    newer.ifPresent(View::close);
                }
            }
            StoreHistory.load(store, image);
            StoreHistory.commitPosition(store, LOADED);
            try (View<S> loaded = view(store)) {
                history.assertContent(loaded.state(), LOADED, "in a view after a load");
            }
        }
    }

    void assertOutlastRollbacks(Path directory) throws IOException {
        try (Store<S> store = test.open(directory)) {
            history.commit(store, 1);
            try (View<S> view = view(store)) {
                S state = view.state();
                history.commit(store, LOADED);
                store.interrupt();
                history.assertContent(state, 1, "in a view of an interrupted store");
                history.assertRollsBack(store, LOADED, "after a rollback beside a report");
                history.assertContent(state, 1, "in a view after a rollback");
                history.migrate(store, 2);
                history.assertContent(state, 1, "in a view after a migration");
            }
        }
    }

    void assertCloseWhileInUse(Path directory) throws IOException, InterruptedException {
        try (Store<S> store = test.open(directory)) {
            history.commit(store, 1);
            try (View<S> changed = view(store)) {
                Throwable unused = catchThrowable(() -> history.changeAll(changed.state(), LAST));
            }
            history.assertContent(store.state(), 1, "after an attempt to change a view");
            View<S> view = view(store);
            CountDownLatch hasRead = new CountDownLatch(1);
            AtomicBoolean isClosed = new AtomicBoolean();
            CompletableFuture<Throwable> end = CompletableFuture.supplyAsync(
                    () -> catchThrowable(() -> readUntil(view.state(), hasRead, isClosed)),
                    task -> new Thread(task, "report").start());
            var unused = end.thenRun(hasRead::countDown);
            hasRead.await();
            assertThat(end).as("a report on an open view").isNotDone();
            view.close();
            isClosed.set(true);
            assertThat(end.join()).as("what a closed view throws").isInstanceOf(RuntimeException.class);
            view.close();
            store.check();
            history.commit(store, 2);
        }
        history.assertStored(directory, 2, "after a stopped report and a restart");
    }

    /** The last round begins after the close. */
    private void readUntil(S state, CountDownLatch hasRead, AtomicBoolean isClosed) {
        boolean isLast = false;
        while (!isLast) {
            isLast = isClosed.get();
            history.assertContent(state, 1, "in a view on another thread");
            hasRead.countDown();
        }
    }
}
