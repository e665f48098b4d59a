package io.quorate.internal.format;

import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.lang.reflect.Array;
import java.util.Arrays;

/**
 * The format of all arrays except {@code byte[]}.
 *
 * @param type the class of the items
 * @param item their format
 */
record ArrayFormat(Class<?> type, ValueFormat item) implements PartsFormat {
    @Override
    public void writeParts(Object array, WireOutput out, int level, Tracker tracker) {
        int below = ValueFormat.below(level);
        int length = Array.getLength(array);
        ValueFormat.need(length + 1L, out);
        out.number(length + 1L);
        for (int i = 0; i < length; i++) {
            ValueFormat.need(1, out);
            item.write(Array.get(array, i), out, below, tracker);
        }
    }

    @Override
    public Object readParts(int count, WireInput in, int level, Restorer restorer) {
        if (!type.isPrimitive()) {
            // Nested arrays could each claim all remaining bytes, so memory is allocated only for items that exist.
            return item.readAll(count, in, level, restorer).toArray((Object[]) Array.newInstance(type, 0));
        }
        int below = ValueFormat.below(level);
        Object array = Array.newInstance(type, count);
        for (int i = 0; i < count; i++) {
            Array.set(array, i, item.read(in, below, restorer));
        }
        return array;
    }

    @Override
    public boolean isImmutable() {
        return false;
    }

    @Override
    public Object copy(Object array, Copier copier) {
        int length = Array.getLength(array);
        Object copy = Array.newInstance(type, length);
        System.arraycopy(array, 0, copy, 0, length);
        if (copy instanceof Object[] items && !item.isImmutable()) {
            Arrays.setAll(items, i -> copier.copy(item, items[i]));
        }
        return copy;
    }

    @Override
    public int version(Object array) {
        return array instanceof Object[] items
                ? Arrays.stream(items).mapToInt(item::version).max().orElse(1)
                : 1;
    }
}
