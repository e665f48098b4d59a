package io.quorate.internal.admin;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Repeats the attempt to connect to a node while a slow end can explain the failure. A program that has just started
 * still loads classes, which takes seconds on an overloaded machine. The other end is then silent, or closes the silent
 * connection. A refusal, or an address that accepts no connection, ends the attempts at once.
 *
 * @param clock nanoseconds, as from {@link System#nanoTime}
 * @param deadline the time after which no attempt begins
 */
record ConnectionAttempts(LongSupplier clock, long deadline) {
    /** Short, because a machine that is switched off shows only by this limit. It doubles with each attempt. */
    private static final long FIRST_LIMIT_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * An attempt that fails sooner has not met a timeout. It may have met a proxy without a node behind it, or a node
     * without TLS, so only a few such attempts are made.
     */
    private static final long QUICK_NANOS = Duration.ofSeconds(3).toNanos();

    private static final int MAX_QUICK_FAILURES = 3;

    /** Opens a connection. It must not send any request that has an effect. */
    interface Attempt<T> {
        T make(Duration limit) throws IOException;
    }

    /** Returns the result of the first successful attempt, or throws the last failure that tells about the node. */
    <T> T repeat(Attempt<T> attempt) throws IOException {
        IOException failure = null;
        int quickFailures = 0;
        long limit = FIRST_LIMIT_NANOS;
        do {
            long begin = clock.getAsLong();
            limit = Math.max(1, Math.min(limit, deadline - begin));
            try {
                return attempt.make(Duration.ofNanos(limit));
            } catch (IOException e) {
                // A paused node accepts only a limited number of connections. It must not appear to be absent then.
                if (failure == null || !isConnectTimeout(e)) {
                    failure = requireSlowness(e);
                }
            }
            quickFailures += clock.getAsLong() - begin < QUICK_NANOS ? 1 : 0;
            limit *= 2;
        } while (quickFailures < MAX_QUICK_FAILURES && mayGoOn());
        throw failure;
    }

    private boolean mayGoOn() {
        return deadline - clock.getAsLong() > 0 && !Thread.currentThread().isInterrupted();
    }

    private static IOException requireSlowness(IOException failure) throws IOException {
        if (isConnectTimeout(failure) || causes(failure).noneMatch(ConnectionAttempts::isSilenceOrEnd)) {
            throw failure;
        }
        return failure;
    }

    private static boolean isSilenceOrEnd(Throwable cause) {
        return cause instanceof SocketTimeoutException
                || cause instanceof EOFException
                || (cause instanceof SocketException
                        && !(cause instanceof ConnectException || cause instanceof NoRouteToHostException));
    }

    /** Only the message tells the two timeouts of a socket apart. */
    private static boolean isConnectTimeout(IOException failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof SocketTimeoutException
                        && "connect timed out".equalsIgnoreCase(cause.getMessage()));
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
