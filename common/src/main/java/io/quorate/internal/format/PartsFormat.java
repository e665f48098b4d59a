package io.quorate.internal.format;

import io.quorate.spi.MalformedException;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;

/** The format of a value that consists of parts: their number plus 1, or 0 for null, and the parts. */
interface PartsFormat extends ValueFormat {
    /** A number above any count. It begins a value that the first release could not store, and that it refuses to read. */
    long MARK = 1L << Integer.SIZE;

    /** Writes the number of parts plus 1, and the parts. The value is not null. */
    void writeParts(Object value, WireOutput out, int level, Tracker tracker);

    /** Reads the parts, and creates the value. */
    Object readParts(int count, WireInput in, int level, Restorer restorer);

    /** Reads a value that begins with another number than a count, such as {@link #MARK}. */
    default Object readMarked(long number, WireInput in, int level, Restorer restorer) {
        throw new MalformedException("number " + number + " exceeds the limit of " + in.remaining());
    }

    @Override
    default void write(Object value, WireOutput out, int level, Tracker tracker) {
        if (value == null) {
            out.number(0);
        } else {
            writeParts(value, out, level, tracker);
        }
    }

    @Override
    default Object read(WireInput in, int level, Restorer restorer) {
        long number = in.number();
        if (number - 1 > in.remaining()) { // Each part needs at least one byte.
            return readMarked(number, in, level, restorer);
        }
        return number == 0 ? null : readParts((int) number - 1, in, level, restorer);
    }
}
