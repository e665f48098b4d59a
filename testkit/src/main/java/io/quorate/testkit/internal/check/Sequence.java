package io.quorate.testkit.internal.check;

import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Entries for an empty state, with a point at which a check takes a snapshot or reads. Their indexes may have gaps.
 *
 * @param before the entries before that point
 * @param after the entries after it
 */
record Sequence(List<Entry> before, List<Entry> after) {
    private static final int MAX_ATTEMPTS = 200;

    List<Entry> all() {
        return Stream.concat(before.stream(), after.stream()).toList();
    }

    int size() {
        return before.size() + after.size();
    }

    /** Removes the commands that a failure does not need, first in large blocks and then one by one. Keeps at least one. */
    Sequence shrink(Predicate<Sequence> fails) {
        Sequence best = this;
        int attempts = 0;
        for (int block = Integer.highestOneBit(size()); block > 0; block /= 2) {
            for (int from = 0; from < best.size() && attempts < MAX_ATTEMPTS; attempts++) {
                Sequence shorter = best.without(best.all().subList(from, Math.min(best.size(), from + block)));
                if (shorter.size() > 0 && shorter.size() < best.size() && fails.test(shorter)) {
                    best = shorter;
                    from = block == 1 ? 0 : from; // An earlier command may only have prepared this one.
                } else {
                    from += block;
                }
            }
        }
        return best;
    }

    private Sequence without(List<Entry> block) {
        Set<Entry> removed = Set.copyOf(block);
        Predicate<Entry> stays = entry -> entry.command().isEmpty() || !removed.contains(entry);
        return new Sequence(
                before.stream().filter(stays).toList(),
                after.stream().filter(stays).toList());
    }
}
