package io.quorate.internal.database;

import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.Store;
import io.quorate.internal.apply.ReportQueue;
import io.quorate.internal.apply.SlowReads;
import io.quorate.internal.component.Note;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.lanes.Guard;
import io.quorate.internal.lanes.Lanes;
import io.quorate.internal.state.ApplyFailure;
import io.quorate.internal.state.Committer;
import io.quorate.internal.state.ReplicatedState;
import io.quorate.spi.support.Ticks;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * Runs reports on views of the store, in the order of their arrival. Only the applier's lane opens views, behind the
 * {@code StateGate}, and only of commits. So no report sees a trial, and no rewind concerns one that runs.
 *
 * <p>The applier may hang, so the loop ends the reports that wait too long.
 */
final class Reports implements ReportQueue {
    private static final int MAX_RUNNING = 4;
    private static final long LONG_TICKS = Ticks.ofMillis(60_000);
    private static final long NO_VIEWS = Long.MAX_VALUE;

    private final ReplicatedState state;
    private final Committer committer;
    private final Store<?> store;
    private final Lanes lanes;
    private final ReplicaLimits limits;
    private final CommitTimes times;
    private final SlowReads slowReads;

    private final Set<ReportRun<?>> waiting = Collections.synchronizedSet(new LinkedHashSet<>());

    /** The reports that have a thread. One that was stopped keeps it until it returns. */
    private final List<ReportRun<?>> running = new CopyOnWriteArrayList<>();

    private volatile Optional<String> ended = Optional.empty();
    private volatile long now;

    /** The commit since which some view has always been open. Owned by the applier's lane. */
    private long viewedSince = NO_VIEWS;

    Reports(
            ReplicatedState state,
            Committer committer,
            Store<?> store,
            Lanes lanes,
            ReplicaLimits limits,
            CommitTimes times,
            SlowReads slowReads) {
        this.state = state;
        this.committer = committer;
        this.store = store;
        this.lanes = lanes;
        this.limits = limits;
        this.times = times;
        this.slowReads = slowReads;
    }

    @Override
    public <T> void add(Query<?, ?> report, Function<Object, T> finish, CompletableFuture<Outcome<T>> outcome) {
        if (waiting.size() >= limits.waitingReads()) {
            outcome.complete(new Outcome.Overloaded<>(limits.waitingReads(), limits.waitingReads()));
            return;
        }
        ReportRun<T> run = new ReportRun<>(state.applied(), report, finish, outcome);
        run.since = now;
        waiting.add(run);
        CompletionStage<Outcome<T>> end = outcome;
        end.whenComplete((any, failure) -> waiting.remove(run));
        startNext();
    }

    /** Starts all reports that can start. Runs on the applier's lane: for a new report, after a commit, and after a view. */
    void startNext() {
        if (viewedSince != NO_VIEWS && !hasViews()) {
            if (committer.committed() > viewedSince) {
                committer.repeat(); // Only a commit without readers lets a database reset its write-ahead log.
            }
            viewedSince = NO_VIEWS;
        }
        Optional<ReportRun<?>> next = oldest();
        while (next.isPresent() && start(next.get())) {
            waiting.remove(next.get());
            next = oldest();
        }
    }

    private Optional<ReportRun<?>> oldest() {
        synchronized (waiting) {
            return waiting.isEmpty()
                    ? Optional.empty()
                    : Optional.of(waiting.iterator().next());
        }
    }

    private boolean hasViews() {
        return running.stream().anyMatch(ReportRun::hasView);
    }

    /** Returns false if the report must go on waiting. */
    private boolean start(ReportRun<?> run) {
        Optional<String> refusal = ended.or(() -> state.failure().map(ApplyFailure::forCallers));
        if (refusal.isPresent()) {
            run.drop(refusal.get(), false);
        } else if (state.applied() == 0) { // There is no commit before the first entry, and nothing to read.
            run.ask(store::readOnlyState, 0);
        } else if (running.size() >= MAX_RUNNING) {
            return false;
        } else if (committer.covers(run.index)) {
            return open(run);
        } else {
            lanes.loop().execute(times::wanted);
            return false;
        }
        return true;
    }

    private boolean open(ReportRun<?> run) {
        Optional<? extends Store.View<?>> view;
        try {
            view = store.view();
        } catch (Throwable e) {
            committer.repeat(); // A commit repairs the files, or finds that the database has failed.
            run.drop("the database has no view for the report: " + Guard.reason(e), true);
            return true;
        }
        if (view.isPresent()) {
            runOn(view.get(), run);
        } else if (viewedSince != NO_VIEWS) {
            return false;
        } else {
            run.askBetweenCommands(slowReads, store::readOnlyState, state.applied());
        }
        return true;
    }

    private void runOn(Store.View<?> view, ReportRun<?> run) {
        long index = committer.committed();
        viewedSince = Math.min(viewedSince, index);
        run.hold(view);
        run.since = now;
        running.add(run);
        try {
            lanes.reports().execute(() -> {
                run.ask(view::state, index);
                release(run);
            });
        } catch (OutOfMemoryError e) {
            run.drop("the system has no thread for the report: " + e.getMessage(), true);
            release(run);
        }
        CompletionStage<?> end = run.outcome;
        // The caller or the loop may end the report, and neither may wait for the database.
        end.whenCompleteAsync((any, failure) -> closeView(run), lanes.reports());
    }

    private void release(ReportRun<?> run) {
        run.closeView();
        running.remove(run);
        lanes.applier().execute(this::startNext);
    }

    private void closeView(ReportRun<?> run) {
        if (run.hasView()) {
            run.closeView();
            lanes.applier().execute(this::startNext);
        }
    }

    /** Ends the running reports, and waits until their views are closed. */
    void closeViews() {
        running.forEach(run -> run.drop("this replica has replaced or closed its database during the report", true));
        running.forEach(ReportRun::closeView);
    }

    @Override
    public void tick() {
        long ticks = now + 1;
        now = ticks;
        Optional<ReportRun<?>> next = oldest();
        while (next.isPresent() && ticks - next.get().since >= limits.deadlineTicks()) {
            waiting.remove(next.get());
            if (!running.contains(next.get())) {
                next.get().drop(whyLate(), true);
            }
            next = oldest();
        }
    }

    private String whyLate() {
        List<String> others = running.stream().map(ReportRun::name).toList();
        return "the report did not start within " + limits.deadlineTicks() / 100.0 + " s; "
                + (others.isEmpty() ? "the health of this replica names the reason" : "these are running: " + others);
    }

    @Override
    public boolean isIdle() {
        return waiting.isEmpty();
    }

    @Override
    public Optional<Note> healthNote() {
        if (running.isEmpty()) {
            return Optional.empty();
        }
        return running.stream()
                .filter(run -> now - run.since >= LONG_TICKS)
                .findFirst()
                .map(run -> new Note(
                        "reports",
                        "the report " + run.name() + " has run for more than a minute"
                                + (run.hasView()
                                        ? ", and the files of the database grow until it ends or its caller cancels it"
                                        : ", and keeps its thread although it was stopped")));
    }

    @Override
    public void degraded(String reason) {
        ended = Optional.of(reason);
        for (Optional<ReportRun<?>> next = oldest(); next.isPresent(); next = oldest()) {
            waiting.remove(next.get());
            next.get().drop(reason, false);
        }
        running.forEach(run -> run.drop(reason, true));
    }
}
