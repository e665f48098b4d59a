package io.quorate.storage.file;

import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The file with the description of the application's types.
 *
 * <pre>
 * long magic | int version | content | int CRC32C of all previous bytes
 * </pre>
 *
 * <p>Later versions must keep the checksum at the end, so that this one can tell them from damage.
 */
final class TypesFile {
    /** The name begins with a dot, because the first release refuses a directory with other unknown files. */
    static final String NAME = ".types";
    /** The next content, until it is durable. */
    static final String DRAFT = ".types.tmp";
    /** The format version that this build reads and writes. */
    static final int VERSION = 1;
    /** The limit of the content. */
    static final int MAX_BYTES = 16 << 20;

    private static final long MAGIC = 0x51554F525459500AL; // "QUORTYP\n"
    private static final int HEADER = Long.BYTES + Integer.BYTES;
    private static final int OVERHEAD = HEADER + Integer.BYTES;

    private TypesFile() {}

    /** Returns the content; empty if there is no file. */
    static Optional<byte[]> read(Disk disk) throws IOException {
        if (!disk.list().contains(NAME)) {
            return Optional.empty();
        }
        ByteBuffer bytes = load(disk);
        int end = bytes.limit() - Integer.BYTES;
        if (bytes.getLong(0) != MAGIC || bytes.getInt(end) != Checksum.of(bytes.slice(0, end))) {
            throw unusable(disk, "is damaged: its checksum is wrong");
        }
        int version = bytes.getInt(Long.BYTES);
        if (version != VERSION) {
            throw unusable(
                    disk,
                    "has format version " + version + ", but this release reads version " + VERSION
                            + ". Prefer the release that wrote it");
        }
        byte[] content = new byte[end - HEADER];
        bytes.get(HEADER, content);
        return Optional.of(content);
    }

    /**
     * True if the release that ran last has its state in a database. The last line of the content names that release, and
     * the runtime ends it with this word. The storage interprets nothing else of the content.
     */
    static boolean saysStateIsStored(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1).endsWith(" with-store\n");
    }

    private static ByteBuffer load(Disk disk) throws IOException {
        try (DiskFile file = disk.openToRead(NAME)) {
            long size = file.size();
            if (size < OVERHEAD || size > OVERHEAD + MAX_BYTES) {
                throw unusable(disk, "is damaged: it has " + size + " bytes");
            }
            ByteBuffer bytes = ByteBuffer.allocate((int) size);
            while (bytes.hasRemaining()) {
                if (file.read(bytes, bytes.position()) < 0) {
                    throw unusable(disk, "is damaged: it ends after " + bytes.position() + " bytes");
                }
            }
            return bytes.flip();
        }
    }

    private static IOException unusable(Disk disk, String reason) {
        return new IOException(disk.path() + "/" + NAME + " " + reason
                + ". The log is intact: this file only describes the types of the application. If you delete this one"
                + " file, the node takes the types of its next start and of the other members, so start it with the"
                + " release of the application that ran last");
    }

    /** Replaces the file atomically and durably. */
    static void write(Disk disk, byte[] content) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(OVERHEAD + content.length);
        bytes.putLong(MAGIC).putInt(VERSION).put(content);
        bytes.putInt(Checksum.of(bytes.duplicate().flip()));
        try (DiskFile file = disk.create(DRAFT)) {
            file.write(bytes.flip(), 0);
            file.force();
        }
        disk.replace(DRAFT, NAME);
        disk.sync();
    }

    /**
     * Removes the draft of an earlier process. Without a log, also removes the file, which {@code rm DIR/*} leaves behind.
     * That removal is durable before a new log begins, so the new log never has the types of the old one.
     */
    static void clear(Disk disk, boolean hasLog) throws IOException {
        disk.delete(DRAFT);
        if (!hasLog && disk.list().contains(NAME)) {
            disk.delete(NAME);
            disk.sync();
        }
    }
}
