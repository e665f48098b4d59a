package io.quorate.internal.format;

import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.InvalidMarkException;

/**
 * The format of a {@code ByteBuffer} in the state, where commands continue to use its position, limit, mark and byte order.
 * A buffer that is only an array of bytes is written as one, so that the first release can read it.
 */
final class BufferFormat implements PartsFormat {
    private static final int PIECE_BYTES = 1 << 16;

    @Override
    public void writeParts(Object value, WireOutput out, int level, Tracker tracker) {
        ByteBuffer buffer = (ByteBuffer) value;
        ValueFormat.need(buffer.capacity(), out);
        boolean isLittleEndian = buffer.order().equals(ByteOrder.LITTLE_ENDIAN);
        if (buffer.remaining() == buffer.capacity() && !isLittleEndian) {
            writeContent(buffer, out.number(buffer.capacity() + 1L));
        } else {
            writeContent(buffer, out.number(MARK).number(buffer.capacity()));
            out.flag(isLittleEndian);
            out.number(buffer.limit()).number(mark(buffer)).number(buffer.position());
        }
    }

    private static void writeContent(ByteBuffer buffer, WireOutput out) {
        ByteBuffer all = buffer.duplicate().clear();
        while (all.hasRemaining()) {
            byte[] piece = new byte[Math.min(all.remaining(), PIECE_BYTES)];
            all.get(piece);
            out.raw(piece);
        }
    }

    /** Returns 0 without a mark. A loaded buffer always has one, which matters only to a command that would throw. */
    private static int mark(ByteBuffer buffer) {
        try {
            return buffer.position() == 0 ? 0 : buffer.duplicate().reset().position();
        } catch (InvalidMarkException e) {
            return 0;
        }
    }

    @Override
    public boolean isImmutable() {
        return false;
    }

    @Override
    public Object copy(Object value, Copier copier) {
        return copyOf((ByteBuffer) value);
    }

    /** Copies a buffer up to its limit, with its position and its byte order. */
    static ByteBuffer copyOf(ByteBuffer buffer) {
        ByteBuffer copy = writable(buffer, buffer.limit());
        return buffer.isReadOnly() ? copy.asReadOnlyBuffer().order(buffer.order()) : copy;
    }

    /** Copies the first bytes of a buffer, which reach at least to its limit. */
    static ByteBuffer writable(ByteBuffer buffer, int bytes) {
        return ByteBuffer.allocate(bytes)
                .put(buffer.duplicate().clear().limit(bytes))
                .position(buffer.position())
                .limit(buffer.limit())
                .order(buffer.order());
    }

    @Override
    public Object readParts(int count, WireInput in, int level, Restorer restorer) {
        return ByteBuffer.wrap(in.raw(count)).mark();
    }

    @Override
    public Object readMarked(long number, WireInput in, int level, Restorer restorer) {
        if (number != MARK) {
            return PartsFormat.super.readMarked(number, in, level, restorer);
        }
        ByteBuffer buffer = ByteBuffer.wrap(in.bytes(in.remaining()));
        buffer.order(in.flag() ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        buffer.limit(in.number(buffer.capacity()));
        return buffer.position(in.number(buffer.limit())).mark().position(in.number(buffer.limit()));
    }
}
