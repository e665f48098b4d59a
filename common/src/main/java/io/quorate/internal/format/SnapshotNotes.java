package io.quorate.internal.format;

import io.quorate.spi.wire.WireInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Carries the notes of a generated format, which replicas do not compare, with its snapshot. */
final class SnapshotNotes {
    private SnapshotNotes() {}

    /** Adds the notes of the state whose last block was just written to {@code out}. No bytes mean no notes. */
    static void write(byte[] notes, OutputStream out) throws IOException {
        WholeState.writeNotes(notes, out);
    }

    /** Returns the notes of the state whose first block follows in {@code in}; no bytes if it has none. */
    static byte[] read(InputStream in) throws IOException {
        in.mark(Integer.MAX_VALUE);
        BlockReader blocks = new BlockReader(in);
        for (boolean isLast = false; !isLast; ) {
            WireInput block = blocks.next();
            isLast = block.text(Short.MAX_VALUE).isEmpty();
            BlockReader.skip(block);
        }
        byte[] notes = in.readAllBytes();
        in.reset();
        return notes;
    }
}
