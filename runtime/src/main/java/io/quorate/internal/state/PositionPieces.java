package io.quorate.internal.state;

import io.quorate.api.Store;
import io.quorate.spi.MalformedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Streams over consecutive pieces of a store. Each piece ends with the CRC-32C of its number and its other bytes. A released
 * format never changes.
 */
record PositionPieces(Store.Pieces pieces) {
    /** Returns the pieces of a store whose position names some. */
    static PositionPieces of(Store<?> store) {
        return new PositionPieces(
                store.pieces().orElseThrow(() -> new MalformedException("it has pieces, but this store offers none")));
    }

    private static int checksum(long number, byte[] bytes, int length) {
        CRC32C sum = new CRC32C();
        sum.update(ByteBuffer.allocate(Long.BYTES).putLong(0, number));
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }

    void put(long number, byte[] bytes) throws IOException {
        ByteBuffer piece = ByteBuffer.allocate(bytes.length + Integer.BYTES);
        pieces.put(
                number,
                piece.put(bytes).putInt(checksum(number, bytes, bytes.length)).array());
    }

    ByteBuffer get(long number) throws IOException {
        byte[] piece =
                pieces.get(number).orElseThrow(() -> new MalformedException("its piece " + number + " is missing"));
        int length = piece.length - Integer.BYTES;
        if (length < 1 || ByteBuffer.wrap(piece).getInt(length) != checksum(number, piece, length)) {
            throw new MalformedException("the checksum of its piece " + number + " is wrong");
        }
        return ByteBuffer.wrap(piece, 0, length);
    }

    /** Returns the bytes of the pieces from one number up to, but without, another. */
    Input read(long first, long end) {
        return new Input(this::get, first, end);
    }

    /** Returns the content of a piece by its number. */
    interface Source {
        ByteBuffer get(long number) throws IOException;
    }

    /** Reads one piece at a time. */
    static final class Input extends InputStream {
        private final Source source;
        private final long end;
        private long next;
        private long size;
        private ByteBuffer piece = ByteBuffer.allocate(0);

        Input(Source source, long first, long end) {
            this.source = source;
            this.next = first;
            this.end = end;
        }

        boolean hasMore() throws IOException {
            if (!piece.hasRemaining() && next < end) {
                piece = source.get(next++);
                size += piece.remaining();
            }
            return piece.hasRemaining();
        }

        /** Returns the size of the pieces that were read. */
        long size() {
            return size;
        }

        @Override
        public int read() throws IOException {
            return hasMore() ? piece.get() & 0xFF : -1;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            if (length > 0 && !hasMore()) {
                return -1;
            }
            int count = Math.min(length, piece.remaining());
            piece.get(bytes, from, count);
            return count;
        }
    }

    /** Keeps its bytes in the heap up to a limit. Beyond that, it puts all of them into pieces, if there is a target. */
    static final class Output extends OutputStream {
        private final Optional<PositionPieces> target;
        private final int pieceBytes;
        private final long maxKept;
        private final ByteArrayOutputStream piece = new ByteArrayOutputStream();
        private final List<byte[]> kept = new ArrayList<>();
        private long next;
        private long size;

        /** Creates a stream whose first piece would have the number {@code first}. */
        Output(Optional<PositionPieces> target, long first, int pieceBytes, long maxKept) {
            this.target = target;
            this.next = first;
            this.pieceBytes = pieceBytes;
            this.maxKept = maxKept;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            for (int done = 0; done < length; ) {
                int count = Math.min(length - done, pieceBytes - piece.size());
                piece.write(bytes, from + done, count);
                done += count;
                if (piece.size() == pieceBytes) {
                    endPiece();
                }
            }
        }

        /** Ends the present piece. Call this after the last byte. */
        void endPiece() throws IOException {
            if (piece.size() > 0) {
                size += piece.size();
                kept.add(piece.toByteArray());
                piece.reset();
            }
            if (isInPieces()) {
                for (byte[] one : kept) {
                    target.orElseThrow().put(next++, one);
                }
                kept.clear();
            }
        }

        boolean isInPieces() {
            return target.isPresent() && size > maxKept;
        }

        /** Returns all bytes, unless they are in pieces. */
        List<byte[]> kept() {
            return kept;
        }

        /** Returns the number after that of the last piece. */
        long end() {
            return next;
        }

        long size() {
            return size;
        }
    }
}
