package io.quorate.internal.format;

import java.nio.ByteBuffer;

/** The items of a block that a load reads later, because they are objects of plain classes or refer to them. */
final class KeptBlock {
    final String section;
    private final byte[] items;
    /** The offset after the last item within its section. */
    private final long end;

    KeptBlock(String section, byte[] items, long end) {
        this.section = section;
        this.items = items;
        this.end = end;
    }

    int size() {
        return items.length;
    }

    /** Returns the last bytes of the block, and prepares a restorer for them. */
    ByteBuffer enter(Restorer restorer, int remaining) {
        restorer.enter(section, end);
        return ByteBuffer.wrap(items, items.length - remaining, remaining);
    }
}
