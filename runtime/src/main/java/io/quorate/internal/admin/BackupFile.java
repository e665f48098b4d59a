package io.quorate.internal.admin;

import io.quorate.api.NodeId;
import io.quorate.internal.state.SnapshotHead;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The description at the beginning of a backup. A backup is one file:
 *
 * <pre>
 * 15 bytes "quorate backup\n" | int length of the description | description | int its CRC-32C | types | snapshot
 * </pre>
 *
 * <p>Only version 2 has the application's types. A backup without them has version 1.
 *
 * @param cluster the name of the cluster
 * @param node the node that has taken the snapshot
 * @param time the time of the backup, by the clock of the administrator
 * @param snapshot the end, the length and the checksum of the snapshot
 */
public record BackupFile(String cluster, NodeId node, Instant time, Snapshot snapshot) {
    private static final int VERSION = 1;
    private static final int VERSION_WITH_TYPES = 2;
    private static final byte[] BEGIN = "quorate backup\n".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_BYTES = 4 << 10;
    private static final int PART_BYTES = 1 << 20;

    /** Receives the content of a backup. */
    @FunctionalInterface
    public interface Sink {
        /**
         * Takes the next bytes.
         *
         * @param bytes the bytes; reused after the call
         * @throws IOException if the bytes cannot be stored
         */
        void take(ByteBuffer bytes) throws IOException;
    }

    /** The part of a backup before its snapshot. */
    private record Head(BackupFile description, Optional<byte[]> types) {}

    private byte[] encode(int version) {
        return new WireOutput(MAX_BYTES)
                .number(version)
                .text(cluster)
                .node(node)
                .number(time.toEpochMilli())
                .number(snapshot.mark().index())
                .number(snapshot.mark().round())
                .number(snapshot.length())
                .bits(snapshot.checksum())
                .toBytes();
    }

    private static int checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }

    /** Writes the description and the types. The snapshot must follow. */
    void write(OutputStream out, Optional<byte[]> types) throws IOException {
        byte[] description = encode(types.isPresent() ? VERSION_WITH_TYPES : VERSION);
        out.write(BEGIN);
        out.write(ByteBuffer.allocate(Integer.BYTES).putInt(description.length).array());
        out.write(description);
        out.write(
                ByteBuffer.allocate(Integer.BYTES).putInt(checksum(description)).array());
        if (types.isPresent()) {
            out.write(TypesBlock.encode(types.get()));
        }
    }

    /**
     * Reads the description of a backup.
     *
     * @param file the file
     * @return the description
     * @throws IOException if the file cannot be read, or is not a backup; the message says so
     */
    public static BackupFile read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(file, in).description();
        }
    }

    /**
     * Reads the description of the application's types that the node had stored.
     *
     * @param file the file
     * @return the bytes; empty if the node had none
     * @throws IOException if the file cannot be read, or is damaged
     */
    public Optional<byte[]> types(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return readAgain(file, in).types();
        }
    }

    /**
     * Verifies the snapshot, and returns its head.
     *
     * @param file the file
     * @throws IOException if the file cannot be read, or is damaged
     */
    public SnapshotHead snapshotHead(Path file) throws IOException {
        copy(file, part -> {});
        try (InputStream in = Files.newInputStream(file)) {
            readAgain(file, in);
            return SnapshotHead.read(in, snapshot.mark());
        } catch (MalformedException e) {
            throw new IOException("this release cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private Head readAgain(Path file, InputStream in) throws IOException {
        Head head = read(file, in);
        if (!head.description().equals(this)) {
            throw new IOException(file + " has changed meanwhile");
        }
        return head;
    }

    private static Head read(Path file, InputStream in) throws IOException {
        if (!Arrays.equals(in.readNBytes(BEGIN.length), BEGIN)) {
            throw new IOException(file + " is not a backup of Quorate");
        }
        try {
            byte[] description = in.readNBytes(number(in, MAX_BYTES));
            if (number(in, -1) != checksum(description)) {
                throw new MalformedException("the description has another checksum");
            }
            boolean hasTypes = new WireInput(description).number() >= VERSION_WITH_TYPES;
            BackupFile backup = new WireInput(description)
                    .version(hasTypes ? VERSION_WITH_TYPES : VERSION)
                    .whole(from -> new BackupFile(
                            from.text(MAX_BYTES),
                            from.node(),
                            Instant.ofEpochMilli(from.number()),
                            new Snapshot(new Mark(from.number(), from.number()), from.number(), (int) from.bits())));
            return new Head(backup, hasTypes ? Optional.of(TypesBlock.read(in)) : Optional.empty());
        } catch (MalformedException | EOFException e) {
            throw new IOException(file + " is damaged, or a newer release has written it: " + e.getMessage(), e);
        }
    }

    /** Reads a number. A limit of -1 allows any number. */
    private static int number(InputStream in, int max) throws IOException {
        byte[] bytes = in.readNBytes(Integer.BYTES);
        if (bytes.length < Integer.BYTES) {
            throw new EOFException("it ends in its description");
        }
        int number = ByteBuffer.wrap(bytes).getInt();
        if (max >= 0 && (number < 0 || number > max)) {
            throw new MalformedException("a description of " + number + " bytes");
        }
        return number;
    }

    /**
     * Reads the whole snapshot, and checks it. Use the received bytes only if this method returns.
     *
     * @param file the file
     * @param sink receives the snapshot in parts
     * @throws IOException if the file cannot be read, is damaged or incomplete, or if the sink fails
     */
    public void copy(Path file, Sink sink) throws IOException {
        CRC32C checksum = new CRC32C();
        long length = 0;
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), PART_BYTES)) {
            readAgain(file, in);
            byte[] part = new byte[PART_BYTES];
            for (int count = in.readNBytes(part, 0, part.length);
                    count > 0;
                    count = in.readNBytes(part, 0, part.length)) {
                checksum.update(part, 0, count);
                length += count;
                sink.take(ByteBuffer.wrap(part, 0, count));
            }
        }
        if (length != snapshot.length() || (int) checksum.getValue() != snapshot.checksum()) {
            throw new IOException(file + " is damaged: its snapshot has " + length + " bytes with the checksum "
                    + Integer.toHexString((int) checksum.getValue()) + ", not " + snapshot.length() + " bytes with "
                    + Integer.toHexString(snapshot.checksum()));
        }
    }
}
