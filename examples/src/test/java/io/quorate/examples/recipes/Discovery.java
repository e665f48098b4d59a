package io.quorate.examples.recipes;

import io.quorate.coordination.Coordination;
import io.quorate.coordination.Leadership;
import io.quorate.coordination.Lease;
import io.quorate.coordination.Task;
import io.quorate.coordination.VersionedMap;
import io.quorate.coordination.VersionedMap.Versioned;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** A cache of settings, a registry of live services, and the address of a role's leader. */
final class Discovery {
    private static final Duration LEASE = Duration.ofSeconds(10);

    private Discovery() {}

    static void cache(VersionedMap<String> map, Consumer<Map<String, Versioned<String>>> update)
            throws InterruptedException, ExecutionException {
        Map<String, Versioned<String>> known = Map.of("none", new Versioned<>(0, "")); // Differs from any result.
        while (true) {
            known = map.watchPrefix("shop/", known).get();
            update.accept(known);
        }
    }

    static void register(Coordination cluster, String address) throws InterruptedException, ExecutionException {
        while (true) {
            try (Lease lease = cluster.lock("svc/" + address).acquire(LEASE)) {
                lease.lost().toCompletableFuture().get();
            }
        }
    }

    static void discover(Coordination cluster, Consumer<List<String>> update)
            throws InterruptedException, ExecutionException {
        Map<String, Long> held = Map.of("none", 0L); // Differs from any result.
        while (true) {
            held = cluster.watchLocks("svc/", held).get();
            update.accept(held.keySet().stream()
                    .map(name -> name.substring("svc/".length()))
                    .toList());
        }
    }

    static Leadership lead(Coordination cluster, String address, Task task) {
        return cluster.lead("billing", role -> {
            try (Lease sign = cluster.lock("billing/" + address).acquire(LEASE)) {
                sign.lost().thenRun(Thread.currentThread()::interrupt); // Nobody could find this leader any more.
                task.run(role);
            }
        });
    }

    static Optional<String> leader(Coordination cluster) {
        var held = cluster.listLocks("billing/", Optional.empty(), 100).join().orThrow();
        return held.keySet().stream()
                .max(Comparator.comparing(held::get))
                .map(name -> name.substring("billing/".length()));
    }
}
