package io.quorate.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.plugin.Dialer.RefusedException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ConnectionAttemptsTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final IOException silence = new SocketTimeoutException("does not introduce itself");
    private final List<Long> limits = new ArrayList<>();
    private long now;

    /** Fails with the given exceptions, each after a duration or at its limit, and then succeeds. Has 60 seconds. */
    private String connect(Duration each, IOException... failures) throws IOException {
        return new ConnectionAttempts(() -> now, Duration.ofSeconds(60).toNanos()).repeat(limit -> {
            limits.add(limit.toSeconds());
            if (limits.size() > failures.length) {
                return "connected";
            }
            now += Math.min(each.toNanos(), limit.toNanos());
            throw failures[limits.size() - 1];
        });
    }

    @Test
    void aSilentNodeGetsGrowingLimitsUntilTheDeadline() {
        assertThatThrownBy(() -> connect(LONG, silence, silence, silence, silence))
                .isSameAs(silence);
        assertThat(limits).containsExactly(5L, 10L, 20L, 25L);
    }

    static List<IOException> ends() {
        IOException duringTls = new RefusedException("perhaps it runs without TLS");
        duringTls.initCause(new EOFException());
        return List.of(new EOFException(), new SocketException("Connection reset"), duringTls);
    }

    @ParameterizedTest
    @MethodSource("ends")
    void connectionsThatEndAfterATimeoutOfTheNodeAreOpenedAgain(IOException end) throws IOException {
        assertThat(connect(Duration.ofSeconds(5), end, end, end, end, end)).isEqualTo("connected");
    }

    @ParameterizedTest
    @MethodSource("ends")
    void connectionsThatEndAtOnceAreOpenedThreeTimes(IOException end) {
        assertThatThrownBy(() -> connect(Duration.ZERO, end, end, end)).isSameAs(end);
        assertThat(limits).hasSize(3);
    }

    static List<IOException> definiteFailures() {
        return List.of(
                new RefusedException("the certificate is not for its cluster"),
                new IOException("this is not the protocol of Quorate"),
                new ConnectException(),
                new IOException(new ConnectException()),
                new NoRouteToHostException(),
                new UnknownHostException(),
                new SocketTimeoutException("Connect timed out"));
    }

    @ParameterizedTest
    @MethodSource("definiteFailures")
    void aRefusalOrAnAbsentNodeEndsTheAttempts(IOException failure) {
        assertThatThrownBy(() -> connect(LONG, failure)).isSameAs(failure);
    }

    @Test
    void aRefusalAfterSilenceEndsTheAttempts() {
        IOException refusal = new RefusedException("no administrator");
        assertThatThrownBy(() -> connect(LONG, silence, refusal)).isSameAs(refusal);
    }

    @Test
    void aSilentNodeThatAcceptsNoMoreConnectionsIsNotReportedAsAbsent() {
        IOException full = new SocketTimeoutException("Connect timed out");
        assertThatThrownBy(() -> connect(LONG, silence, full, full, full)).isSameAs(silence);
        assertThat(limits).hasSize(4);
    }

    @Test
    void anInterruptEndsTheAttempts() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> connect(LONG, silence)).isSameAs(silence);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
