package io.quorate.internal.messages;

import io.quorate.api.CommandFailedException;
import io.quorate.internal.messages.RemoteAnswer.Cause;
import io.quorate.internal.messages.RemoteAnswer.Failure;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The answer for a command that has failed alone. Released clients know no other kind of answer, and show its text in an
 * exception. So the text carries the index and the reason, and its form is a format that never changes.
 */
public final class FailedAnswers {
    private static final String BEFORE = "the command at index ";
    private static final String BETWEEN = " has failed, and has no effect: ";
    private static final Pattern FORM = Pattern.compile(BEFORE + "([0-9]{1,18})" + BETWEEN + "(.*)", Pattern.DOTALL);

    private FailedAnswers() {}

    public static Failure of(long id, CommandFailedException failure) {
        return new Failure(id, Cause.FAILED, BEFORE + failure.index() + BETWEEN + failure.reason());
    }

    /** Returns the exception for any answer to a command with the cause {@code FAILED}. */
    public static IllegalStateException exception(Failure failure) {
        Matcher parts = FORM.matcher(failure.reason());
        return parts.matches()
                ? new CommandFailedException(Long.parseLong(parts.group(1)), parts.group(2))
                : new IllegalStateException(failure.reason());
    }
}
