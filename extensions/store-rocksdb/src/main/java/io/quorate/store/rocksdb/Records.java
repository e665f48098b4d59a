package io.quorate.store.rocksdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Reads the beginning of each record in a write-ahead log or a manifest of RocksDB. Such a file has blocks of 32 KiB. A
 * record has one fragment in each block that it touches: a masked CRC-32C, the length in two bytes, the type, and the data.
 */
final class Records {
    private static final int BLOCK_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 7;
    private static final int KEPT_BYTES = 128;
    private static final int MASK = 0xa282ead8;

    private static final int WHOLE = 1;
    private static final int FIRST = 2;
    private static final int LAST = 4;

    /** The state of a file. */
    enum Condition {
        INTACT,
        /** The end is incomplete or damaged, as a crash may leave it. */
        TORN,
        /** Complete records follow damage. */
        BROKEN
    }

    private final Consumer<ByteBuffer> reader;
    private Condition condition = Condition.INTACT;

    /** The beginning of the record whose last fragment is still to come. Null between records. */
    private ByteBuffer begun;

    private Records(Consumer<ByteBuffer> reader) {
        this.reader = reader;
    }

    /** Passes the first bytes of each complete record, little-endian, up to the first damage. */
    static Condition read(Path file, Consumer<ByteBuffer> reader) throws IOException {
        Records records = new Records(reader);
        byte[] block = new byte[BLOCK_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            int length;
            while ((length = in.readNBytes(block, 0, BLOCK_BYTES)) > 0) {
                records.readBlock(ByteBuffer.wrap(block, 0, length).order(ByteOrder.LITTLE_ENDIAN));
            }
        }
        if (records.begun != null) {
            records.noteDamage();
        }
        return records.condition;
    }

    private void readBlock(ByteBuffer block) {
        while (block.hasRemaining() && block.position() <= BLOCK_BYTES - HEADER_BYTES) {
            if (block.remaining() < HEADER_BYTES || !readFragment(block)) {
                noteDamage();
                return;
            }
        }
    }

    private boolean readFragment(ByteBuffer block) {
        int expected = block.getInt();
        int length = Short.toUnsignedInt(block.getShort());
        int type = block.get();
        int from = block.position();
        if (length > block.remaining()) {
            return false;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(block.slice(from - 1, length + 1));
        if (Integer.rotateRight((int) checksum.getValue(), 15) + MASK != expected) {
            return false;
        }
        block.position(from + length);
        if (type == WHOLE || type == FIRST) {
            begun = ByteBuffer.allocate(KEPT_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        }
        if (begun != null) {
            begun.put(block.slice(from, Math.min(length, begun.remaining())));
            if (type == WHOLE || type == LAST) {
                complete();
            }
        }
        return true;
    }

    private void complete() {
        if (condition == Condition.INTACT) {
            reader.accept(begun.flip());
        } else {
            condition = Condition.BROKEN;
        }
        begun = null;
    }

    private void noteDamage() {
        begun = null;
        if (condition == Condition.INTACT) {
            condition = Condition.TORN;
        }
    }
}
