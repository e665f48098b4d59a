package io.quorate.internal.lanes;

import io.quorate.spi.logging.GuardedLogger;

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
     * @param failure of any kind
     * @return never empty
     */
    public static String reason(Throwable failure) {
        return failure instanceof Error || failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    static void log(String what, Throwable failure) {
        try {
            LOG.warn("{} failed; the replica continues", what, failure);
        } catch (Throwable e) {
            // A process without memory or file descriptors may be unable to log. Ignore this failure.
        }
    }
}
