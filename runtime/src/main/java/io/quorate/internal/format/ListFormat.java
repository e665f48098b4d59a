package io.quorate.internal.format;

import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;

/**
 * The format of a group of values. A map is a group of its entries.
 *
 * @param item the format of the values
 * @param sorted true to sort the values by their bytes, because their order differs between processes
 * @param create creates a group from its values
 */
record ListFormat(ValueFormat item, boolean sorted, Function<List<Object>, Object> create) implements PartsFormat {
    @Override
    public void writeParts(Object value, WireOutput out, int level) {
        int below = ValueFormat.below(level);
        if (!sorted && comparator(value) != null) {
            throw new IllegalArgumentException("a " + value.getClass().getName() + " with a comparator would get"
                    + " another order: only a collection in a field of the state may have one");
        }
        Collection<?> items = Formats.items(value);
        ValueFormat.need(items.size() + 1L, out);
        out.number(items.size() + 1L);
        if (sorted && items.size() > 1) {
            writeSorted(items, out, below);
        } else {
            for (Object one : items) {
                ValueFormat.need(1, out);
                item.write(one, out, below);
            }
        }
    }

    private void writeSorted(Collection<?> items, WireOutput out, int level) {
        List<byte[]> encoded = new ArrayList<>();
        WireOutput single = new WireOutput(out.room());
        long bytes = 0;
        for (Object one : items) {
            single.clear();
            item.write(one, single, level);
            bytes += single.size();
            ValueFormat.need(bytes, out);
            encoded.add(single.toBytes());
        }
        encoded.sort(Arrays::compareUnsigned);
        encoded.forEach(out::raw);
    }

    @Override
    public int version(Object value) {
        return value == null
                ? 1
                : Formats.items(value).stream().mapToInt(item::version).max().orElse(1);
    }

    private static Object comparator(Object group) {
        return group instanceof SortedMap<?, ?> map
                ? map.comparator()
                : group instanceof SortedSet<?> set ? set.comparator() : null;
    }

    @Override
    public Object readParts(int count, WireInput in, int level) {
        int below = ValueFormat.below(level);
        List<Object> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            items.add(item.read(in, below));
        }
        return create.apply(items);
    }

    @Override
    public Object absent() {
        return create.apply(List.of());
    }

    /** Does not use {@code equals}, because an {@code ArrayDeque} is equal to itself only. */
    @Override
    public boolean isAbsent(Object value) {
        return value != null
                && comparator(value) == null
                && Formats.items(value).isEmpty();
    }
}
