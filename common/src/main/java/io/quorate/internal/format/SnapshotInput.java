package io.quorate.internal.format;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stream from which a state is loaded. Notes follow the state that needs them, so this stream can look ahead with a second
 * one. It only does so when a format asks for notes.
 */
public final class SnapshotInput extends InputStream {
    private final InputStream in;
    private final Lookahead ahead;
    private final List<Integer> path;
    private long position;

    /** A snapshot that can be read several times. */
    public interface Source {
        /** Returns a new stream at the first byte, which needs no closing. It should skip bytes without reading them. */
        InputStream open() throws IOException;

        default DataInputStream openAt(long offset) throws IOException {
            InputStream in = open();
            in.skipNBytes(offset);
            return new DataInputStream(in);
        }

        default long length() throws IOException {
            InputStream in = open();
            long length = 0;
            while (in.read() >= 0) {
                length += 1 + in.skip(Integer.MAX_VALUE);
            }
            return length;
        }
    }

    /** The notes of one snapshot, for the application and all its parts. */
    private static final class Lookahead {
        final Source source;

        /** Null until the application begins to read, which it does at {@link #start}. */
        Application<?> application;

        long start;
        boolean hasSearched;
        Optional<Map<List<Integer>, byte[]>> found = Optional.empty();

        Lookahead(Source source) {
            this.source = source;
        }

        Optional<Map<List<Integer>, byte[]>> notes() throws IOException {
            if (!hasSearched) {
                found = read(source, NotesPlace.search(application, source, in -> in.skipNBytes(start)));
                hasSearched = true;
            }
            return found;
        }
    }

    /** Creates a stream at the first byte of a snapshot. {@code source} must have the same bytes as {@code in}. */
    public SnapshotInput(InputStream in, Source source) {
        this(in, new Lookahead(source), List.of());
    }

    private SnapshotInput(InputStream in, Lookahead ahead, List<Integer> path) {
        this.in = in;
        this.ahead = ahead;
        this.path = path;
    }

    /** Notes that an application reads from here on. Any other kind of stream is copied into the heap, so it should be small. */
    static SnapshotInput of(InputStream in, Application<?> application) throws IOException {
        SnapshotInput input = in instanceof SnapshotInput known ? known : of(in.readAllBytes());
        if (input.ahead.application == null) {
            input.ahead.application = application;
            input.ahead.start = input.position;
        }
        return input;
    }

    private static SnapshotInput of(byte[] bytes) {
        return new SnapshotInput(new ByteArrayInputStream(bytes), () -> new ByteArrayInputStream(bytes));
    }

    /** Returns the stream for a part of this state. */
    SnapshotInput ofPart(int number, InputStream blocks) {
        return new SnapshotInput(blocks, ahead, SnapshotNotes.append(path, number));
    }

    /** Returns the notes of the state in a stream, and forgets them. Without an application, a format finds notes only in an array. */
    static byte[] takeNotes(InputStream in) throws IOException {
        if (in instanceof SnapshotInput input) {
            return input.ahead.notes().map(all -> all.remove(input.path)).orElse(new byte[0]);
        }
        if (!(in instanceof ByteArrayInputStream array)) {
            return new byte[0];
        }
        array.mark(0);
        Source source = of(array.readAllBytes()).ahead.source;
        array.reset();
        return read(source, NotesPlace.atEnd(source, 0))
                .map(all -> all.get(List.<Integer>of()))
                .orElse(new byte[0]);
    }

    private static Optional<Map<List<Integer>, byte[]>> read(Source source, Optional<NotesPlace> place)
            throws IOException {
        return place.isEmpty()
                ? Optional.empty()
                : Optional.of(NotesSection.read(
                                source, place.get().sectionFrom(), place.get().sectionTo())
                        .notes());
    }

    /** Refuses bytes behind a state of the generated format that are not notes: these notes have lost their footer. */
    void checkEnd() throws IOException {
        if (read() >= 0 && ahead.notes().isEmpty()) {
            throw NotesSection.damaged();
        }
    }

    long position() {
        return position;
    }

    @Override
    public int read() throws IOException {
        int one = in.read();
        position += one < 0 ? 0 : 1;
        return one;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        int count = in.read(bytes, from, length);
        position += Math.max(0, count);
        return count;
    }

    @Override
    public long skip(long count) throws IOException {
        long skipped = in.skip(count);
        position += skipped;
        return skipped;
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }
}
