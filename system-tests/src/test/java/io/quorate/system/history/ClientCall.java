package io.quorate.system.history;

import java.util.Locale;

/**
 * A call in a history. Times are in nanoseconds.
 *
 * @param client the name of the client
 * @param command the command
 * @param begin the time before the client sent the command
 * @param end the time after the client received the answer; {@link #NEVER} if the result is unknown
 * @param result the answer; has no meaning if the result is unknown
 * @param <C> the commands
 * @param <R> the results
 */
record ClientCall<C, R>(String client, C command, long begin, long end, R result) {
    static final long NEVER = Long.MAX_VALUE;
    private static final double NANOS_PER_MILLI = 1e6;

    boolean isAnswered() {
        return end != NEVER;
    }

    @Override
    public String toString() {
        String until = isAnswered() ? String.format(Locale.ROOT, "%.3f", end / NANOS_PER_MILLI) : "?";
        return String.format(
                Locale.ROOT,
                "%.3f to %s ms, %s: %s -> %s",
                begin / NANOS_PER_MILLI,
                until,
                client,
                command,
                isAnswered() ? result : "unknown");
    }
}
