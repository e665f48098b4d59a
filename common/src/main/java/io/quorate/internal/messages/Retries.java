package io.quorate.internal.messages;

import io.quorate.api.Outcome;
import java.util.regex.Pattern;

/**
 * Carries the fact that a retry can help in the text of a refusal, because released messages have no other place for it. The
 * mark is that of {@link Outcome.Dropped#retryable}.
 */
public final class Retries {
    private static final String MARK = mark("");

    /** The refusals that can pass, as nodes of 0.2.0 word them. These nodes set no mark. */
    private static final Pattern OF_RELEASED_NODE = Pattern.compile(
            "the command needs version [0-9]+ of the application on all members|it has [0-9]+ clients already, ");

    private Retries() {}

    public static String mark(String reason) {
        return Outcome.Dropped.retryable(reason).reason();
    }

    public static boolean isMarked(String reason) {
        return reason.endsWith(MARK);
    }

    /** Returns a reason for use in another text, or in an outcome that must not invite a retry. */
    public static String unmarked(String reason) {
        return isMarked(reason) ? reason.substring(0, reason.length() - MARK.length()) : reason;
    }

    /** Returns the refusal of a node of any release, with a mark if a retry can help. */
    public static String ofNode(String reason) {
        return OF_RELEASED_NODE.matcher(reason).lookingAt() ? mark(reason) : reason;
    }
}
