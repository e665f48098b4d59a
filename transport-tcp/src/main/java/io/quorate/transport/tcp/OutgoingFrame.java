package io.quorate.transport.tcp;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/** A frame to be sent, possibly in several pieces. Any thread may create it; the event loop copies it. */
final class OutgoingFrame {
    /** The size of length, checksum and kind. */
    static final int HEAD_BYTES = 9;

    static final byte KEEP_ALIVE = 0;
    static final byte DATA = 1;
    /**
     * The approximate memory of the objects around the bytes. Because of it, a queue of empty frames is also limited.
     */
    private static final int OVERHEAD_BYTES = 192;
    /** The approximate memory of the buffer object of each part. A frame can consist of many tiny parts. */
    private static final int PART_BYTES = 64;

    private final ByteBuffer[] parts;
    private final byte kind;
    private final int length;
    private int next;
    private boolean hasHead;

    /** Shares the bytes of the body. The positions of the given buffers do not change. */
    private OutgoingFrame(byte kind, List<ByteBuffer> body, int length) {
        this.kind = kind;
        this.length = length;
        parts = new ByteBuffer[body.size() + 1];
        parts[0] = ByteBuffer.allocate(HEAD_BYTES);
        for (int i = 0; i < body.size(); i++) {
            parts[i + 1] = body.get(i).duplicate();
        }
    }

    static OutgoingFrame data(List<ByteBuffer> body, int length) {
        return new OutgoingFrame(DATA, body, length);
    }

    static OutgoingFrame keepAlive() {
        return new OutgoingFrame(KEEP_ALIVE, List.of(), 0);
    }

    /** Returns the memory that a frame of this length needs in a queue, without the objects of its parts. */
    static long cost(long length) {
        return length + HEAD_BYTES + OVERHEAD_BYTES;
    }

    long cost() {
        return cost(length) + (long) PART_BYTES * (parts.length - 1);
    }

    /** Copies as many bytes as fit into the target. Returns true when all bytes are copied. */
    boolean copyTo(ByteBuf target) {
        if (!hasHead) {
            fillHead();
        }
        while (next < parts.length) {
            ByteBuffer part = parts[next];
            int end = part.limit();
            target.writeBytes(part.limit(part.position() + Math.min(part.remaining(), target.writableBytes())));
            part.limit(end);
            if (part.hasRemaining()) {
                return false;
            }
            next++;
        }
        return true;
    }

    private void fillHead() {
        CRC32C crc = new CRC32C();
        crc.update(kind);
        for (int i = 1; i < parts.length; i++) {
            crc.update(parts[i].mark());
            parts[i].reset();
        }
        hasHead = true;
        parts[0].putInt(length + 1).putInt((int) crc.getValue()).put(kind).flip();
    }
}
