package io.quorate.storage.file;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/** Computes checksums: CRC32C. */
final class Checksum {
    private Checksum() {}

    /** Returns the checksum of all parts together. Their positions do not change. */
    static int of(ByteBuffer... parts) {
        return of(List.of(parts));
    }

    static int of(List<ByteBuffer> parts) {
        CRC32C checksum = new CRC32C();
        for (int i = 0; i < parts.size(); i++) {
            ByteBuffer part = parts.get(i);
            int position = part.position();
            checksum.update(part);
            part.position(position);
        }
        return (int) checksum.getValue();
    }

    /** Returns the checksum of the header of a file, without the four bytes for the checksum itself. */
    static int ofHeader(ByteBuffer header, int at) {
        return of(header.slice(0, at), header.slice(at + 4, SegmentHeader.BYTES - at - 4));
    }
}
