package io.quorate.testsupport.model;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.spi.EntryRange;
import io.quorate.spi.EntryRange.Run;
import java.util.ArrayList;
import java.util.List;

/**
 * The log in a model. An entry consists of its kind and the round that created it. Two entries with the same index and
 * the same round are equal, because a round has one leader. Immutable.
 *
 * @param entries all entries from index 1 on
 */
public record ModelLog(EntryRange entries) {
    /** The log without entries. */
    public static final ModelLog EMPTY = new ModelLog(EntryRange.EMPTY);

    /**
     * Returns the log in which an epoch begins.
     *
     * @param configuration the configuration of the epoch, with the index of the stop-sign before it
     * @return a log that ends there; all its entries look the same, because this epoch does not change them
     */
    public static ModelLog before(Configuration configuration) {
        int last = (int) configuration.id();
        return last == 0 ? EMPTY : new ModelLog(EntryRange.of(1, List.of(new Run(0, EntryKind.NOOP, last))));
    }

    /**
     * Returns the index of the last entry.
     *
     * @return 0 for the empty log
     */
    public long last() {
        return entries.last();
    }

    /**
     * Returns the first entries.
     *
     * @param index the last index to keep
     * @return the beginning of this log
     */
    public ModelLog upTo(long index) {
        return index >= last() ? this : new ModelLog(entries.upTo(index));
    }

    /**
     * Continues this log with the entries that another log has after the end of this one.
     *
     * @param other another log
     * @return this log if the other one is not longer
     */
    public ModelLog then(ModelLog other) {
        return then(other.entries.from(last() + 1));
    }

    /**
     * Continues this log with more entries.
     *
     * @param more the next entries; may be empty
     * @return the longer log
     */
    public ModelLog then(EntryRange more) {
        if (more.isEmpty()) {
            return this;
        }
        List<Run> runs = new ArrayList<>(entries.runs());
        runs.addAll(more.runs());
        return new ModelLog(EntryRange.of(1, runs));
    }

    /**
     * Continues this log with one entry.
     *
     * @param round the round that creates the entry
     * @param kind its kind
     * @return the longer log
     */
    public ModelLog then(long round, EntryKind kind) {
        return then(EntryRange.single(last() + 1, round, kind));
    }

    /**
     * True if this log begins with all entries of another one.
     *
     * @param other another log
     * @return true if the other log is a prefix of this one
     */
    public boolean startsWith(ModelLog other) {
        return other.last() <= last() && upTo(other.last()).equals(other);
    }

    /**
     * True if one of two logs is a prefix of the other.
     *
     * @param other another log
     * @return true if no entry differs
     */
    public boolean agreesWith(ModelLog other) {
        return last() < other.last() ? other.startsWith(this) : startsWith(other);
    }

    /**
     * True if this log has an entry of a kind.
     *
     * @param kind any kind
     * @return false for the empty log
     */
    public boolean has(EntryKind kind) {
        return entries.runs().stream().anyMatch(run -> run.kind() == kind);
    }

    /**
     * Counts the entries of a round.
     *
     * @param round any round
     * @return the number of entries that its leader has created
     */
    public int count(long round) {
        return entries.runs().stream()
                .filter(run -> run.round() == round)
                .mapToInt(Run::count)
                .sum();
    }

    /**
     * Returns the entries up to the first stop-sign.
     *
     * @return this log if it has none
     */
    public ModelLog upToStopSign() {
        long last = 0;
        for (Run run : entries.runs()) {
            if (run.kind() == EntryKind.STOP_SIGN) {
                return upTo(last + 1);
            }
            last += run.count();
        }
        return this;
    }

    @Override
    public String toString() {
        return entries.toString();
    }
}
