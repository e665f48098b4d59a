package io.quorate.testkit.internal.verdict;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** Searches for the few items of a failed run that are enough for a violation. */
public final class Fewest {
    /** The most attempts to do without some items. */
    private static final int ATTEMPTS = 150;

    private Fewest() {}

    /** Leaves out smaller and smaller groups of items, as long as the run still fails. At least one item remains. */
    public static List<Integer> of(Collection<Integer> all, Predicate<List<Integer>> fails) {
        List<Integer> needed = new ArrayList<>(all);
        int attempts = 0;
        for (int size = needed.size(); size > 0; size /= 2) {
            for (int from = 0; from < needed.size() && attempts < ATTEMPTS; attempts++) {
                List<Integer> fewer = new ArrayList<>(needed);
                fewer.subList(from, Math.min(from + size, needed.size())).clear();
                if (!fewer.isEmpty() && fails.test(fewer)) {
                    needed = fewer;
                } else {
                    from += size;
                }
            }
        }
        return needed;
    }
}
