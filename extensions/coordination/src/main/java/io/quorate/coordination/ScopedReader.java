package io.quorate.coordination;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.coordination.CoordinationState.Item;
import io.quorate.coordination.CoordinationState.Withdraw;
import io.quorate.coordination.PrefixQueries.Page;
import io.quorate.coordination.PrefixQueries.PrefixPage;
import io.quorate.coordination.PrefixQueries.Scope;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Lists the entries of a scope as the application sees them.
 *
 * @param decoder converts an item of a page
 * @param <E> a value with its version, or a fencing number
 */
record ScopedReader<E>(Coordination owner, Scope scope, BiFunction<Item, Page, E> decoder) {
    static ScopedReader<Long> ofLocks(Coordination owner, String prefix) {
        return new ScopedReader<>(
                owner,
                new Scope(Optional.empty(), prefix),
                (item, page) -> item.version() + page.fencingOffset().orElseThrow());
    }

    CompletableFuture<Outcome<SortedMap<String, E>>> list(Optional<String> after, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("the limit of a page must be at least 1, not " + limit);
        }
        PrefixPage query = new PrefixPage(scope, Objects.requireNonNull(after, "after"), limit);
        Client<CoordinationState> client = owner.replica();
        // The returned future must derive from one of the client, which knows how to wait for it.
        CompletableFuture<Void> released = scope.map().isEmpty()
                ? owner.own().releasedBelow(CoordinationState.LOCKS + scope.prefix())
                : CompletableFuture.completedFuture(null);
        boolean isEarly = !released.isDone();
        return client.query(query)
                .thenCompose(outcome -> isEarly && outcome instanceof Outcome.Decided
                        ? released.thenComposeAsync(any -> client.query(query), owner.thread()::callback)
                        : CompletableFuture.completedFuture(outcome))
                .thenCompose(outcome -> outcome instanceof Outcome.Decided
                                && outcome.orThrow().orElseThrow().lacksFencingNumbers(scope)
                        ? revealFencingNumbers().thenCompose(any -> client.query(query))
                        : CompletableFuture.completedFuture(outcome))
                .thenApply(this::decoded);
    }

    /** Proposes a command without an effect, from which all replicas learn the offset. */
    CompletableFuture<Outcome<Long>> revealFencingNumbers() {
        return owner.replica().propose(new Withdraw("", owner.newRequest()));
    }

    @SuppressWarnings("unchecked") // Only a decided outcome contains a value.
    private Outcome<SortedMap<String, E>> decoded(Outcome<Optional<Page>> outcome) {
        if (outcome instanceof Outcome.Decided<Optional<Page>> decided) {
            Page page = decided.result().orElseThrow();
            if (page.lacksFencingNumbers(scope)) {
                return Outcome.Dropped.retryable(
                        "the node has loaded a snapshot, and learns the fencing numbers from the next renewal");
            }
            SortedMap<String, E> entries = new TreeMap<>();
            page.entries().forEach((name, item) -> entries.put(name, decode(name, item, page)));
            return new Outcome.Decided<>(decided.index(), Collections.unmodifiableSortedMap(entries));
        }
        return (Outcome<SortedMap<String, E>>) (Outcome<?>) outcome;
    }

    /** Keeps the codec's own exception, because callers may catch it by its type. */
    E decode(String name, Item item, Page page) {
        try {
            return decoder.apply(item, page);
        } catch (RuntimeException e) {
            e.addSuppressed(new IllegalStateException("cannot decode the value of key " + name + " in map "
                    + scope.map().orElse("")));
            throw e;
        }
    }
}
