package io.quorate.store.rocksdb;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * The bytes of a view. All numbers have four bytes, big-endian.
 *
 * <pre>
 * "QRKV", version
 * for each key, in ascending order: length of the key, length of the value, key, value
 * -1, -1
 * </pre>
 */
final class ExportFormat {
    private static final int MAGIC = 0x51524b56;
    private static final int VERSION = 1;
    private static final int END = -1;
    private static final int PAIR_BYTES = 2 * Integer.BYTES;

    /** Receives the entries of an export. */
    interface Sink<E extends Exception> {
        void add(byte[] key, byte[] value) throws IOException, E;
    }

    private ExportFormat() {}

    static void writeHeader(OutputStream out) throws IOException {
        writePair(out, MAGIC, VERSION);
    }

    static void writeEntry(OutputStream out, byte[] key, byte[] value) throws IOException {
        writePair(out, key.length, value.length);
        out.write(key);
        out.write(value);
    }

    static void writeEnd(OutputStream out) throws IOException {
        writePair(out, END, END);
    }

    private static void writePair(OutputStream out, int first, int second) throws IOException {
        out.write(ByteBuffer.allocate(PAIR_BYTES).putInt(first).putInt(second).array());
    }

    static <E extends Exception> void read(InputStream in, Sink<E> sink) throws IOException, E {
        readHeader(in);
        while (true) {
            ByteBuffer lengths = ByteBuffer.wrap(readBytes(in, PAIR_BYTES));
            int keyLength = lengths.getInt();
            int valueLength = lengths.getInt();
            if (keyLength == END && valueLength == END) {
                return;
            }
            sink.add(readBytes(in, keyLength), readBytes(in, valueLength));
        }
    }

    private static void readHeader(InputStream in) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(readBytes(in, PAIR_BYTES));
        if (header.getInt() != MAGIC) {
            throw new IOException("the snapshot is not from a RocksStore. All replicas must use the same kind of store");
        }
        int version = header.getInt();
        if (version != VERSION) {
            throw new IOException("the snapshot has the format " + version + " of RocksStore, but this release reads only "
                    + VERSION + ". Start a newer release");
        }
    }

    /** Allocates only as much as arrives, so a damaged length does not fill the heap at once. */
    private static byte[] readBytes(InputStream in, int length) throws IOException {
        if (length < 0) {
            throw new IOException("the snapshot is damaged: it has an entry of length " + length);
        }
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the snapshot is incomplete: its end mark is missing");
        }
        return bytes;
    }
}
