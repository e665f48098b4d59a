package io.quorate.spi.logging;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Stands in for an exception that a logging backend could not print, so that its line is not lost. The methods of such an
 * exception throw or return null, or its causes form a cycle or a very long chain.
 */
final class PrintableCause extends RuntimeException {
    /** The limit on an exception with all its causes and suppressed ones. Backends recurse through them. */
    private static final int MOST_EXCEPTIONS = 200;

    private static final int COPIED_CAUSES = 10;

    private PrintableCause(Throwable original, int causes) {
        super(describe(original));
        try {
            setStackTrace(original.getStackTrace());
        } catch (Throwable e) {
            setStackTrace(new StackTraceElement[0]);
        }
        try {
            Throwable cause = causes > 0 ? original.getCause() : null;
            initCause(cause == null ? null : new PrintableCause(cause, causes - 1));
        } catch (Throwable e) {
            // The copy ends here.
        }
    }

    /** Returns the exception itself if it can be printed. */
    static Throwable of(Throwable original) {
        return isPrintable(original) ? original : new PrintableCause(original, COPIED_CAUSES);
    }

    /** Calls all methods that a backend calls. */
    private static boolean isPrintable(Throwable original) {
        List<Throwable> all = new ArrayList<>(List.of(original));
        try {
            for (int i = 0; i < all.size() && all.size() <= MOST_EXCEPTIONS; i++) {
                Throwable one = all.get(i);
                Object[] texts = {one.toString(), one.getMessage(), one.getLocalizedMessage()};
                Objects.requireNonNull(texts[0]);
                for (StackTraceElement frame : one.getStackTrace()) {
                    Objects.requireNonNull(frame);
                }
                all.addAll(List.of(one.getSuppressed()));
                if (one.getCause() != null) {
                    all.add(one.getCause());
                }
            }
            return all.size() <= MOST_EXCEPTIONS;
        } catch (Throwable e) {
            return false;
        }
    }

    private static String describe(Throwable original) {
        try {
            return Objects.requireNonNull(original.toString());
        } catch (Throwable e) {
            return original.getClass().getName();
        }
    }
}
