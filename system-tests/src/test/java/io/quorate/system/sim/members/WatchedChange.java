package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Change.Result;
import io.quorate.testkit.sim.SimCluster;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** A membership change as its operator sees it: each line of its progress, and its result. */
final class WatchedChange {
    private static final Pattern TROUBLE = Pattern.compile("cannot|does not|not accepted|start the voters|not heard"
            + "|no progress|no connection|silent|lagging|Check |Lower the load");

    private final SimCluster sim;
    private final Change change;
    private final CompletableFuture<Result> result;
    private final Set<String> progress = new LinkedHashSet<>();

    WatchedChange(SimCluster sim, Change change) {
        this.sim = sim;
        this.change = change;
        this.result = change.result().toCompletableFuture();
        change.onProgress(step -> progress.add(step.detail()));
    }

    boolean hasEnded() {
        return result.isDone();
    }

    void cancel() {
        change.cancel();
    }

    /** Runs the cluster until the change ends, and checks the kind of its result. */
    <R extends Result> R endsAs(Class<R> kind, long maxMillis) {
        sim.runUntil(result::isDone, maxMillis);
        assertThat(result.getNow(null))
                .as(() -> "the result within " + maxMillis + " ms, after " + change.progress())
                .isInstanceOf(kind);
        return kind.cast(result.join());
    }

    void endsWithoutTrouble(long maxMillis) {
        endsAs(Result.Done.class, maxMillis);
        assertThat(progress.stream().filter(TROUBLE.asPredicate()).limit(3)).isEmpty();
    }

    Set<String> progress() {
        return progress;
    }
}
