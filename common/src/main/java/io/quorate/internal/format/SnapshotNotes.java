package io.quorate.internal.format;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Carries the notes of generated formats with their snapshot. Replicas do not compare notes, so the notes of an application and
 * all its parts are collected, and written as one {@link NotesSection} that {@link NotesPlace} can find and leave out.
 */
public final class SnapshotNotes {
    private final Map<List<Integer>, Supplier<byte[]>> all;

    /** The numbers of the parts that lead from the application to one state. */
    private final List<Integer> path;

    /** A stream into which one state is saved. */
    interface Collector {
        SnapshotNotes notes();
    }

    SnapshotNotes() {
        this(new LinkedHashMap<>(), List.of());
    }

    private SnapshotNotes(Map<List<Integer>, Supplier<byte[]>> all, List<Integer> path) {
        this.all = all;
        this.path = path;
    }

    /** Returns a stream into which an application saves only the bytes that replicas compare. */
    public static OutputStream without(OutputStream out) {
        return new WithoutNotes(out);
    }

    /**
     * Adds the notes of the state whose last block was just written to {@code out}.
     *
     * @param notes called at most once, and maybe on another thread while commands change the state. No bytes mean no notes
     */
    static void write(Supplier<byte[]> notes, OutputStream out) throws IOException {
        SnapshotNotes target = out instanceof Collector collector ? collector.notes() : new SnapshotNotes();
        target.all.put(target.path, notes);
        if (!(out instanceof Collector)) {
            target.end(out);
        }
    }

    /**
     * Returns the notes of the state whose first block follows in {@code in}; no bytes if it has none. Call this once for each
     * state, with the very stream that its format has received.
     */
    static byte[] read(InputStream in) throws IOException {
        return SnapshotInput.takeNotes(in);
    }

    static List<Integer> append(List<Integer> path, int part) {
        List<Integer> longer = new ArrayList<>(path);
        longer.add(part);
        return longer;
    }

    SnapshotNotes ofPart(int number) {
        return new SnapshotNotes(all, append(path, number));
    }

    /** Returns a stream that passes the application's own state on, and collects its notes. */
    OutputStream collectFrom(OutputStream out) {
        return new Collecting(out, this);
    }

    /** Computes the notes that were collected so far, unless {@code out} takes none. */
    NotesSection sectionFor(OutputStream out) {
        Map<List<Integer>, byte[]> computed = new LinkedHashMap<>();
        if (!(out instanceof WithoutNotes)) {
            // Each supplier is dropped after its call, because it holds a reference to every tracked value.
            List.copyOf(all.keySet())
                    .forEach(state -> computed.put(state, all.remove(state).get()));
            computed.values().removeIf(notes -> notes.length == 0);
        }
        return new NotesSection(computed);
    }

    /** Ends a snapshot with the collected notes, or leaves that to a {@link Postponing} stream. */
    void end(OutputStream out) throws IOException {
        if (out instanceof Postponing later) {
            later.notes = this;
        } else {
            sectionFor(out).write(out);
        }
    }

    /** A stream for one snapshot, which leaves the notes at its end for later, so that commands need not wait for them. */
    public static final class Postponing extends Passing {
        private SnapshotNotes notes = new SnapshotNotes();

        public Postponing(OutputStream out) {
            super(out);
        }

        /** True if {@link #finish} has work. */
        public boolean isUnfinished() {
            return !notes.all.isEmpty();
        }

        /** Computes and writes the notes. Reads no state, so any thread may call this. */
        public void finish() throws IOException {
            SnapshotNotes last = notes;
            notes = new SnapshotNotes();
            last.end(out);
        }
    }

    static class Passing extends FilterOutputStream {
        Passing(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            out.write(bytes, from, length);
        }
    }

    private static final class WithoutNotes extends Passing {
        WithoutNotes(OutputStream out) {
            super(out);
        }
    }

    private static final class Collecting extends Passing implements Collector {
        private final SnapshotNotes notes;

        Collecting(OutputStream out, SnapshotNotes notes) {
            super(out);
            this.notes = notes;
        }

        @Override
        public SnapshotNotes notes() {
            return notes;
        }
    }
}
