package io.quorate.benchmarks.delay;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * One direction of a relayed connection. One thread receives, and notes the time at once. Another one sends when the delay
 * has passed. A selector would need only one thread, but its timeouts are whole milliseconds.
 */
final class Direction {
    /** The limit on bytes under way. Above it, the sender feels backpressure. It allows 320 MiB/s at a delay of 100 ms. */
    private static final int MAX_BYTES = 32 << 20;

    private static final int BUFFER = 64 << 10;

    private final DelayLine line;
    private final LongSupplier clock;
    private final Lock lock = new ReentrantLock();
    private final Condition filled = lock.newCondition();
    private final Condition drained = lock.newCondition();
    private boolean ended;

    Direction(long delayNanos, LongSupplier clock) {
        this.line = new DelayLine(delayNanos, MAX_BYTES);
        this.clock = clock;
    }

    /** Reads until the stream ends or breaks. */
    void receive(SocketChannel from) throws InterruptedException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER);
        boolean open = true;
        while (open) {
            open = read(from, buffer.clear());
            put(buffer.flip(), !open);
        }
    }

    private static boolean read(SocketChannel from, ByteBuffer buffer) {
        try {
            return from.read(buffer) >= 0;
        } catch (IOException e) {
            return false; // The bytes before a reset are still delivered.
        }
    }

    private void put(ByteBuffer piece, boolean last) throws InterruptedException {
        lock.lock();
        try {
            while (!line.hasRoomFor(piece.remaining())) {
                drained.await();
            }
            if (line.isEmpty()) {
                filled.signal();
            }
            line.put(piece, clock.getAsLong());
            ended = last;
        } finally {
            lock.unlock();
        }
    }

    /** Writes all bytes, and then the end of the stream, each at its time. */
    void send(SocketChannel to) throws IOException, InterruptedException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER);
        boolean open = true;
        while (open) {
            open = take(buffer.clear());
            buffer.flip();
            while (buffer.hasRemaining()) {
                to.write(buffer);
            }
        }
        to.shutdownOutput();
    }

    /** Waits for bytes that are due. Returns false if they are the last ones. */
    private boolean take(ByteBuffer buffer) throws InterruptedException {
        lock.lock();
        try {
            while (line.isEmpty()) {
                filled.await();
            }
            long left = line.untilDue(clock.getAsLong());
            while (left > 0) {
                left = filled.awaitNanos(left);
            }
            line.take(buffer, clock.getAsLong());
            drained.signal();
            return !ended || !line.isEmpty();
        } finally {
            lock.unlock();
        }
    }
}
