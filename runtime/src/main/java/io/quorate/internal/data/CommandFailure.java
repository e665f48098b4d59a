package io.quorate.internal.data;

import io.quorate.api.CommandFailedException;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A command or a migration that has thrown, as the leader describes it. Verdicts and snapshots contain it, so its format
 * never changes.
 *
 * @param index its place in the log
 * @param subject the command or the migration, without its values
 * @param reason the class and the message of the exception
 * @param place the line of the application that has thrown it; may be empty
 */
public record CommandFailure(long index, String subject, String reason, String place) {
    private static final int MOST_CHARACTERS = 500;
    private static final int MOST_BYTES = 4 * MOST_CHARACTERS;

    /** Describes an exception that the code of a class has caused, or any code outside the JDK and the runtime. */
    public static CommandFailure of(long index, String subject, Throwable cause) {
        String place = Arrays.stream(cause.getStackTrace())
                .filter(CommandFailure::isOfApplication)
                .findFirst()
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        return new CommandFailure(index, cut(subject), cut(cause.toString()), cut(place));
    }

    private static boolean isOfApplication(StackTraceElement frame) {
        return !frame.getClassName().matches("(java|jdk|sun|io\\.quorate\\.(internal|store|spi|api))\\..*");
    }

    /** Also replaces half of a surrogate pair, so that the text is the same after its encoding. */
    private static String cut(String text) {
        String begin = text.substring(0, Math.min(text.length(), MOST_CHARACTERS));
        return new String(begin.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    public WireOutput write(WireOutput out) {
        return out.number(index).text(subject).text(reason).text(place);
    }

    public static CommandFailure read(WireInput in) {
        return new CommandFailure(in.number(), in.text(MOST_BYTES), in.text(MOST_BYTES), in.text(MOST_BYTES));
    }

    /** Returns the failure for the client. */
    public CommandFailedException exception() {
        return new CommandFailedException(index, reason);
    }

    /** Describes the failure in one line, for operators. */
    public String text() {
        return ForeignText.line(
                subject + " at index " + index + (place.isEmpty() ? "" : ", in " + place) + ": " + reason);
    }
}
