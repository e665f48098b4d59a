package io.quorate.storage.file;

import io.quorate.spi.disk.DiskFile;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/** The memory for direct writes, which must begin at a page. It grows with the writes, so a log of small ones needs little. */
final class AlignedBuffer {
    static final int FIRST_BYTES = 256 << 10;

    /** Longer appends need several writes, each with its own sync. */
    static final int MOST_BYTES = 4 << 20;

    private static final int PAGE = DiskFile.PAGE;

    private final IntFunction<ByteBuffer> memory;
    private ByteBuffer pages;
    private int size = FIRST_BYTES;
    private boolean canGrow = true;

    AlignedBuffer() {
        this(ByteBuffer::allocateDirect);
    }

    /** Creates a buffer with a source of direct memory. */
    AlignedBuffer(IntFunction<ByteBuffer> memory) {
        this.memory = memory;
        this.pages = allocate(size);
    }

    /** One further page is for the bytes before an append, and up to two are lost to the alignment. */
    private ByteBuffer allocate(int bytes) {
        return memory.apply(bytes + 3 * PAGE).alignedSlice(PAGE);
    }

    /** Returns the present buffer. */
    ByteBuffer pages() {
        return pages;
    }

    /**
     * Makes room for an append, or for {@link #MOST_BYTES} of it. The first page keeps its content.
     *
     * @return false if the JVM has too little direct memory
     */
    boolean reserve(long append) {
        int bytes = (int) Math.min(append, MOST_BYTES);
        if (bytes > size && canGrow) {
            int larger = Integer.highestOneBit(bytes - 1) << 1;
            try {
                pages = allocate(larger).put(0, pages.clear(), 0, PAGE);
                size = larger;
            } catch (OutOfMemoryError e) {
                canGrow = false; // Each further attempt would collect garbage and wait.
            }
        }
        return bytes <= size;
    }
}
