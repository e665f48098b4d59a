package io.quorate.cli;

import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Limits the time for the attempts to make one connection, and tells the operator why a command waits when it dials a silent
 * address again. Used by one thread.
 */
final class ReportingDialer implements Dialer {
    private final Dialer dialer;
    private final PrintWriter errors;
    private final Duration limit;
    private final LongSupplier clock;
    private Optional<String> silence = Optional.empty();
    /** The first failure since the last connection. */
    private Optional<IOException> failure = Optional.empty();

    private long deadline;

    /** The clock counts nanoseconds. */
    ReportingDialer(Dialer dialer, PrintWriter errors, Duration limit, LongSupplier clock) {
        this.dialer = dialer;
        this.errors = errors;
        this.limit = limit;
        this.clock = clock;
    }

    @Override
    public Conversation dial(String address, Duration timeout) throws IOException {
        long left = Math.min(timeout.toNanos(), nanosLeft());
        if (silence.isPresent()) {
            errors.println(AnswerPrinter.printable("quorate: no answer from " + address + " yet (" + silence.get()
                    + "); trying again for " + TypedDuration.text(limit) + " in all, which --timeout changes"));
            errors.flush();
            silence = Optional.empty();
        }
        try {
            Conversation conversation = dialer.dial(address, Duration.ofNanos(left));
            failure = Optional.empty();
            return conversation;
        } catch (IOException e) {
            failure = failure.or(() -> Optional.of(e));
            silence = e instanceof SocketTimeoutException ? Optional.of(String.valueOf(e.getMessage())) : silence;
            throw e;
        }
    }

    /** Throws when the time is over. The exception has no cause, because the client would retry after a timeout. */
    private long nanosLeft() throws IOException {
        long now = clock.getAsLong();
        if (failure.isEmpty()) {
            deadline = now + limit.toNanos();
        } else if (deadline - now <= 0) {
            String reason = failure.get().getMessage();
            throw failure.get() instanceof RefusedException ? new RefusedException(reason) : new IOException(reason);
        }
        return deadline - now;
    }
}
