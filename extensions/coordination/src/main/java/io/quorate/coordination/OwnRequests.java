package io.quorate.coordination;

import java.util.Comparator;
import java.util.NavigableMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

/** The waiting requests and the closing leases of one {@link Coordination} by lock, so that a later call can wait for their releases. Thread-safe. */
final class OwnRequests {
    private static final UUID FIRST = new UUID(Long.MIN_VALUE, Long.MIN_VALUE);

    record Key(String lock, UUID request) {}

    final NavigableMap<Key, RenewedLease> all =
            new ConcurrentSkipListMap<>(Comparator.comparing(Key::lock).thenComparing(Key::request));

    /**
     * Returns a future that completes on the client's thread, once the cluster has the releases that the application has asked for so
     * far. It looks at each request, because the application can act on a cancellation before any callback has seen it.
     *
     * @param isPrefix true for a listing, which does not wait for an overdue release, because reads may work while commands fail
     */
    CompletableFuture<Void> released(String lock, boolean isPrefix) {
        return CompletableFuture.allOf(all.tailMap(new Key(lock, FIRST)).entrySet().stream()
                .takeWhile(own -> isPrefix
                        ? own.getKey().lock.startsWith(lock)
                        : own.getKey().lock.equals(lock))
                .filter(own -> own.getValue().isUnwanted())
                .map(own -> isPrefix ? own.getValue().releasedOrOverdue : own.getValue().released)
                .toArray(CompletableFuture<?>[]::new));
    }
}
