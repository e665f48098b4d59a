package io.quorate.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;

/**
 * The buffers of one {@link TransportLoop}: direct ones for the sockets, and heap buffers for TLS. Unlike Netty's shared pool, it
 * also works in a thread that Netty did not create. Buffers live within one call, or until they are written.
 */
final class BufferPool extends PooledByteBufAllocator {
    private static final int PAGE_BYTES = 8 << 10;
    /** Direct memory is allocated in chunks of {@code PAGE_BYTES << DIRECT_ORDER}. */
    private static final int DIRECT_ORDER = 7;
    /** Heap chunks are smaller, because each group has a pool, and G1 would spend two regions on an array of 1 MiB. */
    private static final int HEAP_ORDER = 5;

    private final ByteBufAllocator heap = new PooledByteBufAllocator(
            false, 1, 0, PAGE_BYTES, HEAP_ORDER, defaultSmallCacheSize(), defaultNormalCacheSize(), true);

    BufferPool() {
        super(true, 0, 1, PAGE_BYTES, DIRECT_ORDER, defaultSmallCacheSize(), defaultNormalCacheSize(), true);
    }

    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
        return heap.heapBuffer(initialCapacity, maxCapacity);
    }
}
