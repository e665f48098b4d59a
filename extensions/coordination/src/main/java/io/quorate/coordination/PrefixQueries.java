package io.quorate.coordination;

import io.quorate.api.Query;
import io.quorate.coordination.CoordinationState.Item;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.LongStream;

/**
 * The queries for all keys of a map, or all held locks, that begin with a prefix. They scan the state, and need no index. A held lock
 * counts as an entry without a value, whose version is the index of its grant.
 */
final class PrefixQueries {
    static final int MAX_PAGE_ENTRIES = 10_000;
    static final int MAX_WATCHED_ENTRIES = 50_000;

    /** A page stays below this size, unless it has a single entry. */
    private static final int PAGE_BYTES = 1 << 20;

    /** Keeps an answer within the 4 MiB that a remote client can receive. */
    private static final int MAX_BYTES_BESIDE_VERSIONS = 3 << 20;

    private static final int BYTES_PER_ENTRY = 20;
    private static final int MAX_BYTES_PER_CHAR = 3;

    private PrefixQueries() {}

    /** The keys with a prefix in a map, or without a map, the locks with that prefix. */
    record Scope(Optional<String> map, String prefix) {
        Scope {
            Objects.requireNonNull(prefix, "prefix");
        }

        /** Visits the entries in the order of their names, until the visitor returns false. */
        void scan(CoordinationState state, Optional<String> after, BiPredicate<String, Item> visitor) {
            String from = after.filter(last -> last.compareTo(prefix) >= 0)
                    .map(last -> last + '\0')
                    .orElse(prefix);
            BiPredicate<String, Item> whileInScope =
                    (name, item) -> name.startsWith(prefix) && visitor.test(name, item);
            map.ifPresentOrElse(
                    name -> state.scanItems(name, from, whileInScope), () -> state.scanHolders(from, whileInScope));
        }
    }

    /**
     * Some entries of a scope.
     *
     * @param fencingOffset the difference between the fencing numbers and the versions of locks. After a load from a snapshot, it is
     *     empty until the next command for a lock
     */
    record Page(LinkedHashMap<String, Item> entries, Optional<Long> fencingOffset) {
        boolean lacksFencingNumbers(Scope scope) {
            return scope.map.isEmpty() && fencingOffset.isEmpty() && !entries.isEmpty();
        }
    }

    private static final class PageBuilder {
        private final LinkedHashMap<String, Item> entries = new LinkedHashMap<>();
        private long bytes;

        /** Returns false if the entry does not fit. */
        boolean add(String name, Item item) {
            bytes += BYTES_PER_ENTRY
                    + (long) MAX_BYTES_PER_CHAR * name.length()
                    + item.value().remaining();
            boolean fits = bytes <= PAGE_BYTES || entries.isEmpty();
            if (fits) {
                entries.put(name, item);
            }
            return fits;
        }

        Page build(CoordinationState state) {
            return new Page(entries, state.recentGrants().offset());
        }
    }

    /** Reads the next entries in the order of their names. It always has an answer, so it can also serve as a barrier. */
    record PrefixPage(Scope scope, Optional<String> after, int limit)
            implements Query<CoordinationState, Optional<Page>> {
        @Override
        public Optional<Page> ask(CoordinationState state) {
            PageBuilder page = new PageBuilder();
            int count = Math.min(limit, MAX_PAGE_ENTRIES);
            scope.scan(state, after, (name, item) -> page.entries.size() < count && page.add(name, item));
            return Optional.of(page.build(state));
        }
    }

    /**
     * What a watcher lacks.
     *
     * @param newer the oldest of the entries that are newer than the watcher's
     * @param hasMore true if the page lacks some of those entries
     * @param count the number of all entries
     * @param unchanged the versions of the other entries, if the watcher has asked for them. No two entries have the same version
     */
    record Changes(Page newer, boolean hasMore, int count, Optional<long[]> unchanged) {}

    /**
     * Has an answer unless the watcher has the present entries. A write gives an entry a higher version than all others, and removals
     * alone lower the count.
     *
     * @param newest the watcher has each entry up to this version, but may also have removed ones
     * @param count the number of its entries; -1 to get an answer in any case
     */
    record PrefixChange(Scope scope, long newest, int count, boolean wantsUnchanged)
            implements Query<CoordinationState, Optional<Changes>> {
        @Override
        public Optional<Changes> ask(CoordinationState state) {
            List<Map.Entry<String, Item>> newer = new ArrayList<>();
            LongStream.Builder unchanged = LongStream.builder();
            int[] present = {0};
            scope.scan(state, Optional.empty(), (name, item) -> {
                if (item.version() > newest) {
                    newer.add(Map.entry(name, item));
                } else if (wantsUnchanged) {
                    unchanged.add(item.version());
                }
                return ++present[0] <= MAX_WATCHED_ENTRIES;
            });
            if (present[0] > MAX_WATCHED_ENTRIES) {
                throw new IllegalStateException(
                        "more than " + MAX_WATCHED_ENTRIES + " entries have this prefix, which is the limit"
                                + " for a watch. Watch longer prefixes, or list the entries in pages");
            } else if (newer.isEmpty() && present[0] == count) {
                return Optional.empty();
            }
            PageBuilder page = oldestOf(newer);
            boolean hasMore = page.entries.size() < newer.size();
            return Optional.of(new Changes(
                    page.build(state),
                    hasMore,
                    present[0],
                    Optional.of(unchanged.build().toArray())
                            .filter(any -> wantsUnchanged && page.bytes <= MAX_BYTES_BESIDE_VERSIONS)));
        }

        private static PageBuilder oldestOf(List<Map.Entry<String, Item>> entries) {
            entries.sort(Comparator.comparingLong(entry -> entry.getValue().version()));
            PageBuilder page = new PageBuilder();
            for (Map.Entry<String, Item> entry : entries) {
                if (!page.add(entry.getKey(), entry.getValue())) {
                    break;
                }
            }
            return page;
        }
    }
}
