package io.quorate.internal.format;

import io.quorate.spi.MalformedException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The bytes of all notes in a snapshot. A released version never changes, and all versions end with the same footer.
 *
 * <pre>
 * for each state with notes: int depth | int number of each part on its path | int length | notes
 * footer:                    long length of the entries | int their CRC-32C | int version | "QrtNotes"
 * </pre>
 *
 * @param notes the notes of each state, by the numbers of the parts that lead to it
 */
record NotesSection(Map<List<Integer>, byte[]> notes) {
    static final int FOOTER_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    /** Its last byte is not 0, with which the generated format ends. */
    static final long MAGIC = 0x5172_744E_6F74_6573L;

    private static final int VERSION = 1;

    boolean isEmpty() {
        return notes.isEmpty();
    }

    /** Returns the size with the footer. */
    long length() {
        return FOOTER_BYTES
                + notes.entrySet().stream()
                        .mapToLong(one -> (2L + one.getKey().size()) * Integer.BYTES + one.getValue().length)
                        .sum();
    }

    /** Writes the section, or nothing if there are no notes. */
    void write(OutputStream out) throws IOException {
        if (isEmpty()) {
            return;
        }
        CRC32C checksum = new CRC32C();
        DataOutputStream entries = new DataOutputStream(new CheckedOutputStream(out, checksum));
        for (Map.Entry<List<Integer>, byte[]> one : notes.entrySet()) {
            entries.writeInt(one.getKey().size());
            for (int part : one.getKey()) {
                entries.writeInt(part);
            }
            entries.writeInt(one.getValue().length);
            entries.write(one.getValue());
        }
        DataOutputStream footer = new DataOutputStream(out);
        footer.writeLong(length() - FOOTER_BYTES);
        footer.writeInt((int) checksum.getValue());
        footer.writeInt(VERSION);
        footer.writeLong(MAGIC);
    }

    /** Reads a section. Checks the footer and the checksum first, so that damaged lengths cannot fill the heap. */
    static NotesSection read(SnapshotInput.Source source, long from, long to) throws IOException {
        long length = to - from - FOOTER_BYTES;
        DataInputStream footer = source.openAt(to - FOOTER_BYTES);
        long declared = footer.readLong();
        int expected = footer.readInt();
        int version = footer.readInt();
        if (version != VERSION) {
            throw new MalformedException("its notes have version " + version + ", but this release reads only version "
                    + VERSION + ": start the release that wrote it");
        } else if (length <= 0 || declared != length || expected != checksum(source.openAt(from), length)) {
            throw damaged();
        }
        return new NotesSection(entries(source.openAt(from), length));
    }

    private static int checksum(InputStream in, long length) throws IOException {
        CheckedInputStream checked = new CheckedInputStream(in, new CRC32C());
        checked.skipNBytes(length);
        return (int) checked.getChecksum().getValue();
    }

    private static Map<List<Integer>, byte[]> entries(DataInputStream in, long length) throws IOException {
        Map<List<Integer>, byte[]> notes = new LinkedHashMap<>();
        for (long left = length; left > 0; ) {
            int depth = count(in, left / Integer.BYTES - 2);
            List<Integer> path = new ArrayList<>();
            while (path.size() < depth) {
                path.add(in.readInt());
            }
            left -= (2L + depth) * Integer.BYTES;
            byte[] bytes = new byte[count(in, left)];
            in.readFully(bytes);
            left -= bytes.length;
            if (notes.put(path, bytes) != null) {
                throw damaged();
            }
        }
        return notes;
    }

    private static int count(DataInputStream in, long max) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > max) {
            throw damaged();
        }
        return count;
    }

    static MalformedException damaged() {
        return new MalformedException("its notes on shared values and kinds of collections are damaged:"
                + " replace this node, or restore a backup if no other member is left");
    }
}
