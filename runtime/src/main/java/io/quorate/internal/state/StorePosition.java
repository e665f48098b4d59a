package io.quorate.internal.state;

import io.quorate.api.Store;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Mark;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * What the runtime commits together with the content of a store. A released format never changes:
 *
 * <pre>
 * int 1 | long cluster | head | rest                                       | int CRC-32C of all bytes before it
 * int 2 | long cluster | long first | long changes | long end | head       | int CRC-32C of all bytes before it
 * int 3 | long cluster | the same three longs | long slots | head          | int CRC-32C of all bytes before it
 * </pre>
 *
 * The head and the rest are the beginning of a snapshot, up to the bytes of the store: sessions, timers and parts. Without
 * them, format 1 marks the content as incomplete, while a snapshot replaces it.
 *
 * <p>Format 2 is for large positions. It names {@linkplain PositionPieces pieces}: first those with the rest as it was at
 * an earlier commit, and then those with its {@linkplain PositionChanges changes}.
 *
 * <p>Format 3 adds the number of {@linkplain EventSlots slots}, which hold the events. A store without pieces has them in the rest.
 */
public final class StorePosition {
    private static final int VERSION = 1;
    private static final int IN_PIECES = 2;
    private static final int WITH_EVENTS = 3;
    private static final int HEAD = Integer.BYTES + Long.BYTES;
    private static final int FRAME = HEAD + Integer.BYTES;

    private final byte[] bytes;
    private final Optional<Range> range;
    private final Optional<Mark> mark;

    /** The numbers of the first piece, of the first one with changes, and of the one after the last; and the number of slots. */
    record Range(long first, long changes, long end, long slots) {
        int bytes() {
            return (slots > 0 ? 4 : 3) * Long.BYTES;
        }
    }

    private StorePosition(byte[] bytes, Optional<Range> range) throws IOException {
        this.bytes = bytes;
        this.range = range;
        this.mark = bytes.length == FRAME
                ? Optional.empty()
                : Optional.of(SnapshotHead.read(body()).mark());
    }

    /** Encodes the mark for incomplete content, for the cluster with a fingerprint. */
    static byte[] incomplete(long cluster) {
        return whole(cluster, new byte[0], List.of());
    }

    /** Encodes a position that contains everything. */
    static byte[] whole(long cluster, byte[] head, List<byte[]> rest) {
        long size =
                FRAME + head.length + rest.stream().mapToLong(one -> one.length).sum();
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(size));
        all.putInt(VERSION).putLong(cluster).put(head);
        rest.forEach(all::put);
        return all.putInt(checksum(all.array())).array();
    }

    /** Encodes a position that has pieces. */
    static byte[] inPieces(long cluster, byte[] head, Range range) {
        ByteBuffer all = ByteBuffer.allocate(FRAME + range.bytes() + head.length);
        all.putInt(range.slots > 0 ? WITH_EVENTS : IN_PIECES).putLong(cluster);
        all.putLong(range.first).putLong(range.changes).putLong(range.end);
        if (range.slots > 0) {
            all.putLong(range.slots);
        }
        return all.put(head).putInt(checksum(all.array())).array();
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
        }
        int version = all.getInt(0);
        if ((version == IN_PIECES || version == WITH_EVENTS) && bytes.length > FRAME + 4 * Long.BYTES) {
            all.position(HEAD);
            Range range =
                    new Range(all.getLong(), all.getLong(), all.getLong(), version == IN_PIECES ? 0 : all.getLong());
            return new StorePosition(bytes, Optional.of(range));
        } else if (version != VERSION) {
            throw new MalformedException(
                    "it has format " + version + ", but this release reads formats " + VERSION + " to " + WITH_EVENTS);
        }
        return new StorePosition(bytes, Optional.empty());
    }

    /**
     * Returns the position of a store's last commit, and checks all its pieces.
     *
     * @throws MalformedException if it is damaged, or has a newer format
     */
    public static Optional<StorePosition> checked(Store<?> store) throws IOException {
        Optional<StorePosition> found = of(store);
        Optional<Range> range = found.flatMap(StorePosition::range);
        if (range.isPresent()) {
            PositionPieces pieces = PositionPieces.of(store);
            pieces.read(range.get().first, range.get().end).transferTo(OutputStream.nullOutputStream());
            pieces.read(EventSlots.FIRST, EventSlots.FIRST + range.get().slots)
                    .transferTo(OutputStream.nullOutputStream());
        }
        return found;
    }

    /** Returns the position of a store's last commit. */
    static Optional<StorePosition> of(Store<?> store) throws IOException {
        Optional<byte[]> bytes = store.position();
        return bytes.isPresent() ? Optional.of(decode(bytes.get())) : Optional.empty();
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

    /** Returns the pieces; empty if the position contains everything. */
    Optional<Range> range() {
        return range;
    }

    /** Returns the head, and the rest unless that is in pieces. */
    InputStream body() {
        int from = HEAD + range.map(Range::bytes).orElse(0);
        return new ByteArrayInputStream(bytes, from, bytes.length - from - Integer.BYTES);
    }
}
