package io.quorate.internal.snapshot;

import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Writes a state to a draft in pieces of limited size, so that it is never in memory as a whole. Call {@link #end} at
 * the end.
 */
final class DraftStream extends OutputStream {
    private static final int PIECE = 64 << 10;

    private final SnapshotStore.Draft draft;
    private final ByteBuffer piece = ByteBuffer.allocate(PIECE);

    DraftStream(SnapshotStore.Draft draft) {
        this.draft = draft;
    }

    @Override
    public void write(int value) throws IOException {
        if (!piece.hasRemaining()) {
            send();
        }
        piece.put((byte) value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int at = offset;
        int left = length;
        while (left > 0) {
            if (!piece.hasRemaining()) {
                send();
            }
            int part = Math.min(left, piece.remaining());
            piece.put(bytes, at, part);
            at += part;
            left -= part;
        }
    }

    /** Writes the last piece. The state machine's own calls to flush have no effect. */
    void end() throws IOException {
        if (piece.position() > 0) {
            send();
        }
    }

    private void send() throws IOException {
        draft.write(piece.flip());
        piece.clear();
    }
}
