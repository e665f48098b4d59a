package io.quorate.internal.format;

import java.lang.ref.SoftReference;
import java.util.AbstractList;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.List;
import java.util.Map;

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

    private final SoftReference<Object[][]> pages;
    private final long capacity;
    private long size;
    /** The page that is being filled. */
    private Object[] page = {};

    private int used;

    /** Creates an empty copy with room for the given groups. */
    StateCopy(List<Object> groups) {
        capacity = groups.stream()
                .mapToLong(group -> (long) Groups.items(group).size() * (group instanceof Map ? 2 : 1))
                .sum();
        pages = new SoftReference<>(new Object[Math.toIntExact(capacity / PAGE + 1)][]);
    }

    /**
     * Copies one of the groups.
     *
     * @return its items in their order; for a map, its entries. The list throws {@link CopyLostException}, too
     * @throws CopyLostException if the heap has no room for the copy
     */
    List<Object> add(Object group) {
        Items items = new Items(size, Groups.items(group).size(), group instanceof Map);
        if (group instanceof Map<?, ?> map) {
            map.forEach((key, value) -> {
                put(key);
                put(value);
            });
        } else {
            Groups.items(group).forEach(this::put);
        }
        return items;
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

    /** The items of one group. */
    private final class Items extends AbstractList<Object> {
        private final long first;
        private final int count;
        private final boolean isMap;

        Items(long first, int count, boolean isMap) {
            this.first = first;
            this.count = count;
            this.isMap = isMap;
        }

        @Override
        public Object get(int index) {
            if (!isMap) {
                return at(first + index);
            }
            return new SimpleImmutableEntry<>(at(first + 2L * index), at(first + 2L * index + 1));
        }

        private Object at(long place) {
            return pages()[(int) (place / PAGE)][(int) (place % PAGE)];
        }

        @Override
        public int size() {
            return count;
        }
    }
}
