package io.quorate.internal.format;

import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.AbstractCollection;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.function.Consumer;

/**
 * The items of a state's groups at one moment: one reference for each item, and two for each entry of a map.
 *
 * <p>The copy is only softly reachable, so the JVM drops it before any thread runs out of memory. An estimate of the free
 * heap could not promise this: it would count garbage, and the state grows while the copy is written. No field or
 * variable may therefore hold {@link #pages} during an allocation. One thread fills the copy, and then one thread reads it.
 */
final class StateCopy {
    /** Small pages need no contiguous memory, and no special treatment by the garbage collector. */
    private static final int PAGE = 1 << 13;

    /** A tree is halved so many times. More than 16 ranges are not faster. */
    private static final int SPLITS = 4;

    private final SoftReference<Object[][]> pages;
    private final long capacity;
    private long size;
    /** The page that is being filled. */
    private Object[] page = {};

    private int used;

    /** Creates an empty copy with room for the given groups. */
    StateCopy(List<Object> groups) {
        capacity = groups.stream()
                .mapToLong(group -> (long) Formats.items(group).size() * (group instanceof Map ? 2 : 1))
                .sum();
        pages = new SoftReference<>(new Object[Math.toIntExact(capacity / PAGE + 1)][]);
    }

    /**
     * Copies one of the groups.
     *
     * @return its items in their order; for a map, its entries. Their iterator throws {@link CopyLostException}, too
     * @throws CopyLostException if the heap has no room for the copy
     */
    Collection<Object> add(Object group) {
        long first = size;
        boolean isMap = group instanceof Map;
        Collection<?> items = Formats.items(group);
        if (!items.isEmpty() && isScattered(group)) {
            return new Items(first, isMap, interleave(items.spliterator(), isMap ? this::putEntry : this::put));
        }
        if (group instanceof Map<?, ?> map) {
            map.forEach(this::putPair);
        } else {
            items.forEach(this::put);
        }
        return new Items(first, isMap, new int[] {items.size()});
    }

    /**
     * True if neighbours in a group are probably far apart in memory. Numbers and times are mostly added in their order, and
     * then a plain walk is faster. A wrong guess only costs time.
     */
    private static boolean isScattered(Object group) {
        Object key = group instanceof SortedMap<?, ?> map
                ? map.firstKey()
                : group instanceof SortedSet<?> set ? set.first() : null;
        return key != null && !(key instanceof Number || key instanceof Instant);
    }

    /**
     * Copies several consecutive ranges of a tree, one item of each in turn. A walk through a scattered tree mostly waits for
     * memory, and the processor can wait for the next nodes of several ranges at once.
     *
     * @return the number of items in each range
     */
    private static int[] interleave(Spliterator<?> tree, Consumer<Object> sink) {
        List<Range> ranges = new ArrayList<>();
        split(tree, SPLITS, ranges);
        Range[] open = ranges.toArray(Range[]::new);
        int left = open.length;
        while (left > 0) {
            left = copyOneOfEach(open, left, sink);
        }
        return ranges.stream().mapToInt(range -> range.count).toArray();
    }

    /** Advances the first {@code left} ranges, removes those that have ended, and returns the number of the others. */
    private static int copyOneOfEach(Range[] open, int left, Consumer<Object> sink) {
        int kept = 0;
        for (int i = 0; i < left; i++) {
            Range range = open[i];
            if (range.rest.tryAdvance(sink)) {
                range.count++;
                open[kept++] = range;
            }
        }
        return kept;
    }

    private static void split(Spliterator<?> rest, int times, List<Range> ranges) {
        Spliterator<?> prefix = times > 0 ? rest.trySplit() : null;
        if (prefix == null) {
            ranges.add(new Range(rest));
        } else {
            split(prefix, times - 1, ranges);
            split(rest, times - 1, ranges);
        }
    }

    /** A part of a tree that is being copied. */
    private static final class Range {
        final Spliterator<?> rest;
        int count;

        Range(Spliterator<?> rest) {
            this.rest = rest;
        }
    }

    private void putEntry(Object item) {
        Map.Entry<?, ?> entry = (Map.Entry<?, ?>) item;
        putPair(entry.getKey(), entry.getValue());
    }

    private void putPair(Object key, Object value) {
        put(key);
        put(value);
    }

    private void put(Object item) {
        if (used == page.length) {
            page = new Object[(int) Math.min(PAGE, capacity - size)];
            used = 0;
            pages()[(int) (size / PAGE)] = page;
        }
        page[used++] = item;
        size++;
    }

    private Object[][] pages() {
        Object[][] all = pages.get();
        if (all == null) {
            throw new CopyLostException();
        }
        return all;
    }

    /** Releases the memory. The JVM alone would keep it until the heap is almost full. */
    void drop() {
        pages.clear();
    }

    /** The items of one group: ranges whose items were copied in turn. */
    private final class Items extends AbstractCollection<Object> {
        private final long first;
        private final boolean isMap;
        private final int[] counts;

        Items(long first, boolean isMap, int[] counts) {
            this.first = first;
            this.isMap = isMap;
            this.counts = counts;
        }

        @Override
        public Iterator<Object> iterator() {
            return new Iterator<>() {
                private int range;
                private int index;

                @Override
                public boolean hasNext() {
                    while (range < counts.length && index == counts[range]) {
                        range++;
                        index = 0;
                    }
                    return range < counts.length;
                }

                @Override
                public Object next() {
                    if (!hasNext()) {
                        throw new NoSuchElementException();
                    }
                    return get(range, index++);
                }
            };
        }

        private Object get(int range, int index) {
            long earlier = 0;
            for (int other = 0; other < counts.length; other++) {
                earlier += Math.min(counts[other], other < range ? index + 1 : index);
            }
            return isMap
                    ? new SimpleImmutableEntry<>(at(first + 2 * earlier), at(first + 2 * earlier + 1))
                    : at(first + earlier);
        }

        private Object at(long place) {
            return pages()[(int) (place / PAGE)][(int) (place % PAGE)];
        }

        @Override
        public int size() {
            return Arrays.stream(counts).sum();
        }
    }
}
