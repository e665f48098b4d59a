package io.quorate.examples.compare;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * The place of a contender among the others. The verdicts have the order of the printed medians, so a contender does not
 * get a better one only because its runs vary too much to lose against anyone.
 */
enum Verdict {
    BEST,
    UNCLEAR,
    WORSE;

    /** The meaning of each verdict, for the reader of a report. */
    static final List<String> RULES = List.of(
            String.format(
                    Locale.ROOT,
                    "Best: the median is less than %d %% from the best one, measured against the larger of the two,"
                            + " or closer to it than the interval between writes.",
                    Sample.MARGIN_PERCENT),
            String.format(
                    Locale.ROOT,
                    "Worse: another contender has a median that is better by at least %d %%, and wins at least %d %% of"
                            + " all pairs of their runs. A median with no end also loses against runs that all end. Once a"
                            + " contender is worse, so is each one whose median is no better.",
                    Sample.MARGIN_PERCENT,
                    Sample.WINS_PERCENT),
            "Unclear: the median is not among the best, but the runs do not confirm the difference.");

    /** Judges one of the samples. */
    static Verdict of(Sample sample, Collection<Sample> all) {
        if (all.stream().noneMatch(other -> other.isAheadOf(sample))) {
            return BEST;
        }
        boolean behindALoser = all.stream()
                .filter(loser -> loser.printedCost() <= sample.printedCost())
                .anyMatch(loser -> all.stream().anyMatch(other -> other.isBetterThan(loser)));
        return behindALoser ? WORSE : UNCLEAR;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
