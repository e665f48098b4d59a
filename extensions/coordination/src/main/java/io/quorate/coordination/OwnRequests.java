package io.quorate.coordination;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The waiting requests and the closing leases of one {@link Coordination} by lock, so that a later call can wait for their releases.
 * Thread-safe: each set is used only inside an atomic operation of the map.
 */
final class OwnRequests {
    private final Map<String, Set<RenewedLease>> byLock = new ConcurrentHashMap<>();

    /** Adds or removes a request, as it needs now. Call this after each change of {@link RenewedLease#mayOweRelease}. */
    void update(String lock, RenewedLease request) {
        byLock.compute(lock, (same, old) -> updated(old, request, request.mayOweRelease()));
    }

    /** Adds or removes one of a lock's requests. Null stands for no requests. */
    static <R> Set<R> updated(Set<R> old, R request, boolean stays) {
        Set<R> requests = old == null ? new LinkedHashSet<>(2) : old;
        if (stays) {
            requests.add(request);
        } else {
            requests.remove(request);
        }
        return requests.isEmpty() ? null : requests;
    }

    /** Returns a future that completes on the client's thread, once the cluster has the releases that the application has asked for. */
    CompletableFuture<Void> released(String lock) {
        return ofUnwanted(Stream.of(lock), request -> request.released);
    }

    /** Does the same for a listing. It does not wait for an overdue release, because reads may work while commands fail. */
    CompletableFuture<Void> releasedBelow(String prefix) {
        return ofUnwanted(
                byLock.keySet().stream().filter(lock -> lock.startsWith(prefix)), request -> request.releasedOrOverdue);
    }

    /** Looks at each request, because the application can act on a cancellation before any callback has seen it. */
    private CompletableFuture<Void> ofUnwanted(Stream<String> locks, Function<RenewedLease, CompletableFuture<?>> end) {
        List<CompletableFuture<?>> ends = new ArrayList<>();
        locks.forEach(lock -> byLock.computeIfPresent(lock, (same, requests) -> {
            requests.stream().filter(RenewedLease::isUnwanted).map(end).forEach(ends::add);
            return requests;
        }));
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new));
    }

    boolean isEmpty() {
        return byLock.isEmpty();
    }
}
