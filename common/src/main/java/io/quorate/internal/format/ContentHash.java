package io.quorate.internal.format;

import java.util.Arrays;

/**
 * A hash of the beginning of what a snapshot would store for a value. It ignores what codecs and mappings leave out, such as
 * a cached hash code.
 */
final class ContentHash {
    private static final int MAX_VALUES = 64;

    /** The assumed work for one call of a codec, in visited values. */
    private static final int CODEC_WORK = 10;

    private int values;
    private int work;
    private int hash;
    private boolean isKnown = true;

    ContentHash(ValueFormat format, Object value) {
        try {
            add(format, value);
        } catch (RuntimeException e) {
            isKnown = false;
        }
    }

    /** Returns about the number of objects that were read. */
    int work() {
        return values + work;
    }

    /** False if either value was too large for its codec or mapping to be called, or if that call has thrown. */
    boolean differsFrom(ContentHash other) {
        return isKnown && other.isKnown && hash != other.hash;
    }

    private boolean add(ValueFormat format, Object value) {
        values++;
        hash *= 31;
        if (value == null) {
            return values < MAX_VALUES;
        }
        if (format.isCustom() && !measure(value).isComplete()) {
            isKnown = false;
        } else if (format instanceof CompositeFormat composite && !isPrimitiveArray(value)) {
            hash += format instanceof ListFormat ? Groups.items(value).size() + 1 : 1;
            composite.visitParts(value, this::add);
        } else if (format.isCustom()) {
            work += CODEC_WORK;
            hash += Arrays.hashCode(format.bytes(value, ValueFormat.BUILT));
        } else {
            hash += measure(value).hash() + 1;
        }
        return isKnown && values < MAX_VALUES;
    }

    private static boolean isPrimitiveArray(Object value) {
        return value.getClass().isArray() && !(value instanceof Object[]);
    }

    private Footprint measure(Object value) {
        Footprint footprint = new Footprint(value);
        work += footprint.size();
        return footprint;
    }
}
