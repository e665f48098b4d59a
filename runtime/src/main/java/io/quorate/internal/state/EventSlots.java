package io.quorate.internal.state;

import io.quorate.internal.format.RetainedEvents;
import io.quorate.spi.MalformedException;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Keeps the events of a position in slots: pieces with high numbers, which stay when the other pieces are rewritten. A commit
 * writes only the sections of the feed that have changed, into the slots of dropped pages if it can. So its cost does not depend
 * on the retention. Runs on the applier's lane. A released format never changes:
 *
 * <pre>
 * used slot: path | position | offset | a fragment of the section
 * free slot: byte 0
 * </pre>
 *
 * Sorted by their first three fields, the fragments are the events as a snapshot has them.
 */
final class EventSlots {
    /** The number of the first slot's piece. */
    static final long FIRST = 1L << 62;

    private static final byte[] FREE = {0};
    private static final long UNKNOWN = -1;

    private final RetainedEvents feed;
    private final int fragmentBytes;

    /** These fields describe the open transaction. */
    private final NavigableMap<Key, Long> used = new TreeMap<>(Key.ORDER);

    private final Deque<Long> free = new ArrayDeque<>();
    private long count;
    /** The position of the newest event in the slots. */
    private long written = UNKNOWN;

    private record Key(String path, long position, int offset) {
        static final Comparator<Key> ORDER =
                Comparator.comparing(Key::path).thenComparingLong(Key::position).thenComparingInt(Key::offset);
    }

    EventSlots(RetainedEvents feed, int fragmentBytes) {
        this.feed = feed;
        this.fragmentBytes = fragmentBytes;
    }

    /** Lets the next {@link #write} replace all slots. */
    void forget() {
        written = UNKNOWN;
        used.clear();
        free.clear();
        count = 0;
    }

    /** Brings the slots up to date, and returns their number. After a failure, the next call writes all of them. */
    long write(PositionPieces pieces) throws IOException {
        if (written == UNKNOWN) {
            forget();
        }
        long after = Math.max(0, written);
        written = UNKNOWN;
        Deque<Long> outdated = new ArrayDeque<>();
        feed.forEachDropped((path, position) -> release(path, 0, position, outdated));
        for (RetainedEvents.Section section : feed.sections(after)) {
            release(section.path(), section.position(), section.position(), outdated);
            byte[] bytes = section.bytes();
            for (int offset = 0; offset < bytes.length; offset += fragmentBytes) {
                long slot = !outdated.isEmpty() ? outdated.pop() : !free.isEmpty() ? free.pop() : FIRST + count++;
                put(pieces, slot, new Key(section.path(), section.position(), offset), bytes);
            }
        }
        for (long slot : outdated) {
            pieces.put(slot, FREE);
            free.push(slot);
        }
        written = feed.newest();
        return count;
    }

    /** Gives up the slots of the sections from one position up to another. */
    private void release(String path, long from, long to, Deque<Long> outdated) {
        Map<Key, Long> slots = used.subMap(new Key(path, from, 0), new Key(path, to, Integer.MAX_VALUE));
        slots.values().forEach(outdated::push);
        slots.clear();
    }

    private void put(PositionPieces pieces, long slot, Key key, byte[] section) throws IOException {
        int length = Math.min(fragmentBytes, section.length - key.offset);
        WireOutput piece = new WireOutput(Integer.MAX_VALUE - 8)
                .text(key.path)
                .number(key.position)
                .number(key.offset);
        pieces.put(
                slot,
                piece.raw(Arrays.copyOfRange(section, key.offset, key.offset + length))
                        .toBytes());
        used.put(key, slot);
    }

    /** Fills an empty feed from a number of slots. */
    void load(PositionPieces pieces, long slots) throws IOException {
        forget();
        if (slots == 0) {
            return;
        }
        NavigableMap<Key, ByteBuffer> fragments = new TreeMap<>(Key.ORDER);
        for (; count < slots; count++) {
            ByteBuffer piece = pieces.get(FIRST + count);
            WireInput in = new WireInput(piece);
            if (in.remaining() > FREE.length) {
                Key key = new Key(in.text(in.remaining()), in.number(), in.number(Integer.MAX_VALUE));
                used.put(key, FIRST + count);
                fragments.put(key, piece.position(piece.limit() - in.remaining()));
            } else {
                free.push(FIRST + count);
            }
        }
        if (used.size() + free.size() != slots) {
            throw new MalformedException("two of its pieces contain the same events");
        }
        // Each fragment leaves the heap when its page arrives.
        feed.load(new PositionPieces.Input(next -> fragments.pollFirstEntry().getValue(), 0, fragments.size()));
        written = feed.newest();
    }
}
