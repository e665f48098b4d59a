package io.quorate.coordination;

import io.quorate.api.Codec;
import io.quorate.coordination.VersionedMap.Versioned;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A worker that follows a key and a prefix with the loops of the manual, and takes some time between two calls. */
final class WatchLoops {
    static final String PREFIX = "k/";
    static final String KEY = PREFIX + 0;

    final VersionedMap<String> map;
    private final RemoteWorker worker;
    private final LongSupplier pauseMillis;
    private final List<String> violations;
    private Optional<Versioned<String>> ofKey = Optional.empty();
    private Map<String, Versioned<String>> ofPrefix = Map.of();
    private int results;

    WatchLoops(RemoteWorker worker, LongSupplier pauseMillis, List<String> violations) {
        this.worker = worker;
        this.pauseMillis = pauseMillis;
        this.violations = violations;
        this.map = worker.coordination.map("m", Codec.text());
        loop(() -> map.watch(KEY, ofKey.map(Versioned::version).orElse(0L)).thenAccept(value -> ofKey = value));
        loop(() -> map.watchPrefix(PREFIX, ofPrefix).thenAccept(entries -> ofPrefix = entries));
    }

    private void loop(Supplier<CompletionStage<?>> call) {
        call.get().whenComplete((any, failure) -> {
            if (failure == null) {
                results++;
                worker.after(pauseMillis.getAsLong(), () -> loop(call));
            } else {
                violations.add("a watch has failed: " + failure);
            }
        });
    }

    boolean haveReached(Map<String, Versioned<String>> entries) {
        return ofPrefix.equals(entries) && ofKey.equals(Optional.ofNullable(entries.get(KEY)));
    }

    int results() {
        return results;
    }
}
