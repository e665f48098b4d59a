package io.quorate.internal.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The places of the tracked values in one snapshot, in the order of writing. Commands may be waiting meanwhile, so adding a place
 * only fills two arrays. The search for shared values comes later, and reads no field of the state.
 */
final class Places {
    private final SoftArray<Object[]> values = new SoftArray<>(Object[]::new);
    private final SoftArray<long[]> marks = new SoftArray<>(long[]::new);
    private final SoftArray<int[]> ids = new SoftArray<>(int[]::new);
    private final List<Run> runs = new ArrayList<>();
    /** The bytes of each section's items so far, except for the present section. */
    private final Map<String, Long> lengths = new HashMap<>();

    private Object[] valuePage;
    private long[] markPage;
    private int size;
    private String section = "";
    private boolean hasRun;
    /** The offset in the present section. While an item is written, that of its output's first byte. */
    private long offset;

    /** Consecutive places in one section, which begin with the place {@code from}. */
    record Run(String section, int from) {}

    /** Continues a section, or begins it. */
    void enter(String name) {
        lengths.put(section, offset);
        section = name;
        offset = lengths.getOrDefault(name, 0L);
        hasRun = false;
    }

    void advance(int bytes) {
        offset += bytes;
    }

    /**
     * Adds a place.
     *
     * @param value null if its identity does not matter
     * @param position the value's position in the output
     * @param component see {@link Notes#mark}
     */
    void add(Object value, Flavour flavour, int position, int component) {
        if (!hasRun) {
            hasRun = true;
            runs.add(new Run(section, size));
        }
        int at = SoftArray.within(size);
        if (at == 0) {
            valuePage = values.page(size);
            markPage = marks.page(size);
        }
        valuePage[at] = value;
        markPage[at] = Notes.mark(offset + position, component) | flavour.code;
        size++;
    }

    int size() {
        return size;
    }

    List<Run> runs() {
        return runs;
    }

    /** Returns the mark of a place, with the code of its flavour. */
    long mark(int place) {
        return marks.page(place)[SoftArray.within(place)];
    }

    /** Returns the id that {@link #findShared} has given to a place; 0 if its value has no other place. */
    int id(int place) {
        return ids.page(place)[SoftArray.within(place)];
    }

    /** Gives all places of a shared value the same id, and returns the highest id. */
    int findShared() {
        IdentityIndex index = new IdentityIndex(values, size);
        int highest = 0;
        for (int place = 0; place < size; place++) {
            Object value = values.page(place)[SoftArray.within(place)];
            int first = value == null ? place : index.putIfAbsent(value, place);
            if (first != place) {
                int id = id(first) == 0 ? ++highest : id(first);
                ids.page(first)[SoftArray.within(first)] = id;
                ids.page(place)[SoftArray.within(place)] = id;
            }
        }
        index.drop();
        values.drop();
        return highest;
    }
}
