package io.quorate.coordination;

import io.quorate.internal.lanes.SeenHistory;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Remembers in which history the application has learned the versions of the most recently used keys. After lost history, another
 * value can get the same version, even between two calls of a watch loop. Thread-safe.
 */
final class VersionSources {
    private static final int MAX_KEYS = 10_000;

    /** The supplier lets a delivery take effect exactly if its future completes normally. */
    private record Source(long version, Supplier<SeenHistory<CoordinationState>> history) {}

    private final LinkedHashMap<CoordinationState.Key, Source> sources = new LinkedHashMap<>(16, 0.75f, true);
    private final boolean canLoseHistory;

    VersionSources(boolean canLoseHistory) {
        this.canLoseHistory = canLoseHistory;
    }

    /** Returns the history in which a version was first seen, and remembers the present one for a new version. */
    SeenHistory<CoordinationState> sourceOf(
            CoordinationState.Key key, long version, SeenHistory<CoordinationState> present) {
        if (!canLoseHistory) {
            return present;
        }
        synchronized (sources) {
            Source known = sources.get(key);
            if (known != null && known.version == version) {
                return known.history.get();
            }
            sources.put(key, new Source(version, () -> present));
            if (sources.size() > MAX_KEYS) {
                sources.remove(sources.keySet().iterator().next());
            }
            return present;
        }
    }

    /** Notes that a watch is about to give the application a version from the present history, unless its timeout comes first. */
    void delivering(
            CoordinationState.Key key,
            long version,
            SeenHistory<CoordinationState> present,
            CompletableFuture<?> result) {
        SeenHistory<CoordinationState> earlier = sourceOf(key, version, present);
        if (earlier.isLost()) {
            synchronized (sources) {
                sources.put(key, new Source(version, () -> result.isCompletedExceptionally() ? earlier : present));
            }
        }
    }
}
