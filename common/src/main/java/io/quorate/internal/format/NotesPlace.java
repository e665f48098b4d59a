package io.quorate.internal.format;

import io.quorate.internal.format.SnapshotInput.Source;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * The bytes that notes add to a snapshot. Without them, the snapshot is the one that release 0.9.0 writes, and replicas compare.
 *
 * <p>{@link WholeState} puts the notes behind the last block of a generated format, which ends with the byte 0. A footer is
 * only looked for there, so bytes that an application controls are never taken for one.
 *
 * @param from the offset of the first added byte
 * @param to the offset after the last one
 * @param sectionFrom the offset of the {@link NotesSection}, within the framing of a part if it is in one
 * @param sectionTo the offset after the section
 */
public record NotesPlace(long from, long to, long sectionFrom, long sectionTo) {
    /** Reads the bytes that precede those of the application. */
    public interface Preface {
        void skip(SnapshotInput in) throws IOException;
    }

    /**
     * Finds the notes in a snapshot. Uses no state, so any thread may call this.
     *
     * @throws io.quorate.spi.MalformedException if the snapshot is malformed
     */
    public static Optional<NotesPlace> find(Application<?> application, Source source, Preface preface)
            throws IOException {
        boolean isPossible = application.isGenerated()
                ? atEnd(source, 0).isPresent()
                : application.hasParts() || endsGenerated(application);
        return isPossible ? search(application, source, preface) : Optional.empty();
    }

    /** Skips from block to block through the parts, and then looks at the end. */
    static Optional<NotesPlace> search(Application<?> application, Source source, Preface preface) throws IOException {
        SnapshotInput counted = new SnapshotInput(source.open(), source);
        preface.skip(counted);
        DataInputStream in = new DataInputStream(counted);
        int number = in.readInt();
        for (; number != 0 && number != WholeState.STORE_FOLLOWS; number = in.readInt()) {
            Optional<NotesPlace> last = inLastBlock(in, counted);
            if (number == WholeState.NOTES) {
                NotesPlace block = last.orElseThrow(NotesSection::damaged);
                return Optional.of(new NotesPlace(
                        block.from - Integer.BYTES, block.to + Integer.BYTES, block.sectionFrom, block.sectionTo));
            } else if (last.isPresent() && application.isGenerated(number)) {
                return last;
            }
        }
        return number == 0 && endsGenerated(application) ? atEnd(source, counted.position()) : Optional.empty();
    }

    /** True if a state in memory that follows the parts has the generated format. */
    private static boolean endsGenerated(Application<?> application) {
        return application
                .stored()
                .flatMap(StoredState::former)
                .orElse(application)
                .isGenerated();
    }

    /** Skips the blocks of a part, and returns the last one if it ends like a footer. */
    private static Optional<NotesPlace> inLastBlock(DataInputStream in, SnapshotInput counted) throws IOException {
        Optional<NotesPlace> last = Optional.empty();
        for (int length = in.readInt(); length != 0; length = in.readInt()) {
            long from = counted.position();
            last = endsWithMagic(in, WholeState.checkBlock(length))
                    ? Optional.of(new NotesPlace(from - Integer.BYTES, from + length, from, from + length))
                    : Optional.empty();
        }
        return last;
    }

    private static boolean endsWithMagic(DataInputStream in, long length) throws IOException {
        boolean hasRoom = length >= NotesSection.FOOTER_BYTES;
        in.skipNBytes(hasRoom ? length - Long.BYTES : length);
        return hasRoom && in.readLong() == NotesSection.MAGIC;
    }

    /** Finds the notes behind a state of the generated format, which begins at an offset. */
    static Optional<NotesPlace> atEnd(Source source, long state) throws IOException {
        long end = source.length();
        if (!endsWithMagic(source.openAt(state), end - state)) {
            return Optional.empty();
        }
        long footer = end - NotesSection.FOOTER_BYTES;
        long length = source.openAt(footer).readLong();
        if (length <= 0 || length >= footer - state) {
            throw NotesSection.damaged();
        }
        return Optional.of(new NotesPlace(footer - length, end, footer - length, end));
    }
}
