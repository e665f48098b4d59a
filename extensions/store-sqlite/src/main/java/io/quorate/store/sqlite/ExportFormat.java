package io.quorate.store.sqlite;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The bytes of an export. Numbers are big-endian, and text and blobs follow their length of 4 bytes.
 *
 * <pre>
 * export = "QSQL" version:4 (STATEMENT sql | TABLE name count:4 column* (ROW value*)*)* END
 * value  = NULL | INTEGER 8 bytes | REAL 8 bytes | TEXT text | BLOB blob
 * </pre>
 */
final class ExportFormat {
    static final int VERSION = 1;
    static final int BUFFER_BYTES = 1 << 16;

    static final int END = 0;
    static final int STATEMENT = 1;
    static final int TABLE = 2;
    static final int ROW = 3;

    private static final int MAGIC = 0x5153514c;

    private static final int NULL = 0;
    private static final int INTEGER = 1;
    private static final int REAL = 2;
    private static final int TEXT = 3;
    private static final int BLOB = 4;

    private ExportFormat() {}

    static void writeHeader(DataOutputStream out) throws IOException {
        out.writeInt(MAGIC);
        out.writeInt(VERSION);
    }

    static void readHeader(DataInputStream in) throws IOException {
        if (in.readInt() != MAGIC) {
            throw new IOException("the snapshot was not written by SqliteStore: use the same store on all nodes");
        }
        int version = in.readInt();
        if (version != VERSION) {
            throw new IOException("the snapshot has version " + version + " of the format for SQLite, but this release"
                    + " reads only version " + VERSION + ": upgrade this node");
        }
    }

    /** Writes a value of {@link Prepared#rawRow}. */
    static void writeValue(DataOutputStream out, Object value) throws IOException {
        if (value instanceof Long number) {
            out.write(INTEGER);
            out.writeLong(number);
        } else if (value instanceof Double number) {
            out.write(REAL);
            out.writeDouble(number);
        } else if (value instanceof Prepared.RawText text) {
            out.write(TEXT);
            writeBytes(out, text.bytes);
        } else if (value instanceof byte[] blob) {
            out.write(BLOB);
            writeBytes(out, blob);
        } else {
            out.write(NULL);
        }
    }

    static Object readValue(DataInputStream in) throws IOException {
        int type = in.readUnsignedByte();
        return switch (type) {
            case NULL -> null;
            case INTEGER -> in.readLong();
            case REAL -> in.readDouble();
            case TEXT -> new Prepared.RawText(readBytes(in));
            case BLOB -> readBytes(in);
            default -> throw damaged("a value of type " + type);
        };
    }

    static void writeText(DataOutputStream out, String text) throws IOException {
        writeBytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    static String readText(DataInputStream in) throws IOException {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0) {
            throw damaged("the length " + length);
        }
        // Allocates only for bytes that exist.
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        return bytes;
    }

    static IOException damaged(String finding) {
        return new IOException("the snapshot of the database is damaged: it has " + finding);
    }
}
