package io.quorate.spi.support;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.spi.EntryRange;
import io.quorate.spi.EntryRange.Run;
import io.quorate.spi.Mark;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.WriteBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A core's view of its log: the kind and round of each entry, the durable part, and the pending writes. An entry can be
 * truncated and then replaced at the same index. This class ensures that the disk write of the old entry does not
 * acknowledge the new one.
 */
public final class ReplicaLog {
    /** The number of newest entries with a known size. Older entries count as 0 bytes. */
    private static final int SIZES = 1 << 14;

    /** The round and the kind from each index on, until the next one or the end of the log. The counts are not used. */
    private final IndexDeque<Run> runs = new IndexDeque<>();
    /** Batches that were handed out and are not on disk yet, with the last index that each makes durable. */
    private final Deque<Pending> pending = new ArrayDeque<>();

    /** The configurations in the log, by index. The first one is in force at the beginning of the log. */
    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

    private final int[] sizes = new int[SIZES];
    private final long epoch;
    private Mark base;
    private long last;
    private long durable;
    private long handedOut;
    private long persisted;

    private long truncateFrom;
    private boolean moved;
    private final List<EntryRange> appended = new ArrayList<>();
    private Optional<byte[]> state = Optional.empty();

    private static final class Pending {
        final long batch;
        long durable;

        Pending(long batch, long durable) {
            this.batch = batch;
            this.durable = durable;
        }
    }

    /**
     * Creates the log from the data on disk.
     *
     * @param setup the beginning of the log, its entries and their configurations; all of it is durable
     */
    public ReplicaLog(ProtocolSetup setup) {
        base = setup.base();
        last = base.index();
        epoch = setup.configuration().epoch();
        configurations.put(base.index(), setup.configuration());
        configurations.putAll(setup.changes());
        remember(setup.log());
        durable = last;
    }

    /**
     * Returns the beginning of the log: the last entry that is only in a snapshot.
     *
     * @return {@link Mark#NONE} if it begins with the first entry
     */
    public Mark base() {
        return base;
    }

    /**
     * Returns the index of the last entry, durable or not.
     *
     * @return the index of {@link #base} for an empty log
     */
    public long last() {
        return last;
    }

    /**
     * Returns the index of the last entry that is on disk with its present content.
     *
     * @return at most {@link #last}
     */
    public long durable() {
        return durable;
    }

    /**
     * Returns the number of the newest batch that is on disk.
     *
     * @return 0 before the first
     */
    public long persistedBatch() {
        return persisted;
    }

    /**
     * Returns the number of the next batch, which will contain the writes collected now.
     *
     * @return the number of the newest batch handed out, plus one
     */
    public long nextBatch() {
        return handedOut + 1;
    }

    /**
     * Returns the round of an entry.
     *
     * @param index from the index of {@link #base} to {@link #last}
     * @return its round; 0 for index 0
     */
    public long round(long index) {
        return index == base.index() ? base.round() : runs.value(runAt(index)).round();
    }

    /**
     * Returns the kind of an entry.
     *
     * @param index above {@link #base}, up to {@link #last}
     * @return its kind
     */
    public EntryKind kind(long index) {
        return runs.value(runAt(index)).kind();
    }

    private int runAt(long index) {
        Invariant.check(
                index > base.index() && index <= last,
                () -> "index " + index + " is not in (" + base.index() + ", " + last + "]");
        return runs.floor(index);
    }

    private long lastOf(int run) {
        return run + 1 < runs.size() ? runs.index(run + 1) - 1 : last;
    }

    /**
     * Finds the last entry up to an index with a round up to a given one. The rounds in the log must never decrease.
     * The time depends on the number of runs, not on the number of entries.
     *
     * @param index the last index to search, from that of {@link #base} to {@link #last}
     * @param round the highest round allowed
     * @return the index of the entry; the index of {@link #base} if there is none
     */
    public long lastUpToRound(long index, long round) {
        int run = runs.floor(index);
        while (run >= 0 && runs.value(run).round() > round) {
            run--;
        }
        return run < 0 ? base.index() : Math.min(index, lastOf(run));
    }

    /**
     * Returns the configuration in the newest entry that carries one, decided or not.
     *
     * @return the configuration, which may belong to a stop-sign
     */
    public Configuration configuration() {
        return configurations.get(configurations.lastKey());
    }

    /**
     * Returns the configuration in force at an index.
     *
     * @param index from the index of {@link #base} to {@link #last}
     * @return the configuration in the newest entry up to that index
     */
    public Configuration configuration(long index) {
        Long newest = configurations.lastKey();
        return configurations.get(newest <= index ? newest : configurations.floorKey(index));
    }

    /**
     * Returns the configuration that a core uses if it knows the log up to an index. The configuration in a stop-sign
     * belongs to the next epoch and is ignored.
     *
     * @param index from the index of {@link #base} to {@link #last}
     * @return the configuration in the newest entry up to that index that is not a stop-sign
     */
    public Configuration acting(long index) {
        Configuration newest = configuration(index);
        if (newest.epoch() <= epoch) {
            return newest;
        }
        Long stopSign = configurations.floorKey(index);
        Long before = configurations.lowerKey(stopSign);
        return before == null ? newest : configurations.get(before);
    }

    /**
     * Returns the index of the newest entry that carries a configuration.
     *
     * @return the index; that of {@link #base} if no later entry carries one
     */
    public long configured() {
        return configurations.lastKey();
    }

    /**
     * Returns the number of the epoch to which this log belongs.
     *
     * @return the number
     */
    public long epoch() {
        return epoch;
    }

    /**
     * Tells if the log ends with a stop-sign, so that it takes no more commands. Computed from the log each time: the
     * log is open again if the stop-sign is truncated.
     *
     * @return true if there is a stop-sign in the log or at its beginning
     */
    public boolean sealed() {
        return configuration().epoch() > epoch;
    }

    /**
     * Appends entries after the last one.
     *
     * @param range the entries, from {@code last + 1} on; an empty range changes nothing
     */
    public void append(EntryRange range) {
        if (!range.isEmpty()) {
            remember(range);
            appended.add(range);
        }
    }

    private void remember(EntryRange range) {
        if (range.isEmpty()) {
            return;
        }
        Invariant.check(range.first() == last + 1, () -> "appending " + range + " to a log that ends at " + last);
        for (int i = 0; i < range.runs().size(); i++) {
            Run run = range.runs().get(i);
            if (runs.isEmpty() || round(last) != run.round() || kind(last) != run.kind()) {
                runs.add(last + 1, run);
            }
            last += run.count();
        }
        for (long index : range.configured()) {
            range.configuration(index).ifPresent(found -> configurations.put(index, found));
            Invariant.check(
                    configurations.containsKey(index), () -> "the configuration in entry " + index + " is missing");
        }
        for (long i = Math.max(range.first(), range.last() - SIZES + 1); i <= range.last(); i++) {
            sizes[(int) (i % SIZES)] = range.bytes(i);
        }
    }

    /**
     * Removes the entries from an index on.
     *
     * @param from the first index to remove, above that of {@link #base}; has no effect above {@link #last}
     */
    public void truncate(long from) {
        Invariant.check(
                from > base.index(), () -> "truncating from " + from + ", but the log begins after " + base.index());
        if (from > last) {
            return;
        }
        while (!runs.isEmpty() && runs.index(runs.size() - 1) >= from) {
            runs.removeLast();
        }
        configurations.tailMap(from, true).clear();
        last = from - 1;
        durable = Math.min(durable, last);
        pending.forEach(batch -> batch.durable = Math.min(batch.durable, last));
        cutCollected(from);
    }

    /**
     * Drops the first entries of the log. A snapshot contains their effects.
     *
     * @param index the last entry to drop, at most {@link #durable}; has no effect up to the index of {@link #base}
     */
    public void compact(long index) {
        Invariant.check(
                index <= durable, () -> "compacting to " + index + ", but the log is durable only up to " + durable);
        if (index > base.index()) {
            beginAfter(new Mark(index, round(index)), configuration(index));
        }
    }

    /**
     * Moves the beginning of the log to the end of a snapshot from another node. Later entries stay; the caller
     * truncates them first if they are not wanted.
     *
     * @param mark the end of the snapshot; above {@link #base}, and possibly above {@link #last}
     * @param configuration the configuration in force at that point
     */
    public void beginAfter(Mark mark, Configuration configuration) {
        Invariant.check(
                mark.index() > base.index(), () -> "the log begins after " + base + " and cannot move back to " + mark);
        dropRuns(mark.index());
        configurations.headMap(mark.index(), true).clear();
        configurations.put(mark.index(), configuration);
        appended.replaceAll(range -> range.from(mark.index() + 1));
        appended.removeIf(EntryRange::isEmpty);
        base = mark;
        last = Math.max(last, mark.index());
        moved = true;
    }

    private void dropRuns(long index) {
        while (!runs.isEmpty() && lastOf(0) <= index) {
            runs.removeFirst();
        }
        if (!runs.isEmpty()) {
            runs.set(0, index + 1, runs.value(0));
        }
    }

    /** Removes collected entries. They are not on disk yet, so only earlier entries need a truncation on disk. */
    private void cutCollected(long from) {
        boolean onlyCollected = !appended.isEmpty() && from >= appended.get(0).first();
        if (!onlyCollected) {
            truncateFrom = truncateFrom == 0 ? from : Math.min(truncateFrom, from);
        }
        appended.replaceAll(range -> range.upTo(from - 1));
        appended.removeIf(EntryRange::isEmpty);
    }

    /**
     * Sets the state of the protocol. It is written together with the entries collected so far.
     *
     * @param blob the whole new state
     */
    public void state(byte[] blob) {
        state = Optional.of(blob);
    }

    /**
     * Returns entries of the log, without bytes.
     *
     * @param from the index of the first entry, above {@link #base}
     * @param to the index of the last entry; below {@code from} for an empty range
     * @return the range
     */
    public EntryRange range(long from, long to) {
        if (to < from) {
            return EntryRange.EMPTY;
        }
        int first = runAt(from);
        EntryRange newest = appended.isEmpty() ? EntryRange.EMPTY : appended.get(appended.size() - 1);
        if (newest.first() == from && newest.last() == to) {
            return EntryRange.of(from, newest.runs()); // A leader mostly sends what it has just appended.
        }
        Run[] found = new Run[runAt(to) - first + 1];
        for (int i = 0; i < found.length; i++) {
            Run run = runs.value(first + i);
            long count = Math.min(to, lastOf(first + i)) - Math.max(from, runs.index(first + i)) + 1;
            found[i] = new Run(run.round(), run.kind(), Math.toIntExact(count));
        }
        return EntryRange.of(from, List.of(found));
    }

    /**
     * Returns the size of some entries. It is exact for the newest entries. Older entries and entries that were recovered
     * from disk count as 0 bytes.
     *
     * @param from the index of the first entry
     * @param to the index of the last entry
     * @return bytes
     */
    public long bytes(long from, long to) {
        long sum = 0;
        for (long i = Math.max(from, last - SIZES + 1); i <= to; i++) {
            sum += sizes[(int) (i % SIZES)];
        }
        return sum;
    }

    /**
     * Finds the last index up to which entries fit into a number of bytes.
     *
     * @param from the index of the first entry
     * @param maxBytes the limit in bytes
     * @param maxCount the maximum number of entries
     * @return at least {@code from}, at most {@link #last}
     */
    public long fit(long from, long maxBytes, int maxCount) {
        long end = Math.min(last, from + maxCount - 1);
        long sum = 0;
        for (long i = from; i <= end; i++) {
            sum += i > last - SIZES ? sizes[(int) (i % SIZES)] : 0;
            if (sum > maxBytes) {
                return Math.max(from, i - 1);
            }
        }
        return Math.max(from, end);
    }

    /**
     * Tells if there are pending writes.
     *
     * @return true if {@link #take} would return a batch
     */
    public boolean dirty() {
        return truncateFrom != 0 || moved || !appended.isEmpty() || state.isPresent();
    }

    /**
     * Returns the pending writes as the next batch. To create a {@link io.quorate.spi.Ready}, call this method before
     * {@link #newestBatch}.
     *
     * @return the batch with the number {@link #newestBatch}; {@link WriteBatch#NONE} has no number
     */
    public WriteBatch take() {
        if (!dirty()) {
            return WriteBatch.NONE;
        }
        WriteBatch batch = new WriteBatch(truncateFrom, moved ? base : Mark.NONE, appended, state);
        pending.add(new Pending(++handedOut, last));
        truncateFrom = 0;
        moved = false;
        appended.clear();
        state = Optional.empty();
        return batch;
    }

    /**
     * Returns the number of the newest batch handed out.
     *
     * @return 0 before the first
     */
    public long newestBatch() {
        return handedOut;
    }

    /**
     * Records that batches are on disk.
     *
     * @param batch the number of the newest one
     */
    public void persisted(long batch) {
        Invariant.check(
                batch <= handedOut, () -> "batch " + batch + " cannot be on disk: the newest batch is " + handedOut);
        while (!pending.isEmpty() && pending.peek().batch <= batch) {
            durable = Math.max(durable, pending.remove().durable);
        }
        persisted = Math.max(persisted, batch);
    }
}
