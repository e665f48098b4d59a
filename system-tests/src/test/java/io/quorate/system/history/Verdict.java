package io.quorate.system.history;

/**
 * The result of a check.
 *
 * @param kind the kind of result
 * @param explanation the answers that were checked, or the one that cannot be explained with the calls before it
 */
public record Verdict(Kind kind, String explanation) {
    /** The kinds of results, the best one first. */
    public enum Kind {
        /** All answers are right. */
        LINEARIZABLE,
        /** The search was too long. This counts as a failure, because a wrong answer may be hidden. */
        UNDECIDED,
        /** At least one answer is wrong. */
        VIOLATED
    }

    /**
     * True if all answers are right.
     *
     * @return false if an answer is wrong or the search was too long
     */
    public boolean isGood() {
        return kind == Kind.LINEARIZABLE;
    }

    /**
     * Fails the test unless all answers are right.
     *
     * @throws AssertionError with the explanation
     */
    public void orThrow() {
        if (!isGood()) {
            throw new AssertionError(kind + ": " + explanation);
        }
    }
}
