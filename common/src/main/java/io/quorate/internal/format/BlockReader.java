package io.quorate.internal.format;

import io.quorate.spi.MalformedException;
import io.quorate.spi.wire.WireInput;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Reads the blocks of a {@link BlockWriter} without holding a large one in memory, and reads no byte after the last. */
final class BlockReader {
    private static final int SKIPPED_BYTES = 1 << 16;

    private final InputStream in;
    private Optional<IOException> failure = Optional.empty();

    BlockReader(InputStream in) {
        this.in = in;
    }

    /** Returns the next block. The previous one must have been read or skipped to its end. */
    WireInput next() throws IOException {
        int length = new DataInputStream(in).readInt();
        if (length < 0 || length > ValueFormat.MAX_BYTES) {
            throw new MalformedException("a part of " + length + " bytes; the limit is " + ValueFormat.MAX_BYTES);
        }
        return new WireInput(length, this::fill);
    }

    private void fill(ByteBuffer buffer) {
        try {
            int from = buffer.arrayOffset() + buffer.position();
            if (in.readNBytes(buffer.array(), from, buffer.remaining()) < buffer.remaining()) {
                throw new EOFException("the data ends within a field of the state");
            }
        } catch (IOException e) {
            failure = Optional.of(e);
            throw new UncheckedIOException(e);
        }
    }

    static void skip(WireInput block) {
        while (block.remaining() > 0) {
            block.raw(Math.min(block.remaining(), SKIPPED_BYTES));
        }
    }

    /** Returns the rest of a block. It allocates memory only for bytes that the stream really has. */
    static byte[] rest(WireInput block) {
        ByteArrayOutputStream rest = new ByteArrayOutputStream(Math.min(block.remaining(), 2 * SKIPPED_BYTES));
        while (block.remaining() > 0) {
            rest.writeBytes(block.raw(Math.min(block.remaining(), SKIPPED_BYTES)));
        }
        return rest.toByteArray();
    }

    /** Throws the failure of the stream, if there was one. The formats report every exception as malformed data. */
    void checkStream() throws IOException {
        if (failure.isPresent()) {
            throw failure.get();
        }
    }
}
