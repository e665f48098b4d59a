package io.quorate.internal.state;

import io.quorate.spi.MalformedException;
import io.quorate.spi.Mark;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * What the runtime commits together with the content of a store. A released format never changes:
 *
 * <pre>
 * int 1 | long cluster | body | int CRC-32C of all bytes before it
 * </pre>
 *
 * The body is the beginning of a snapshot, up to the bytes of the store. An empty body marks the content as incomplete,
 * while a snapshot replaces it.
 */
public final class StorePosition {
    private static final int VERSION = 1;
    private static final int HEAD = Integer.BYTES + Long.BYTES;
    private static final int FRAME = HEAD + Integer.BYTES;

    private final byte[] bytes;
    private final Optional<Mark> mark;

    private StorePosition(byte[] bytes) throws IOException {
        this.bytes = bytes;
        this.mark = bytes.length == FRAME
                ? Optional.empty()
                : Optional.of(SnapshotHead.read(body()).mark());
    }

    /** Encodes a position for the cluster with a fingerprint. */
    static byte[] encode(long cluster, byte[] body) {
        ByteBuffer all = ByteBuffer.allocate(FRAME + body.length);
        all.putInt(VERSION).putLong(cluster).put(body);
        return all.putInt(checksum(all.array())).array();
    }

    /**
     * Decodes a position.
     *
     * @throws MalformedException if it is damaged, or has a newer format
     */
    public static StorePosition decode(byte[] bytes) throws IOException {
        ByteBuffer all = ByteBuffer.wrap(bytes);
        if (bytes.length < FRAME || all.getInt(bytes.length - Integer.BYTES) != checksum(bytes)) {
            throw new MalformedException("its checksum is wrong");
        } else if (all.getInt(0) != VERSION) {
            throw new MalformedException(
                    "it has format " + all.getInt(0) + ", but this release reads format " + VERSION);
        }
        return new StorePosition(bytes);
    }

    private static int checksum(byte[] all) {
        CRC32C sum = new CRC32C();
        sum.update(all, 0, all.length - Integer.BYTES);
        return (int) sum.getValue();
    }

    /** Returns the fingerprint that the cluster had at the commit. */
    public long cluster() {
        return ByteBuffer.wrap(bytes).getLong(Integer.BYTES);
    }

    /** Returns the last entry whose effects the store contains; empty if its content is incomplete. */
    public Optional<Mark> mark() {
        return mark;
    }

    InputStream body() {
        return new ByteArrayInputStream(bytes, HEAD, bytes.length - FRAME);
    }
}
