package io.quorate.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.quorate.spi.MalformedException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Splits a stream of bytes into frames. Allocates memory as the bytes arrive, regardless of the declared length: up to 64 KiB
 * at first, then at most four times the received bytes. After an error, the start of the next frame is unknown, so the
 * connection must be closed.
 */
final class FrameReader {
    private static final int FIRST_BYTES = 64 << 10;
    /**
     * The growth factor of the buffer. A smaller one would copy large frames more often. {@link PartialFrames} counts
     * the allocated memory, not the received bytes.
     */
    private static final long GROWTH = 4;

    private static final byte[] NOTHING = new byte[0];

    private final int maxFrameBytes;
    private final Consumer<ByteBuffer> frames;
    private final ByteBuffer head = ByteBuffer.allocate(OutgoingFrame.HEAD_BYTES);
    private byte[] body = NOTHING;
    private int length;
    private int filled;
    private int sinceProgress;
    private long lastProgress = System.nanoTime();

    /**
     * Creates a reader for one connection.
     *
     * @param maxFrameBytes the maximum size of a frame; 0 if only keep-alives may arrive
     * @param frames receives each frame in its own heap buffer
     */
    FrameReader(int maxFrameBytes, Consumer<ByteBuffer> frames) {
        this.maxFrameBytes = maxFrameBytes;
        this.frames = frames;
    }

    /**
     * Returns the nanoseconds since the last progress. Progress is a complete frame or 64 KiB of one; single bytes do
     * not count.
     */
    long silentNanos() {
        return System.nanoTime() - lastProgress;
    }

    /** Returns the memory of an unfinished frame; 0 between frames. */
    int heldBytes() {
        return body.length;
    }

    /**
     * Reads at least one of the bytes, and passes on complete messages. The bytes may arrive in pieces of any size.
     *
     * @throws MalformedException if the connection is no longer usable
     */
    void read(ByteBuf in) {
        if (head.hasRemaining()) {
            readHead(in);
        } else {
            readBody(in);
        }
        if (!head.hasRemaining() && filled == length) {
            finish();
        }
    }

    private void readHead(ByteBuf in) {
        while (head.hasRemaining() && in.isReadable()) {
            head.put(in.readByte());
        }
        if (head.hasRemaining()) {
            return;
        }
        int declared = head.getInt(0);
        if (declared < 1 || declared - 1 > maxFrameBytes) {
            throw new MalformedException("frame with a declared length of " + Integer.toUnsignedString(declared)
                    + " bytes; the limit is " + maxFrameBytes);
        }
        length = declared - 1;
        body = new byte[capacity(Math.max(FIRST_BYTES, GROWTH * in.readableBytes()))];
    }

    /** Divides the frame's length until it fits the limit, so that all smaller buffers together cost only a third of the last. */
    private int capacity(long limit) {
        long capacity = length;
        while (capacity > limit) {
            capacity = (capacity + GROWTH - 1) / GROWTH;
        }
        return (int) capacity;
    }

    private void readBody(ByteBuf in) {
        if (filled == body.length) {
            body = Arrays.copyOf(body, capacity(GROWTH * filled));
        }
        int bytes = Math.min(in.readableBytes(), body.length - filled);
        in.readBytes(body, filled, bytes);
        filled += bytes;
        sinceProgress += bytes;
        if (sinceProgress >= FIRST_BYTES) {
            progressed();
        }
    }

    private void finish() {
        byte kind = head.get(8);
        CRC32C crc = new CRC32C();
        crc.update(kind);
        crc.update(body, 0, length);
        if ((int) crc.getValue() != head.getInt(4)) {
            throw new MalformedException("checksum of a frame of " + length + " bytes does not match");
        }
        ByteBuffer frame = ByteBuffer.wrap(body);
        head.clear();
        body = NOTHING;
        length = 0;
        filled = 0;
        progressed();
        switch (kind) {
            case OutgoingFrame.DATA -> frames.accept(frame);
            case OutgoingFrame.KEEP_ALIVE -> checkEmpty(frame);
            default -> throw new MalformedException("frame of kind " + kind);
        }
    }

    private static void checkEmpty(ByteBuffer keepAlive) {
        if (keepAlive.hasRemaining()) {
            throw new MalformedException("keep-alive of " + keepAlive.remaining() + " bytes");
        }
    }

    private void progressed() {
        sinceProgress = 0;
        lastProgress = System.nanoTime();
    }
}
