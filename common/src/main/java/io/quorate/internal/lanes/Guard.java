package io.quorate.internal.lanes;

import io.quorate.spi.logging.GuardedLogger;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Calls code that must not end the calling thread when it fails: callbacks of users, and the last steps of a stopping
 * replica.
 */
public final class Guard {
    private static final GuardedLogger LOG = new GuardedLogger(Guard.class);

    private Guard() {}

    /**
     * Runs a call and logs every failure.
     *
     * @param what the name of the call in the log
     * @param call the call; may throw anything
     */
    public static void run(String what, Runnable call) {
        try {
            call.run();
        } catch (Throwable e) {
            log(what, e);
        }
    }

    /**
     * Returns the reason of a failure for an operator. The message of an error of the JVM is often only the name of a class, so the
     * type of the error comes first.
     *
     * @param failure of any kind, even one whose methods throw
     * @return never null
     */
    public static String reason(Throwable failure) {
        Optional<String> message = failure instanceof Error ? Optional.empty() : ask(failure::getMessage);
        return message.orElseGet(() -> describe(failure));
    }

    /** Returns the class and the message of an exception of the application, or only its class if it cannot describe itself. */
    public static String describe(Throwable failure) {
        return ask(failure::toString).orElseGet(() -> failure.getClass().getName());
    }

    /** Calls a method that an exception of the application may override. Empty if it throws or returns null. */
    public static <T> Optional<T> ask(Supplier<T> method) {
        try {
            return Optional.ofNullable(method.get());
        } catch (Throwable e) {
            return Optional.empty();
        }
    }

    static void log(String what, Throwable failure) {
        try {
            LOG.warn("{} failed; the replica continues", what, failure);
        } catch (Throwable e) {
            // A process without memory or file descriptors may be unable to log. Ignore this failure.
        }
    }
}
