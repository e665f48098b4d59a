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
            return isNeeded ? new Copier(this::warn).copy(format, result) : result;
        } catch (Throwable e) {
            warn(e.getClass().getName());
            return result;
        }
    }

    private void warn(String reason) {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "a result of {} cannot be copied in full ({}), so its local caller gets objects of the state. Return"
                            + " a value that a remote client could get, or one that shares nothing mutable with the state",
                    request.getName(),
                    reason);
        }
    }
}
