package io.quorate.internal.format;

import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.Map;

/** The format of a map's entry. */
record EntryFormat(ValueFormat key, ValueFormat value) implements ValueFormat {
    @Override
    public void write(Object entry, WireOutput out, int level, Tracker tracker) {
        key.write(((Map.Entry<?, ?>) entry).getKey(), out, level, tracker);
        value.write(((Map.Entry<?, ?>) entry).getValue(), out, level, tracker);
    }

    @Override
    public Object read(WireInput in, int level, Restorer restorer) {
        Object first = key.read(in, level, restorer);
        return new SimpleImmutableEntry<>(first, value.read(in, level, restorer));
    }

    @Override
    public int version(Object entry) {
        return Math.max(
                key.version(((Map.Entry<?, ?>) entry).getKey()), value.version(((Map.Entry<?, ?>) entry).getValue()));
    }

    /** Describes only the key and the value, because no copy keeps an entry itself. */
    @Override
    public boolean isImmutable() {
        return key.isImmutable() && value.isImmutable();
    }

    @Override
    public Object copy(Object entry, Copier copier) {
        Map.Entry<?, ?> both = (Map.Entry<?, ?>) entry;
        return new SimpleImmutableEntry<>(copier.copy(key, both.getKey()), copier.copy(value, both.getValue()));
    }

    /** Returns an entry with the same key, and a copy of the value. */
    Object copyValue(Object entry, Copier copier) {
        Map.Entry<?, ?> both = (Map.Entry<?, ?>) entry;
        return new SimpleImmutableEntry<>(both.getKey(), copier.copy(value, both.getValue()));
    }
}
