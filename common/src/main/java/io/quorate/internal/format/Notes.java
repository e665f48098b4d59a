package io.quorate.internal.format;

import io.quorate.spi.MalformedException;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * What the blocks of a snapshot do not tell: which values are one object, and which have a {@link Flavour}. Replicas do not compare
 * these notes, because identity depends on caches and on the snapshots that an earlier release has loaded.
 *
 * <pre>
 * notes: format | checksum of the blocks | highest id | shared fields | omitted sections | runs | CRC32C in four bytes
 * run:   name of a section | for each note: 1 + distance from the previous offset, component and flavour, id or 0 | 0
 * </pre>
 *
 * An offset counts the bytes of a {@link Section}'s items. So a later release finds a note whatever fields it has added or retired.
 */
final class Notes {
    private static final int FORMAT = 1;
    private static final int FLAVOUR_BITS = 5;
    private static final int FLAVOUR_MASK = (1 << FLAVOUR_BITS) - 1;
    /** A component and a flavour. */
    private static final int DETAIL_BITS = Short.SIZE + FLAVOUR_BITS;

    private static final int DETAIL_MASK = (1 << DETAIL_BITS) - 1;
    private static final long MAX_OFFSET = Long.MAX_VALUE >> DETAIL_BITS;

    final Head head;
    private final Map<String, OfSection> sections = new HashMap<>();

    /**
     * Everything except the runs.
     *
     * @param checksum the CRC32C of the blocks to which the notes belong
     * @param sharedFields the ids of the fields' own collections, by the names of these fields
     * @param omitted the fields that the blocks omit, but whose identity or flavours may differ from an empty state's
     */
    record Head(long checksum, int highestId, Map<String, Integer> sharedFields, List<Omitted> omitted) {
        static final Head NONE = new Head(0, 0, Map.of(), List.of());
    }

    /** The items of a section that a load reads as if they followed the last block. */
    static final class Omitted {
        final String section;
        final byte[] items;

        Omitted(String section, byte[] items) {
            this.section = section;
            this.items = items;
        }
    }

    /**
     * Returns the number by which notes are ordered. Its lowest bits are left for the code of a flavour.
     *
     * @param component 0 for the value at the offset; otherwise the position of an omitted component, counted from 1, in the record
     *     whose count ends with that byte
     */
    static long mark(long offset, int component) {
        return offset << DETAIL_BITS | (long) component << FLAVOUR_BITS;
    }

    static Flavour flavour(long mark) {
        return Flavour.ofCode((int) mark & FLAVOUR_MASK);
    }

    /** Encodes the notes about the places. Returns no bytes if there are none, unless they are {@code needed} anyway. */
    static byte[] encode(Head head, Places places, List<String> skipped, boolean needed) {
        WireOutput out = new WireOutput(ValueFormat.MAX_BYTES);
        out.number(FORMAT).number(head.checksum).number(head.highestId);
        out.list(
                head.sharedFields.entrySet(), (one, to) -> to.text(one.getKey()).number(one.getValue()));
        out.list(head.omitted, (one, to) -> to.text(one.section).bytes(one.items));
        int headBytes = out.size();
        List<Places.Run> runs = places.runs();
        for (int i = 0; i < runs.size(); i++) {
            if (!skipped.contains(runs.get(i).section())) {
                encode(runs.get(i), i + 1 < runs.size() ? runs.get(i + 1).from() : places.size(), places, out);
            }
        }
        if (!needed && out.size() == headBytes && head.omitted.isEmpty()) {
            return new byte[0];
        }
        byte[] bytes = out.raw(new byte[Integer.BYTES]).toBytes();
        return ByteBuffer.wrap(bytes)
                .putInt(bytes.length - Integer.BYTES, checksum(bytes))
                .array();
    }

    private static void encode(Places.Run run, int end, Places places, WireOutput out) {
        int before = out.size();
        long previous = 0;
        for (int place = run.from(); place < end; place++) {
            long mark = places.mark(place);
            int id = places.id(place);
            if (id > 0 || (mark & FLAVOUR_MASK) != 0) {
                if (out.size() == before) {
                    out.text(run.section());
                }
                ValueFormat.need(1, out);
                out.number((mark >> DETAIL_BITS) - previous + 1)
                        .number(mark & DETAIL_MASK)
                        .number(id);
                previous = mark >> DETAIL_BITS;
            }
        }
        if (out.size() > before) {
            out.number(0);
        }
    }

    private static int checksum(byte[] notes) {
        CRC32C sum = new CRC32C();
        sum.update(notes, 0, notes.length - Integer.BYTES);
        return (int) sum.getValue();
    }

    /** Decodes notes. No bytes stand for a snapshot without notes. */
    Notes(byte[] bytes) {
        if (bytes.length == 0) {
            head = Head.NONE;
            return;
        }
        int length = bytes.length - Integer.BYTES;
        if (length <= 0 || ByteBuffer.wrap(bytes).getInt(length) != checksum(bytes)) {
            throw new MalformedException("the notes of the snapshot are damaged: their checksum is wrong");
        }
        WireInput in = new WireInput(ByteBuffer.wrap(bytes, 0, length)).version(FORMAT);
        long checksum = in.number();
        int highestId = in.number(length); // Each id needs a note.
        Map<String, Integer> fields = new TreeMap<>();
        in.list(length, from -> fields.put(from.text(Short.MAX_VALUE), from.number(highestId)));
        List<Omitted> omitted = in.list(length, from -> new Omitted(from.text(Short.MAX_VALUE), from.bytes(length)));
        head = new Head(checksum, highestId, fields, omitted);
        while (in.remaining() > 0) {
            of(in.text(Short.MAX_VALUE)).readRun(in, highestId);
        }
    }

    /** Throws unless the notes were written with the blocks that have this checksum. */
    void checkBlocks(long checksum) {
        if (!isEmpty() && checksum != head.checksum) {
            throw new MalformedException("the snapshot is damaged: its state does not have the checksum in its notes");
        }
    }

    boolean isEmpty() {
        return head.equals(Head.NONE) && sections.values().stream().allMatch(one -> one.size == 0);
    }

    OfSection of(String section) {
        return sections.computeIfAbsent(section, any -> new OfSection());
    }

    /** The notes of one section, in the order of their marks. */
    static final class OfSection {
        private long[] marks = {};
        private int[] ids = {};
        private int size;
        private int cursor;

        private void readRun(WireInput in, int highestId) {
            long offset = 0;
            for (long step = in.number(); step > 0; step = in.number()) {
                if (step - 1 > MAX_OFFSET - offset) {
                    throw new MalformedException("a note beyond the end of any snapshot");
                }
                offset += step - 1;
                add(offset << DETAIL_BITS | in.number(DETAIL_MASK), in.number(highestId));
            }
        }

        private void add(long mark, int id) {
            if (size > 0 && mark >> FLAVOUR_BITS <= marks[size - 1] >> FLAVOUR_BITS) {
                throw new MalformedException("the notes of the snapshot are not in order");
            }
            if (size == marks.length) {
                marks = Arrays.copyOf(marks, size + size / 2 + 8);
                ids = Arrays.copyOf(ids, marks.length);
            }
            marks[size] = mark;
            ids[size++] = id;
        }

        /** Returns the position of the note with a mark; negative if there is none. A load usually asks in ascending order. */
        int find(long mark) {
            if (cursor < size && marks[cursor] < mark) {
                cursor++;
            }
            if ((cursor < size && marks[cursor] < mark) || (cursor > 0 && marks[cursor - 1] >= mark)) {
                int found = Arrays.binarySearch(marks, 0, size, mark);
                cursor = found < 0 ? -found - 1 : found;
            }
            return cursor < size && (marks[cursor] & ~FLAVOUR_MASK) == mark ? cursor : -1;
        }

        Flavour flavour(int note) {
            return Notes.flavour(marks[note]);
        }

        int id(int note) {
            return ids[note];
        }
    }
}
