package io.quorate.internal.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A buffer that grows at its end and shrinks at its beginning. A position is the number of all bytes before it,
 * including released ones. Released pages are reused.
 */
final class PageRing {
    private static final int PAGE = 64 << 10;

    private final List<byte[]> pages = new ArrayList<>();
    /** Unused pages. There are never more pages in total than were once in use together. */
    private final List<byte[]> free = new ArrayList<>();
    /** The position of the first page. */
    private long origin;

    /** Releases all bytes before a position. */
    void release(long position) {
        while (!pages.isEmpty() && origin + PAGE <= position) {
            free.add(pages.remove(0));
            origin += PAGE;
        }
    }

    /** Writes at a position. It must not be after the end of the last write, nor before the beginning. */
    void write(long position, ByteBuffer from) {
        long at = position;
        while (from.hasRemaining()) {
            int page = page(at);
            if (page == pages.size()) {
                pages.add(free.isEmpty() ? new byte[PAGE] : free.remove(free.size() - 1));
            }
            int count = Math.min(from.remaining(), PAGE - offset(at));
            from.get(pages.get(page), offset(at), count);
            at += count;
        }
    }

    /** Reads from a position until the buffer is full. */
    void read(long position, ByteBuffer into) {
        long at = position;
        while (into.hasRemaining()) {
            int count = Math.min(into.remaining(), PAGE - offset(at));
            into.put(pages.get(page(at)), offset(at), count);
            at += count;
        }
    }

    /** Reads a big-endian number. It may span two pages. */
    int intAt(long position) {
        int value = 0;
        for (long at = position; at < position + Integer.BYTES; at++) {
            value = (value << Byte.SIZE) | (pages.get(page(at))[offset(at)] & 0xFF);
        }
        return value;
    }

    private int page(long position) {
        return (int) ((position - origin) / PAGE);
    }

    private static int offset(long position) {
        return (int) (position % PAGE);
    }
}
