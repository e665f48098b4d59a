package io.quorate.storage.file;

import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The header of a frame. A frame is one {@link LogWrite} on disk, all or nothing.
 *
 * <pre>
 * int CRC32C of salt, segment number, offset and the rest of the header | int CRC32C of the body
 * | int bytes of cells | int bytes of entries | int kind | int count | long sequence | long truncateFrom | long first
 * | long index and long round of the base | cells | entries | zeros up to a multiple of 8
 * </pre>
 *
 * @param kind the kind of the frame
 * @param sequence the number of the frame, counted over all segments; a mark has the number of the next frame
 * @param truncateFrom index of the first entry that it removes; 0 if it removes none
 * @param base the new beginning of the log, or {@link Mark#NONE}; the first frame of a segment repeats the present
 *     beginning
 * @param first index of its first entry; 0 if it has none
 * @param body the sizes and the checksum of the body
 */
record FrameHeader(Kind kind, long sequence, long truncateFrom, Mark base, long first, Body body) {
    /** The kinds of frames. */
    enum Kind {
        /** A write. */
        WRITE(1),
        /**
         * Proves that all earlier frames are durable. With a mark, recovery can tell damage to the newest frame
         * from an unfinished write. A mark needs no sync. It follows the newest frame, and the next frame overwrites it.
         * Once a segment gets direct writes, its marks go to its last bytes instead.
         */
        MARK(2),
        /** Ends a segment. Proves that all earlier frames are durable and that the next segment exists. */
        SEAL(3);

        private final int code;

        Kind(int code) {
            this.code = code;
        }
    }

    /**
     * The sizes and the checksum of a body.
     *
     * @param cellBytes size of the cells
     * @param entryBytes size of the entries
     * @param count number of entries
     * @param checksum CRC32C of the whole body, including the zeros at the end
     */
    record Body(int cellBytes, int entryBytes, int count, int checksum) {
        static final Body NONE = new Body(0, 0, 0, 0);

        /** Tells if the sizes are valid and the body fits into the given number of bytes. */
        boolean fits(long room) {
            return cellBytes >= 0 && entryBytes >= 0 && count >= 0 && (long) cellBytes + entryBytes <= room;
        }

        /** Returns the size of the body, including the zeros at the end. */
        int size() {
            return padded((long) cellBytes + entryBytes);
        }
    }

    /** The size of a header. A mark or a seal has only a header. */
    static final int BYTES = 64;
    /** Frames begin at multiples of this number. */
    static final int ALIGNMENT = 8;
    /** The largest body: 1 GiB. */
    static final int MAX_BODY = 1 << 30;

    private static final int KIND_AT = 16;
    private static final Kind[] KINDS = Kind.values();

    static FrameHeader note(Kind kind, long sequence) {
        return new FrameHeader(kind, sequence, 0, Mark.NONE, 0, Body.NONE);
    }

    static int padded(long bytes) {
        return Math.toIntExact((bytes + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT);
    }

    /** Returns the size of the whole frame. */
    int size() {
        return BYTES + body.size();
    }

    void encode(ByteBuffer to, SegmentHeader segment, long offset) {
        int start = to.position();
        to.putInt(0).putInt(body.checksum).putInt(body.cellBytes).putInt(body.entryBytes);
        to.putInt(kind.code)
                .putInt(body.count)
                .putLong(sequence)
                .putLong(truncateFrom)
                .putLong(first)
                .putLong(base.index())
                .putLong(base.round());
        to.putInt(start, checksum(to, start, segment, offset));
    }

    /** Decodes a header. Returns empty if the bytes are not a header for this offset of this segment. */
    static Optional<FrameHeader> decode(ByteBuffer from, SegmentHeader segment, long offset) {
        int start = from.position();
        int kind = from.getInt(start + KIND_AT);
        boolean known = kind >= 1 && kind <= KINDS.length;
        if (!known || from.getInt(start) != checksum(from, start, segment, offset)) {
            return Optional.empty();
        }
        Body body = new Body(
                from.getInt(start + 8), from.getInt(start + 12), from.getInt(start + 20), from.getInt(start + 4));
        Mark base = new Mark(from.getLong(start + 48), from.getLong(start + 56));
        return Optional.of(new FrameHeader(
                KINDS[kind - 1],
                from.getLong(start + 24),
                from.getLong(start + 32),
                base,
                from.getLong(start + 40),
                body));
    }

    private static int checksum(ByteBuffer bytes, int start, SegmentHeader segment, long offset) {
        CRC32C checksum = new CRC32C();
        ByteBuffer place = ByteBuffer.allocate(3 * Long.BYTES);
        checksum.update(place.putLong(segment.salt())
                .putLong(segment.number())
                .putLong(offset)
                .array());
        int position = bytes.position();
        int limit = bytes.limit();
        checksum.update(bytes.limit(start + BYTES).position(start + 4));
        bytes.limit(limit).position(position);
        return (int) checksum.getValue();
    }
}
