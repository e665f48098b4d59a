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

    private final List<ByteBuffer> parts;
    private final byte kind;
    private final int length;
    /** The next byte to copy: its part, and its offset after the position of that part. */
    private int next;

    private int offset;
    private boolean hasHead;

    /** Keeps the given buffers, and does not change their positions. */
    private OutgoingFrame(byte kind, List<ByteBuffer> body, int length) {
        this.kind = kind;
        this.length = length;
        this.parts = List.copyOf(body);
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
        return cost(length) + (long) PART_BYTES * parts.size();
    }

    /** Copies as many bytes as fit into the target, but no partial head. Returns true when all bytes are copied. */
    boolean copyTo(ByteBuf target) {
        if (!hasHead && target.isWritable(HEAD_BYTES)) {
            target.writeInt(length + 1).writeInt(checksum()).writeByte(kind);
            hasHead = true;
        }
        while (hasHead && next < parts.size()) {
            ByteBuffer part = parts.get(next);
            int count = Math.min(part.remaining() - offset, target.writableBytes());
            if (part.hasArray()) {
                target.writeBytes(part.array(), part.arrayOffset() + part.position() + offset, count);
            } else {
                target.writeBytes(part.slice(part.position() + offset, count));
            }
            offset += count;
            if (offset < part.remaining()) {
                return false;
            }
            next++;
            offset = 0;
        }
        return hasHead;
    }

    private int checksum() {
        CRC32C crc = new CRC32C();
        crc.update(kind);
        for (int i = 0; i < parts.size(); i++) {
            ByteBuffer part = parts.get(i);
            if (part.hasArray()) {
                crc.update(part.array(), part.arrayOffset() + part.position(), part.remaining());
            } else {
                crc.update(part.duplicate());
            }
        }
        return (int) crc.getValue();
    }
}
