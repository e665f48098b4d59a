package io.quorate.storage.file;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.quorate.spi.disk.DiskFile;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/** The memory for direct writes, which must begin at a page. It grows with the writes, so a log of small ones needs little. */
final class AlignedBuffer {
    static final int FIRST_BYTES = 256 << 10;

    /** Longer appends need several writes, each with its own sync. */
    static final int MAX_BYTES = 4 << 20;

    private static final int PAGE = DiskFile.PAGE;

    /** The buffer grows to this fraction of the JVM's direct memory at most. The transport and the application need the rest. */
    private static final int SHARES = 32;

    private final IntFunction<ByteBuffer> memory;
    private final LongSupplier limit;
    private ByteBuffer pages;
    private int size = FIRST_BYTES;
    /** The smallest size for which there was no room. Further attempts would be slow, so there are none. */
    private int tooLarge = Integer.MAX_VALUE;

    AlignedBuffer() {
        this(ByteBuffer::allocateDirect, AlignedBuffer::limitOfJvm);
    }

    /** Creates a buffer with a source of direct memory, and with its limit. */
    AlignedBuffer(IntFunction<ByteBuffer> memory, LongSupplier limit) {
        this.limit = limit;
        this.memory = memory;
        this.pages = allocate(size);
    }

    /** Returns 0 if the limit is unknown. */
    private static long limitOfJvm() {
        try {
            long bytes = Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("MaxDirectMemorySize")
                    .getValue());
            return bytes > 0 ? bytes : Runtime.getRuntime().maxMemory();
        } catch (LinkageError | RuntimeException e) {
            return 0; // A reduced Java runtime, or another JVM than HotSpot.
        }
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
     * Makes room for an append, or for {@link #MAX_BYTES} of it. The first page keeps its content.
     *
     * @return false if the JVM has too little direct memory
     */
    boolean reserve(long append) {
        int bytes = (int) Math.min(append, MAX_BYTES);
        int wanted = Integer.highestOneBit(bytes - 1) << 1;
        if (bytes > size && wanted < tooLarge && !growTo(wanted)) {
            tooLarge = wanted;
        }
        return bytes <= size;
    }

    /** Returns false if there is no room. */
    private boolean growTo(int bytes) {
        if (bytes > limit.getAsLong() / SHARES) {
            return false;
        }
        try {
            pages = allocate(bytes).put(0, pages.clear(), 0, PAGE);
            size = bytes;
            return true;
        } catch (OutOfMemoryError e) {
            return false;
        }
    }
}
