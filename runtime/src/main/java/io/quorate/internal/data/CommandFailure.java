package io.quorate.internal.data;

import io.quorate.api.CommandFailedException;
import io.quorate.internal.lanes.Guard;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
    private static final int MAX_CHARACTERS = 500;
    private static final int MAX_BYTES = 4 * MAX_CHARACTERS;

    /** Marks the subject of a timer, and has its date. Logs and snapshots contain such subjects. */
    private static final Pattern TIMER = Pattern.compile(" \\(timer of (\\S+)\\)$");

    /** The beginnings of the messages with which the JDK refuses a size that no heap allows. */
    private static final List<String> FIXED_LIMITS = List.of(
            "Requested array size exceeds VM limit",
            "Requested string length exceeds VM limit",
            "Required array length ",
            "Required array size too large",
            "Required length exceeds implementation limit",
            "Required pattern length too large",
            "Pattern too complex",
            "Encoded size is too large",
            "Overflow: String length out of range",
            "Total length of constants is out of range",
            "String size ",
            "UTF16 String size is ",
            "too large to fit in a String");

    /**
     * Describes an exception that the code of a class has caused, or any code outside the JDK and the runtime. Its methods
     * may throw or return null.
     */
    public static CommandFailure of(long index, String subject, Throwable cause) {
        String place = Guard.ask(() -> placeOf(cause)).orElse("");
        return new CommandFailure(index, cut(subject), cut(Guard.describe(cause)), cut(place));
    }

    /** Returns the subject for a command that a timer has fired at a date. */
    public static String ofTimer(String subject, Instant date) {
        return subject + " (timer of " + date + ")";
    }

    /** Returns the date of a timer's command; empty for any other failure. */
    public Optional<Instant> timerDate() {
        Matcher timer = TIMER.matcher(subject);
        try {
            return timer.find() ? Optional.of(Instant.parse(timer.group(1))) : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** True for an error that more heap could cure. False for a limit of the JVM, which every replica meets alike. */
    public static boolean isOfFullHeap(Throwable cause) {
        if (!(cause instanceof OutOfMemoryError)) {
            return false;
        }
        try {
            String message = String.valueOf(cause.getMessage());
            return FIXED_LIMITS.stream().noneMatch(message::startsWith);
        } catch (Throwable e) {
            return e instanceof OutOfMemoryError; // Otherwise it is a broken subclass, which the JVM never throws.
        }
    }

    private static String placeOf(Throwable cause) {
        return Arrays.stream(cause.getStackTrace())
                .filter(CommandFailure::isOfApplication)
                .findFirst()
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
    }

    private static boolean isOfApplication(StackTraceElement frame) {
        return !frame.getClassName().matches("(java|jdk|sun|io\\.quorate\\.(internal|store|spi|api))\\..*");
    }

    /** Also replaces half of a surrogate pair, so that the text is the same after its encoding. */
    private static String cut(String text) {
        String begin = text.substring(0, Math.min(text.length(), MAX_CHARACTERS));
        return new String(begin.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    public WireOutput write(WireOutput out) {
        return out.number(index).text(subject).text(reason).text(place);
    }

    public static CommandFailure read(WireInput in) {
        return new CommandFailure(in.number(), in.text(MAX_BYTES), in.text(MAX_BYTES), in.text(MAX_BYTES));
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
