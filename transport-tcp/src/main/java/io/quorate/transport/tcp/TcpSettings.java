package io.quorate.transport.tcp;

import io.quorate.spi.support.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a {@link TcpTransport}. Limits apply to the whole transport, unless stated otherwise.
 *
 * @param bind the {@code host:port} for listening; if empty, the address in the node's own {@link io.quorate.spi.Hello}
 * @param maxFrameBytes the maximum size of a frame, sent or received; unfinished frames use at most four times as much
 *     memory
 * @param queueBytes the maximum number of bytes that wait for each peer; further frames are lost
 * @param handshakeTimeout the maximum duration of a handshake
 * @param keepAlive the pause between keep-alives on an otherwise silent connection
 * @param silence the maximum time without progress before a connection is closed
 * @param redialMin the pause before the second attempt to reach a peer, before the random reduction
 * @param redialMax the longest pause, before the random reduction
 * @param maxHandshakes the maximum number of accepted connections without a finished handshake; a new one replaces the
 *     oldest
 * @param maxConnections the maximum number of accepted connections from nodes that this node does not dial
 * @param tls the settings for encrypted connections; empty for a transport that uses only plaintext, whatever the environment says
 */
public record TcpSettings(
        Optional<String> bind,
        int maxFrameBytes,
        long queueBytes,
        Duration handshakeTimeout,
        Duration keepAlive,
        Duration silence,
        Duration redialMin,
        Duration redialMax,
        int maxHandshakes,
        int maxConnections,
        Optional<Tls> tls) {
    /**
     * The settings for encrypted connections.
     *
     * @param directory the place of the secret or the certificate; if empty, the other places of a {@link
     *     io.quorate.spi.tls.CredentialSource} apply
     * @param acceptsPlain true while a running cluster is switched over: other nodes may be without TLS
     */
    public record Tls(Optional<Path> directory, boolean acceptsPlain) {}

    /** Rejects invalid values. */
    public TcpSettings {
        bind.ifPresent(HostPort::ofNode);
        require(maxFrameBytes > 0 && maxFrameBytes <= 1 << 30, "maxFrameBytes must be 1 to 2^30");
        require(queueBytes >= OutgoingFrame.cost(maxFrameBytes), "queueBytes must have room for the largest frame");
        require(isPositive(handshakeTimeout), "handshakeTimeout must be above 0");
        require(isPositive(keepAlive), "keepAlive must be above 0");
        require(silence.compareTo(keepAlive) > 0, "silence must be longer than keepAlive");
        require(isPositive(redialMin), "redialMin must be above 0");
        require(redialMax.compareTo(redialMin) >= 0, "redialMax must be at least redialMin");
        require(maxHandshakes > 0, "maxHandshakes must be above 0");
        require(maxConnections > 0, "maxConnections must be above 0");
    }

    /**
     * Returns the default settings, the same as in {@code reference.conf}.
     *
     * @return the settings
     */
    public static TcpSettings defaults() {
        return new TcpSettings(
                Optional.empty(),
                16 << 20,
                64 << 20,
                Duration.ofSeconds(5),
                Duration.ofSeconds(1),
                Duration.ofSeconds(5),
                Duration.ofMillis(50),
                Duration.ofSeconds(1),
                64,
                256,
                Optional.of(new Tls(Optional.empty(), false)));
    }

    /**
     * Returns the same settings with encrypted connections.
     *
     * @param certificate the settings for them
     * @return new settings
     */
    public TcpSettings with(Tls certificate) {
        return with(Optional.of(certificate));
    }

    /**
     * Returns the same settings for a transport that uses only plaintext, as a node without any credentials does.
     *
     * @return new settings
     */
    public TcpSettings withoutTls() {
        return with(Optional.empty());
    }

    private TcpSettings with(Optional<Tls> other) {
        return new TcpSettings(
                bind,
                maxFrameBytes,
                queueBytes,
                handshakeTimeout,
                keepAlive,
                silence,
                redialMin,
                redialMax,
                maxHandshakes,
                maxConnections,
                other);
    }

    /** True if connections without TLS are allowed. */
    boolean acceptsPlain() {
        return tls.map(Tls::acceptsPlain).orElse(true);
    }

    private static boolean isPositive(Duration duration) {
        return !duration.isNegative() && !duration.isZero();
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
