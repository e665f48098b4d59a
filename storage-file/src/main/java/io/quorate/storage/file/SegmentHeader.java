package io.quorate.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.function.LongFunction;

/**
 * The header of a segment file. The header and the first frame are durable before the file gets its name, so both are
 * always complete.
 *
 * <pre>
 * long magic | int version | int CRC32C of the other fields | long number | long salt | long salt of the previous segment
 * | long first sequence | long first index | long size
 * </pre>
 *
 * @param number the number of the segment, consecutive; also in the file name
 * @param salt a random number that is part of every checksum in the segment, so that data of another file is never
 *     valid here
 * @param previousSalt the salt of the previous segment, 0 for the first one; detects a file from another directory
 * @param firstSequence the sequence number of its first frame
 * @param firstIndex the index after the last entry at the creation of the segment
 * @param size the size of the file, which never changes
 */
record SegmentHeader(long number, long salt, long previousSalt, long firstSequence, long firstIndex, long size) {
    /** The size of a header. */
    static final int BYTES = 64;
    /** The format version that this build reads and writes. */
    static final int VERSION = 1;

    private static final long MAGIC = 0x51554F524C4F470AL; // "QUORLOG\n"
    private static final int VERSION_AT = 8;
    private static final int CHECKSUM_AT = 12;

    /** Returns the name of the file. */
    String name() {
        return name(number);
    }

    static String name(long number) {
        return String.format(Locale.ROOT, "segment-%010d.log", number);
    }

    /** Returns the number in the name of a segment file; 0 for any other name. */
    static long number(String name) {
        return number(name, SegmentHeader::name);
    }

    /** Returns the number in the name of a file; 0 if the file of that number has another name. */
    static long number(String name, LongFunction<String> naming) {
        try {
            long number = Long.parseLong(name.replaceAll("[^0-9]", ""));
            return naming.apply(number).equals(name) ? number : 0;
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    ByteBuffer encode() {
        ByteBuffer bytes =
                ByteBuffer.allocate(BYTES).putLong(MAGIC).putInt(VERSION).putInt(0);
        bytes.putLong(number).putLong(salt).putLong(previousSalt);
        bytes.putLong(firstSequence).putLong(firstIndex).putLong(size);
        return bytes.putInt(CHECKSUM_AT, Checksum.ofHeader(bytes, CHECKSUM_AT)).flip();
    }

    /**
     * Decodes a header.
     *
     * @param bytes the first {@link #BYTES} bytes of the file
     * @param where the path of the file, for messages
     * @param named the number in the file name
     */
    static SegmentHeader decode(ByteBuffer bytes, String where, long named) throws IOException {
        if (bytes.getLong(0) != MAGIC) {
            throw new DamagedLogException(where, "this is not a segment of a Quorate log, or its header is damaged");
        }
        int version = bytes.getInt(VERSION_AT);
        if (version != VERSION) {
            throw new IOException(where + ": format version " + version + ", but this release reads version " + VERSION
                    + ". Start the release that wrote it; if there is none, the header is damaged."
                    + DamagedLogException.REMEDY);
        }
        if (bytes.getInt(CHECKSUM_AT) != Checksum.ofHeader(bytes, CHECKSUM_AT)) {
            throw new DamagedLogException(where, "the checksum of the header at offset 0 is wrong");
        }
        SegmentHeader header = new SegmentHeader(
                bytes.getLong(16),
                bytes.getLong(24),
                bytes.getLong(32),
                bytes.getLong(40),
                bytes.getLong(48),
                bytes.getLong(56));
        if (header.number != named) {
            throw new DamagedLogException(where, "the header says that this is segment " + header.number);
        }
        return header;
    }

    /** Returns the offset of the {@linkplain FrameHeader.Kind#MARK mark} after a direct write. */
    long markOffset() {
        return size - FrameHeader.BYTES;
    }
}
