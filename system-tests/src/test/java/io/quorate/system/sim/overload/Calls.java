package io.quorate.system.sim.overload;

import io.quorate.api.Outcome;
import io.quorate.testkit.sim.SimCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Makes the calls of one user in virtual time, and keeps their outcomes. */
public final class Calls {
    private static final long RETRY_MILLIS = 1_000;

    /** One call, such as a command. */
    public interface Call extends Supplier<CompletableFuture<Outcome<Integer>>> {}

    private final SimCluster cluster;
    private final List<Outcome<?>> outcomes = new ArrayList<>();
    private int open;
    private boolean isStopped;

    public Calls(SimCluster cluster) {
        this.cluster = cluster;
    }

    private CompletableFuture<Outcome<Integer>> make(Call call) {
        open++;
        return call.get().whenComplete((outcome, failure) -> {
            open--;
            if (failure != null) {
                cluster.world.failed("a call has failed: " + failure, failure);
            }
            outcomes.add(outcome);
        });
    }

    /** Makes a number of calls at once. */
    public Calls burst(int count, Call call) {
        for (int i = 0; i < count; i++) {
            var unused = make(call);
        }
        return this;
    }

    /** Makes calls at a fixed rate, whatever their outcomes. */
    public Calls every(long micros, Call call) {
        if (!isStopped) {
            burst(1, call);
            cluster.world.scheduler.after(micros, () -> every(micros, call));
        }
        return this;
    }

    /** Keeps a number of calls open. A call that is not decided is followed by a pause. */
    Calls keepOpen(int count, Call call) {
        for (int i = 0; i < count && !isStopped; i++) {
            var unused = make(call).thenAccept(outcome -> {
                if (outcome instanceof Outcome.Decided) {
                    keepOpen(1, call);
                } else {
                    cluster.at(cluster.nowMillis() + RETRY_MILLIS, () -> keepOpen(1, call));
                }
            });
        }
        return this;
    }

    /** Makes no more calls, and runs the cluster until the open ones have ended. */
    public Calls finish() {
        isStopped = true;
        cluster.await(() -> "the end of " + open + " calls", () -> open == 0, 60_000);
        return this;
    }

    void forgetOutcomes() {
        outcomes.clear();
    }

    public int ended() {
        return outcomes.size();
    }

    public long count(Class<?> kind) {
        return outcomes.stream().filter(kind::isInstance).count();
    }

    /** Describes the outcomes, unless all are decided. */
    Optional<String> losses() {
        return outcomes.stream()
                .filter(outcome -> !(outcome instanceof Outcome.Decided))
                .findFirst()
                .map(first -> this + ", first " + first);
    }

    @Override
    public String toString() {
        return outcomes.stream()
                .collect(Collectors.groupingBy(
                        outcome -> outcome.getClass().getSimpleName(), TreeMap::new, Collectors.counting()))
                .toString();
    }
}
