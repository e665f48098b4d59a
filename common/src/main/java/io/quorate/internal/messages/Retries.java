package io.quorate.internal.messages;

import io.quorate.api.Outcome;

/**
 * Carries the fact that a retry can help in the text of a refusal, because released messages have no other place for it. The
 * mark is that of {@link Outcome.Dropped#retryable}.
 */
public final class Retries {
    private static final String MARK = mark("");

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
}
