package io.quorate.coordination;

import io.quorate.api.Replica;
import io.quorate.coordination.RecentGrants.Grant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Tells the requests of this node when they have got their locks. One question waits on the local replica for all of them,
 * and sees the new grants after each batch. This costs no message and no entry in the log.
 */
final class GrantWatch implements Grants {
    /** The time for which the question stays without requests. A new question must search all queues once. */
    private static final long LINGER_MILLIS = 1_000;

    private final Replica<CoordinationState> replica;
    private final PeriodicTasks tasks;
    private final Map<UUID, Consumer<Grant>> requests = new ConcurrentHashMap<>();
    private volatile CompletableFuture<Void> question = CompletableFuture.completedFuture(null);
    private volatile boolean abandoned;
    private long needed;

    GrantWatch(Replica<CoordinationState> replica, PeriodicTasks tasks) {
        this.replica = replica;
        this.tasks = tasks;
    }

    @Override
    public void add(String lock, UUID request, Consumer<Grant> listener) {
        requests.put(request, listener);
        if (question.isDone()) {
            tasks.wake(this);
        }
    }

    @Override
    public void remove(UUID request) {
        requests.remove(request);
    }

    @Override
    public void step(long now) {
        if (abandoned || (requests.isEmpty() && now - needed >= LINGER_MILLIS)) {
            question.cancel(false);
        } else if (!requests.isEmpty()) {
            needed = now;
            if (question.isDone()) {
                question = replica.await(new Question());
            }
        }
    }

    @Override
    public boolean isDone() {
        return abandoned && question.isDone();
    }

    @Override
    public void abandon() {
        abandoned = true;
    }

    private void tell(Grant grant) {
        Consumer<Grant> listener = requests.get(grant.request());
        if (listener != null) {
            listener.accept(grant);
        }
    }

    /** Passes on the grants since its last call, and never has an answer. Runs on the applier. */
    private final class Question implements Function<CoordinationState, Optional<Void>> {
        /** Another object after the replica has loaded a snapshot. */
        private Optional<RecentGrants> followed = Optional.empty();

        private long seen;

        @Override
        public Optional<Void> apply(CoordinationState state) {
            RecentGrants recent = state.recentGrants();
            if (followed.equals(Optional.of(recent)) && recent.keepsAllAfter(seen)) {
                recent.forEachAfter(seen, GrantWatch.this::tell);
            } else {
                state.forEachHolder(GrantWatch.this::tell);
                followed = Optional.of(recent);
            }
            seen = recent.count();
            return Optional.empty();
        }
    }
}
