package io.quorate.internal.format;

import io.quorate.spi.logging.GuardedLogger;
import java.util.concurrent.atomic.AtomicBoolean;

/** Copies the results of one class of commands or queries, so that local callers share nothing mutable with the state. Thread-safe. */
final class ResultCopier {
    private static final GuardedLogger LOG = new GuardedLogger(ResultCopier.class);

    private final Class<?> request;
    private final ValueFormat format;
    private final boolean isNeeded;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    ResultCopier(Class<?> request, ValueFormat format, Formats formats) {
        this.request = request;
        this.format = format;
        this.isNeeded = formats.within(CommandFormat.resultOf(request)).stream().anyMatch(formats::isMutable);
    }

    /** False if the declared type is flat, so that a result is its own copy. */
    boolean isNeeded() {
        return isNeeded;
    }

    /** Never throws, because only one replica makes the copy, and the command has had its effect. The result may be null. */
    Object copy(Object result) {
        try {
            return isNeeded ? format.copyOf(result) : result;
        } catch (Throwable e) {
            if (!hasWarned.getAndSet(true)) {
                LOG.warn(
                        "a result of {} cannot be copied ({}), so its local caller gets the original. Return a smaller"
                                + " or less deeply nested value, or one that shares nothing mutable with the state",
                        request.getName(),
                        e.getClass().getName());
            }
            return result;
        }
    }
}
