package io.quorate.internal.format;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.spi.MalformedException;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * The replicated state of the {@link EventFeed}, and its stored form. Runs on the applier's lane. The form consists of sections: a
 * head, and then the pages of each class, sorted by path and position. A released format never changes:
 *
 * <pre>
 * section: int length | content | int CRC-32C of the content
 * head:    version | newest | floor | list of (position before a gap | its last position) | list of (path | dropped | bytes)
 * page:    long position | long index | long date | events, as {@link EventRing} describes
 * </pre>
 */
public final class RetainedEvents {
    /** Ends the parts beside a store without any events. */
    public static final Frozen END_OF_PARTS = out -> new DataOutputStream(out).writeInt(WholeState.STORE_FOLLOWS);

    static final int MAX_GAPS = 1_024;
    private static final int VERSION = 1;

    /** The rings by the paths of their classes. The metrics read this map from other threads. */
    final Map<String, EventRing> rings = new ConcurrentHashMap<>();
    /** Maps the position before each gap to the last position in it. */
    final NavigableMap<Long, Long> gaps = new TreeMap<>();

    private final AtomicLong filledBytes = new AtomicLong();

    long newest;
    /** The position that precedes the next event: the newest one, or the end of a gap. */
    long floor;

    private Optional<Checkpoint> checkpoint = Optional.empty();

    /** The feed at an earlier index. Each ring remembers its own pages. */
    private record Checkpoint(Map<String, EventRing> rings, Map<Long, Long> gaps, long newest, long floor) {}

    /** A page with the position of its first event, or the head with an empty path. It never changes, so any thread may encode it. */
    public record Section(String path, long position, Supplier<byte[]> content) {
        public byte[] bytes() {
            byte[] bytes = content.get();
            ByteBuffer section = ByteBuffer.allocate(bytes.length + 2 * Integer.BYTES);
            return section.putInt(bytes.length)
                    .put(bytes)
                    .putInt(checksum(bytes))
                    .array();
        }

        /** Returns the content of the next section. A damaged length allocates only for bytes that exist. */
        static byte[] read(InputStream from) throws IOException {
            byte[] bytes = next(from, ByteBuffer.wrap(next(from, Integer.BYTES)).getInt());
            require(ByteBuffer.wrap(next(from, Integer.BYTES)).getInt() == checksum(bytes), "a checksum is wrong");
            return bytes;
        }

        private static byte[] next(InputStream from, int length) throws IOException {
            require(length > 0, "a length is wrong");
            byte[] bytes = from.readNBytes(length);
            require(bytes.length == length, "they end too early");
            return bytes;
        }

        private static int checksum(byte[] bytes) {
            CRC32C sum = new CRC32C();
            sum.update(bytes);
            return (int) sum.getValue();
        }
    }

    EventRing ring(String path) {
        return rings.computeIfAbsent(path, first -> new EventRing(filledBytes));
    }

    /** Remembers that no event has a position after the first number, up to the second one. */
    void addGap(long after, long upTo) {
        gaps.put(after, upTo);
        if (gaps.size() > MAX_GAPS) {
            gaps.pollFirstEntry();
        }
    }

    /** True after the first event. */
    public boolean isUsed() {
        return newest > 0;
    }

    /** Returns the position of the newest event; 0 before the first. */
    public long newest() {
        return newest;
    }

    /** Returns the size of all pages. */
    public long bytes() {
        return rings.values().stream().mapToLong(EventRing::bytes).sum();
    }

    /** Returns the size of all pages that commands have filled in this process. Any thread may call this. */
    public long filledBytes() {
        return filledBytes.get();
    }

    /** Passes on the path of each class, with the position of its newest event that is no longer retained. */
    public void forEachDropped(ObjLongConsumer<String> action) {
        new TreeMap<>(rings).forEach((path, ring) -> action.accept(path, ring.dropped));
    }

    /** Returns the head, and the pages that have events after a position. It copies only references to their bytes. */
    public List<Section> sections(long after) {
        Map<String, EventRing> sorted = new TreeMap<>(rings);
        byte[] head = new WireOutput(ValueFormat.MAX_BYTES)
                .number(VERSION)
                .number(newest)
                .number(floor)
                .list(gaps.entrySet(), (gap, out) -> out.number(gap.getKey()).number(gap.getValue()))
                .list(
                        sorted.entrySet(),
                        (ring, out) -> out.text(ring.getKey())
                                .number(ring.getValue().dropped)
                                .number(ring.getValue().bytes()))
                .toBytes();
        List<Section> sections = new ArrayList<>(List.of(new Section("", 0, () -> head)));
        sorted.forEach((path, ring) ->
                ring.after(after).forEach((first, page) -> sections.add(new Section(path, first, page.freeze()))));
        return sections;
    }

    /** Returns a view of all events. */
    Frozen freeze() {
        List<Section> sections = sections(0);
        return out -> {
            for (Section section : sections) {
                out.write(section.bytes());
            }
        };
    }

    /** Returns a view of what follows {@link Application#saveParts} beside a store: the events, if there are any, and the end. */
    public Frozen freezeBeforeStore() {
        return isUsed()
                ? new WholeState(new TreeMap<>(Map.of(WholeState.EVENTS, freeze())), out -> {}, true, false)
                : END_OF_PARTS;
    }

    /** Fills an empty feed from a stream that contains its sections and nothing else. */
    public void load(InputStream from) throws IOException {
        WireInput head = new WireInput(Section.read(from)).version(VERSION);
        newest = head.number();
        floor = head.number();
        for (long left = head.number(); left > 0; left--) {
            addGap(head.number(), head.number());
        }
        for (long left = head.number(); left > 0; left--) {
            EventRing ring = ring(head.text(EventFormat.MAX_TEXT_BYTES));
            ring.dropped = head.number();
            long bytes = head.number();
            while (ring.bytes() < bytes) {
                require(ring.restore(Section.read(from)), "a page is out of order");
            }
            require(ring.bytes() == bytes, "a class has more bytes than it should");
        }
        head.end();
        require(from.read() < 0, "bytes follow the last page");
    }

    private static void require(boolean holds, String defect) {
        if (!holds) {
            throw new MalformedException("the events are damaged: " + defect);
        }
    }

    /** Remembers the present events without copying them. Their pages stay in the heap until this checkpoint is replaced or forgotten. */
    public void setCheckpoint() {
        rings.values().forEach(EventRing::setCheckpoint);
        checkpoint = Optional.of(new Checkpoint(Map.copyOf(rings), new TreeMap<>(gaps), newest, floor));
    }

    public void forgetCheckpoint() {
        rings.values().forEach(EventRing::forgetCheckpoint);
        checkpoint = Optional.empty();
    }

    /** Fills an empty feed with the events of the checkpoint, and forgets it. Returns false if there is none. */
    public boolean restoreCheckpoint() {
        if (checkpoint.isEmpty()) {
            return false;
        }
        Checkpoint then = checkpoint.get();
        then.rings.forEach((path, ring) -> rings.put(path, ring.atCheckpoint()));
        gaps.putAll(then.gaps);
        newest = then.newest;
        floor = then.floor;
        forgetCheckpoint();
        return true;
    }

    /** Empties the feed, but keeps the checkpoint. */
    void clear() {
        rings.clear();
        gaps.clear();
        newest = 0;
        floor = 0;
    }
}
