package io.quorate.storage.file;

import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Optional;

/**
 * The header of a snapshot file. The content and a footer follow it.
 *
 * <pre>
 * header   long magic | int version | int CRC32C of the other fields | long index | long round
 *          | int 1 if fetched | int CRC32C wanted | long length wanted | zeros up to 64 bytes
 * footer   long length of the content | int CRC32C of the content | int CRC32C of the previous footer fields
 * </pre>
 *
 * @param mark the end of the snapshot
 * @param wanted the requested snapshot if this one is fetched from another replica; allows a later process to continue
 *     the draft
 */
record SnapshotHeader(Mark mark, Optional<Snapshot> wanted) {
    /** The size of a header. */
    static final int BYTES = 64;
    /** The size of a footer. */
    static final int FOOTER = 16;
    /** The format version that this build reads and writes. */
    static final int VERSION = 1;

    private static final long MAGIC = 0x51554F52534E410AL; // "QUORSNA\n"
    private static final int CHECKSUM_AT = 12;

    /** Returns the name of the published file. */
    String name() {
        return name(mark.index());
    }

    static String name(long index) {
        return String.format(Locale.ROOT, "snapshot-%019d.snap", index);
    }

    /** Returns the index in the name of a snapshot file; 0 for any other name. */
    static long index(String name) {
        return SegmentHeader.number(name, SnapshotHeader::name);
    }

    ByteBuffer encode() {
        ByteBuffer bytes =
                ByteBuffer.allocate(BYTES).putLong(MAGIC).putInt(VERSION).putInt(0);
        bytes.putLong(mark.index()).putLong(mark.round());
        bytes.putInt(wanted.isPresent() ? 1 : 0);
        bytes.putInt(wanted.map(Snapshot::checksum).orElse(0));
        bytes.putLong(wanted.map(Snapshot::length).orElse(0L));
        return bytes.putInt(CHECKSUM_AT, Checksum.ofHeader(bytes, CHECKSUM_AT))
                .position(BYTES)
                .flip();
    }

    /**
     * Decodes a header. Returns empty if it is damaged.
     *
     * @throws IOException if another version wrote it
     */
    static Optional<SnapshotHeader> decode(ByteBuffer bytes, String where) throws IOException {
        if (bytes.remaining() < BYTES || bytes.getLong(0) != MAGIC) {
            return Optional.empty();
        }
        int version = bytes.getInt(8);
        if (version != VERSION) {
            throw new IOException(
                    where + ": format version " + version + ", but this release reads version " + VERSION
                            + ". Start the release that wrote it; if there is none, the header is damaged: move the file away.");
        }
        if (bytes.getInt(CHECKSUM_AT) != Checksum.ofHeader(bytes, CHECKSUM_AT)) {
            return Optional.empty();
        }
        Mark mark = new Mark(bytes.getLong(16), bytes.getLong(24));
        Snapshot name = new Snapshot(mark, bytes.getLong(40), bytes.getInt(36));
        return Optional.of(new SnapshotHeader(mark, bytes.getInt(32) == 1 ? Optional.of(name) : Optional.empty()));
    }

    /** Returns the footer that follows the content. */
    static ByteBuffer footer(Snapshot snapshot) {
        ByteBuffer bytes =
                ByteBuffer.allocate(FOOTER).putLong(snapshot.length()).putInt(snapshot.checksum());
        return bytes.putInt(Checksum.of(bytes.duplicate().flip())).flip();
    }
}
