package io.quorate.testkit.sim;

import io.quorate.testkit.internal.verdict.Excerpt;
import java.util.List;
import java.util.OptionalLong;

/** A violated rule that the simulator has found. */
public final class SimFailure extends AssertionError {
    private final String finding;
    private final OptionalLong seed;

    /**
     * Creates a failure.
     *
     * @param finding the violated rule
     * @param cause the original exception, or null
     * @hidden
     */
    public SimFailure(String finding, Throwable cause) {
        this(finding, cause, OptionalLong.empty());
    }

    private SimFailure(String finding, Throwable cause, OptionalLong seed) {
        super(finding, cause);
        this.finding = finding;
        this.seed = seed;
    }

    /**
     * Adds the history of the failure, and the command that repeats it.
     *
     * @param from the seed
     * @param story the text after the finding
     * @param trace the last events
     */
    SimFailure told(long from, String story, List<String> trace) {
        String text = Excerpt.of(finding, 4_500) + "\n" + story
                + (trace.isEmpty() ? "" : "\nlast events:\n" + Excerpt.end(trace, "\n", 2_500));
        SimFailure told = new SimFailure(text, getCause() == null ? this : getCause(), OptionalLong.of(from));
        told.setStackTrace(getStackTrace());
        return told;
    }

    /**
     * Returns the seed that repeats this failure.
     *
     * @return empty if the failure does not come from a seed
     */
    public OptionalLong seed() {
        return seed;
    }

    /**
     * Returns the violated rule, without the history.
     *
     * @return one sentence
     */
    public String finding() {
        return finding;
    }
}
