package io.quorate.internal.database;

import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.Store;
import io.quorate.internal.apply.SlowReads;
import io.quorate.internal.lanes.Guard;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** One report, from its turn on the applier's lane until its thread has returned. Thread-safe. */
final class ReportRun<T> {
    /** The report must see at least this index. */
    final long index;

    final CompletableFuture<Outcome<T>> outcome;

    /** The tick at which the report began to wait, and then the one at which it began to run. */
    volatile long since;

    private final Query<?, ?> report;
    private final Function<Object, T> finish;

    /** Null unless it is open. */
    private volatile Store.View<?> view;

    ReportRun(long index, Query<?, ?> report, Function<Object, T> finish, CompletableFuture<Outcome<T>> outcome) {
        this.index = index;
        this.report = report;
        this.finish = finish;
        this.outcome = outcome;
    }

    /** Asks the state on the applier's lane, where the commands wait for it. */
    void askBetweenCommands(SlowReads slowReads, Supplier<?> state, long at) {
        slowReads.time(report, () -> {
            ask(state, at);
            return this;
        });
    }

    String name() {
        return report.getClass().getName();
    }

    void hold(Store.View<?> opened) {
        view = opened;
    }

    boolean hasView() {
        return view != null;
    }

    /** Asks the state at an index, unless the report has ended. Whatever is thrown fails only this report. */
    @SuppressWarnings("unchecked") // StateMachine.query has checked the type of the state.
    void ask(Supplier<?> state, long at) {
        try {
            if (!outcome.isDone()) {
                T answer = finish.apply(((Query<Object, ?>) report).ask(state.get()));
                outcome.complete(new Outcome.Decided<>(at, answer));
            }
        } catch (Throwable e) {
            outcome.completeExceptionally(e);
        }
    }

    void drop(String reason, boolean isRetryable) {
        outcome.complete(isRetryable ? Outcome.Dropped.retryable(reason) : new Outcome.Dropped<>(reason));
    }

    /** Returns when the view is closed, also if another thread closes it. */
    synchronized void closeView() {
        if (view != null) {
            Guard.run("closing the view of a report", view::close);
            view = null;
        }
    }
}
