package io.quorate.coordination;

import io.quorate.coordination.PrefixQueries.Scope;
import io.quorate.coordination.VersionedMap.Versioned;
import io.quorate.internal.lanes.SeenHistory;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * The result of a {@link PrefixWatch}. To the application, it is an unmodifiable map in the order of its keys. It also tells the next
 * watch where to continue.
 *
 * @param <E> a value with its version, or a fencing number
 */
final class WatchedEntries<E> extends AbstractMap<String, E> {
    /**
     * Where and when the entries were read.
     *
     * @param newest the highest version so far, even if its entry was removed
     * @param millis a reading of the owner's {@link ClientThread#millis}
     */
    record Origin(Coordination owner, Scope scope, SeenHistory<CoordinationState> history, long newest, long millis) {}

    final SortedMap<String, Versioned<E>> entries;
    final Origin origin;

    WatchedEntries(SortedMap<String, Versioned<E>> entries, Origin origin) {
        this.entries = entries;
        this.origin = origin;
    }

    /** True if the versions mean the same for this reader. */
    boolean isFrom(ScopedReader<E> reader) {
        return origin.owner == reader.owner() && origin.scope.equals(reader.scope()) && !origin.history.isLost();
    }

    @Override
    public boolean containsKey(Object key) {
        return key instanceof String && entries.containsKey(key);
    }

    @Override
    public E get(Object key) {
        return containsKey(key) ? entries.get(key).value() : null;
    }

    @Override
    public Set<Entry<String, E>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, E>> iterator() {
                return entries.entrySet().stream()
                        .map(entry -> Map.entry(entry.getKey(), entry.getValue().value()))
                        .iterator();
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }
}
