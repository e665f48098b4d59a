package io.quorate.internal.format;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.internal.format.EventRing.Page;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The replicated state of the {@link EventFeed}, and its stored form. Runs on the applier's lane. */
public final class RetainedEvents {
    static final int MOST_GAPS = 1_024;

    /** The rings by the paths of their classes. The metrics read this map from other threads. */
    final Map<String, EventRing> rings = new ConcurrentHashMap<>();
    /** Maps the position before each gap to the last position in it. */
    final NavigableMap<Long, Long> gaps = new TreeMap<>();

    long newest;
    /** The position that precedes the next event: the newest one, or the end of a gap. */
    long floor;

    EventRing ring(String path) {
        return rings.computeIfAbsent(path, first -> new EventRing());
    }

    /** Remembers that no event has a position after the first number, up to the second one. */
    void addGap(long after, long upTo) {
        gaps.put(after, upTo);
        if (gaps.size() > MOST_GAPS) {
            gaps.pollFirstEntry();
        }
    }

    /** True after the first event. */
    public boolean isUsed() {
        return newest > 0;
    }

    /** Returns a number that grows with each event and each gap, for {@link #freeze}. */
    public long mark() {
        return floor;
    }

    /** Returns a view of the changes after a {@link #mark}; of everything after 0. It copies only references to pages. */
    public Frozen freeze(long mark) {
        WireOutput head = new WireOutput(ValueFormat.MOST_BYTES).number(newest).number(floor);
        head.list(
                gaps.entrySet().stream().filter(gap -> gap.getValue() >= mark).toList(),
                (gap, out) -> out.number(gap.getKey()).number(gap.getValue()));
        List<Page> pages = new ArrayList<>();
        head.list(new TreeMap<>(rings).entrySet(), (ring, out) -> {
            int before = pages.size();
            ring.getValue().after(mark).forEach(page -> pages.add(page.frozen()));
            out.text(ring.getKey()).number(ring.getValue().dropped).number(pages.size() - before);
        });
        return to -> {
            head.writeTo(to);
            WireOutput out = new WireOutput(Integer.MAX_VALUE - 8);
            for (Page page : pages) {
                out.clear();
                page.write(out).writeTo(to);
            }
        };
    }

    /** Adds what a view has written. */
    public void load(InputStream from) throws IOException {
        WireInput head = WireInput.readFrom(from, ValueFormat.MOST_BYTES);
        newest = head.number();
        floor = head.number();
        for (long left = head.number(); left > 0; left--) {
            addGap(head.number(), head.number());
        }
        for (long left = head.number(); left > 0; left--) {
            EventRing ring = ring(head.text(EventFormat.MAX_TEXT_BYTES));
            ring.dropUpTo(head.number());
            for (long pages = head.number(); pages > 0; pages--) {
                ring.restore(WireInput.readFrom(from, Integer.MAX_VALUE - 8).whole(Page::read));
            }
        }
        head.end();
    }

    void clear() {
        rings.clear();
        gaps.clear();
        newest = 0;
        floor = 0;
    }
}
