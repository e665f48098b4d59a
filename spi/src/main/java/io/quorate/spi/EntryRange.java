package io.quorate.spi;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.ShortLists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Consecutive entries as a core sees them: index, kind and round, grouped into runs, without bytes. Immutable.
 *
 * <p>A range from a client or a peer carries its bytes. A core that appends the range, or a part of it, thereby also
 * passes on the bytes to write. A range that a core creates from its log carries no bytes; the runtime adds them.
 */
public final class EntryRange {
    /** A range without entries. */
    public static final EntryRange EMPTY = new EntryRange(0, List.of(), Optional.empty());

    /**
     * Consecutive entries with the same round and kind.
     *
     * @param round the ballot number or term in which they were first accepted. Within an epoch, two entries with the
     *     same index and round are equal, and so are all entries before them
     * @param kind their purpose
     * @param count their number, at least 1
     */
    public record Run(long round, EntryKind kind, int count) {}

    private final long first;
    private final int count;
    private final List<Run> runs;
    private final Optional<EntryBlock> block;

    private EntryRange(long first, List<Run> runs, Optional<EntryBlock> block) {
        this.first = first;
        this.runs = runs;
        this.block = block;
        this.count = sum(runs);
        Invariant.check(
                block.isEmpty() || block.get().count() == count,
                () -> "a range of " + count + " entries with the bytes of "
                        + block.get().count());
    }

    private static int sum(List<Run> runs) {
        int sum = 0;
        for (int i = 0; i < runs.size(); i++) {
            sum = Math.addExact(sum, runs.get(i).count());
        }
        return sum;
    }

    /**
     * Creates a range without bytes.
     *
     * @param first the index of the first entry, at least 1
     * @param runs the entries; neighbouring runs may have the same round and kind
     * @return the range
     */
    public static EntryRange of(long first, List<Run> runs) {
        return runs.isEmpty() ? EMPTY : new EntryRange(first, merged(runs), Optional.empty());
    }

    /**
     * Creates a range with bytes.
     *
     * @param first the index of the first entry; 0 for proposals, which have no index yet
     * @param block the bytes; kept, not copied
     * @return the range
     */
    public static EntryRange of(long first, EntryBlock block) {
        return block.count() == 0 ? EMPTY : new EntryRange(first, runs(block), Optional.of(block));
    }

    private static List<Run> runs(EntryBlock block) {
        Run first = run(block, 0);
        if (first.count() == block.count()) {
            return List.of(first);
        }
        List<Run> runs = new ArrayList<>();
        for (int begin = 0;
                begin < block.count();
                begin += runs.get(runs.size() - 1).count()) {
            runs.add(run(block, begin));
        }
        return List.copyOf(runs);
    }

    private static Run run(EntryBlock block, int begin) {
        return new Run(block.round(begin), block.kind(begin), block.endOfRun(begin) - begin);
    }

    /**
     * Creates a range with one entry that a leader writes without a payload.
     *
     * @param index the index of the entry
     * @param round the leader's round
     * @param kind its purpose
     * @return a range of one entry
     */
    public static EntryRange single(long index, long round, EntryKind kind) {
        return new EntryRange(index, List.of(new Run(round, kind, 1)), Optional.empty());
    }

    /**
     * Creates a range with one entry that changes the configuration.
     *
     * @param round the leader's round
     * @param kind {@link EntryKind#CONFIGURATION} or {@link EntryKind#STOP_SIGN}
     * @param configuration the new configuration, with the index of the entry as its id
     * @return a range of one entry, with its bytes
     */
    public static EntryRange of(long round, EntryKind kind, Configuration configuration) {
        return of(configuration.id(), EntryBlock.of(kind, round, ConfigurationFormat.encode(configuration)));
    }

    private static List<Run> merged(List<Run> runs) {
        if (runs.size() == 1) {
            return ShortLists.copy(runs);
        }
        List<Run> merged = new ArrayList<>();
        for (Run run : runs) {
            int end = merged.size() - 1;
            Run before = end < 0 ? null : merged.get(end);
            if (before != null && before.round() == run.round() && before.kind() == run.kind()) {
                merged.set(end, new Run(run.round(), run.kind(), Math.addExact(before.count(), run.count())));
            } else {
                merged.add(run);
            }
        }
        return List.copyOf(merged);
    }

    /**
     * Returns the index of the first entry.
     *
     * @return at least 1; 0 for proposals without an index, and for the empty range
     */
    public long first() {
        return first;
    }

    /**
     * Returns the index of the last entry.
     *
     * @return {@code first() + count() - 1}; 0 for the empty range
     */
    public long last() {
        return isEmpty() ? 0 : first + count - 1;
    }

    /**
     * Returns the number of entries.
     *
     * @return 0 or more
     */
    public int count() {
        return count;
    }

    /**
     * Tells if the range has no entries.
     *
     * @return true if {@code count() == 0}
     */
    public boolean isEmpty() {
        return count == 0;
    }

    /**
     * Returns the runs of the entries.
     *
     * @return the runs in order; neighbours differ in round or kind
     */
    public List<Run> runs() {
        return runs;
    }

    /**
     * Returns the bytes that this range carries. Meant for the runtime.
     *
     * @return the bytes; empty if the range carries none
     */
    public Optional<EntryBlock> block() {
        return block;
    }

    /**
     * Returns the size of all entries.
     *
     * @return the bytes; 0 if the range does not carry them
     */
    public long bytes() {
        return block.isPresent() ? block.get().size() : 0;
    }

    /**
     * Returns the size of one entry.
     *
     * @param index the index of the entry
     * @return the bytes; 0 if the range does not carry them
     */
    public int bytes(long index) {
        int position = (int) (index - first);
        return block.isPresent() ? block.get().size(position, position + 1) : 0;
    }

    /**
     * Returns the round of an entry.
     *
     * @param index the index of the entry; must be in the range
     * @return its round
     */
    public long round(long index) {
        return runAt(index).round();
    }

    /**
     * Returns the kind of an entry.
     *
     * @param index the index of the entry; must be in the range
     * @return its kind
     */
    public EntryKind kind(long index) {
        return runAt(index).kind();
    }

    /**
     * Returns the configuration in an entry of kind CONFIGURATION or STOP_SIGN.
     *
     * @param index the index of the entry; must be in the range
     * @return the configuration; empty for other kinds, and if the range does not carry the bytes
     * @throws MalformedException if the entry does not hold a configuration
     */
    public Optional<Configuration> configuration(long index) {
        return kind(index).configures()
                ? block.map(known -> ConfigurationFormat.decode(known.payload((int) (index - first))))
                : Optional.empty();
    }

    /**
     * Returns the entries that change the configuration.
     *
     * @return the indexes of the entries of kind CONFIGURATION and STOP_SIGN, in order
     */
    public List<Long> configured() {
        if (hasOnlyCommands()) {
            return Collections.emptyList(); // A loop over this list allocates no iterator.
        }
        List<Long> found = new ArrayList<>();
        long index = first;
        for (Run run : runs) {
            for (int i = 0; run.kind().configures() && i < run.count(); i++) {
                found.add(index + i);
            }
            index += run.count();
        }
        return List.copyOf(found);
    }

    /**
     * Tells if all entries are commands.
     *
     * @return true also for an empty range
     */
    public boolean hasOnlyCommands() {
        for (int i = 0; i < runs.size(); i++) {
            if (runs.get(i).kind() != EntryKind.COMMAND) {
                return false;
            }
        }
        return true;
    }

    /**
     * Tells if a block has exactly the kinds and rounds of this range.
     *
     * @param found the bytes of entries
     * @return false if they belong to other entries
     */
    public boolean describes(EntryBlock found) {
        boolean same = found.count() == count;
        int begin = 0;
        for (int i = 0; same && i < runs.size(); i++) {
            Run run = runs.get(i);
            same = found.round(begin) == run.round()
                    && found.kind(begin) == run.kind()
                    && found.endOfRun(begin) == begin + run.count();
            begin += run.count();
        }
        return same;
    }

    private Run runAt(long index) {
        long left = index - first;
        for (int i = 0; i < runs.size(); i++) {
            Run run = runs.get(i);
            if (left >= 0 && left < run.count()) {
                return run;
            }
            left -= run.count();
        }
        throw new Invariant.Violation("index " + index + " is not in [" + first + ", " + last() + "]");
    }

    /**
     * Returns the entries from an index on.
     *
     * @param index the first index to keep
     * @return the remaining entries; may be empty
     */
    public EntryRange from(long index) {
        return between(index, last());
    }

    /**
     * Returns the entries up to an index.
     *
     * @param index the last index to keep
     * @return the remaining entries; may be empty
     */
    public EntryRange upTo(long index) {
        return between(first, index);
    }

    private EntryRange between(long from, long to) {
        long start = Math.max(from, first);
        long end = Math.min(to, last());
        if (start == first && end == last()) {
            return this;
        }
        if (start > end) {
            return EMPTY;
        }
        List<Run> kept = new ArrayList<>();
        long at = first;
        for (Run run : runs) {
            long low = Math.max(at, start);
            long high = Math.min(at + run.count() - 1, end);
            if (low <= high) {
                kept.add(new Run(run.round(), run.kind(), (int) (high - low + 1)));
            }
            at += run.count();
        }
        int skip = (int) (start - first);
        int length = (int) (end - start + 1);
        return new EntryRange(start, List.copyOf(kept), block.map(known -> known.slice(skip, skip + length)));
    }

    /**
     * Gives proposals their index and round when a leader appends them.
     *
     * @param index the index of the first entry
     * @param round the leader's round
     * @return the same entries with index and round
     */
    public EntryRange placed(long index, long round) {
        if (runs.size() == 1) {
            return new EntryRange(index, List.of(new Run(round, runs.get(0).kind(), count)), block);
        }
        List<Run> placed = new ArrayList<>();
        for (Run run : runs) {
            placed.add(new Run(round, run.kind(), run.count()));
        }
        return isEmpty() ? EMPTY : new EntryRange(index, merged(placed), block);
    }

    /**
     * Adds the bytes to a range. Meant for the runtime.
     *
     * @param found the bytes of exactly these entries
     * @return a range that carries them
     */
    public EntryRange with(EntryBlock found) {
        return block.isPresent() && block.get() == found ? this : new EntryRange(first, runs, Optional.of(found));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("[");
        long at = first;
        for (Run run : runs) {
            text.append(at == first ? "" : " ").append(at);
            if (run.count() > 1) {
                text.append("-").append(at + run.count() - 1);
            }
            text.append(run.kind() == EntryKind.COMMAND ? "" : " " + run.kind())
                    .append("/r")
                    .append(run.round());
            at += run.count();
        }
        return text.append("]").toString();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EntryRange range && range.first == first && range.runs.equals(runs);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(first) * 31 + runs.hashCode();
    }
}
