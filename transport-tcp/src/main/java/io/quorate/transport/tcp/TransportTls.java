package io.quorate.transport.tcp;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.quorate.spi.Hello;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.logging.WarningLimiter;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.Credentials;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The certificate of one transport. Encrypts connections with it, and replaces it when its files change. The event loop
 * calls all methods, unless stated otherwise.
 */
final class TransportTls implements AutoCloseable {
    private static final GuardedLogger LOG = new GuardedLogger(TcpTransport.class);

    private static final int DAYS_TO_RENEW = 30;

    private final CertifiedName self;
    private final WarningLimiter warnings;
    private final TlsWorker worker;

    private volatile Credentials credentials;
    /**
     * The reason why the files were unusable at the last look; empty if they were usable. Only the worker uses this
     * field and the following one.
     */
    private String problem = "";

    private long daysLeft = Long.MAX_VALUE;

    TransportTls(Credentials found, Hello hello, WarningLimiter warnings) throws IOException {
        CertifiedName node = CertifiedName.node(hello.cluster(), hello.node());
        this.self = found.name().holdsFor(node, hello.address()) ? found.name() : node;
        this.warnings = warnings;
        this.credentials = own(found);
        this.worker = new TlsWorker("quorate-tcp-" + hello.node() + "-tls");
    }

    /**
     * Creates the handler that encrypts a connection.
     *
     * @param dials true at the end that opens the connection
     * @param rank handshakes with a lower rank are computed first
     */
    SslHandler handler(Channel channel, boolean dials, int rank) {
        return new BoundedTlsHandler(credentials.engine(dials), work -> worker.execute(rank, channel, work));
    }

    /** Any thread may call it. */
    Credentials credentials() {
        return credentials;
    }

    /**
     * Reads the files again if they have changed. If they cannot be used, the previous certificate stays.
     *
     * @param renewed called by another thread after a change
     */
    void refresh(Runnable renewed) {
        worker.execute(() -> {
            if (reload()) {
                renewed.run();
            }
            warnOnceADay();
        });
    }

    private void warnOnceADay() {
        long days = Duration.between(Instant.now(), credentials.until()).toDays();
        if (days < DAYS_TO_RENEW && days != daysLeft) {
            LOG.warn(
                    "the certificate of {} ends on {}: renew it, because other nodes then refuse its new connections",
                    self,
                    credentials.until());
        }
        daysLeft = days;
    }

    /** Returns true if new files have replaced the credentials. */
    private boolean reload() {
        try {
            Optional<Credentials> renewed = credentials.renewed();
            if (renewed.isPresent()) {
                credentials = own(renewed.get());
                LOG.info("{} now uses {}", self.name(), credentials);
            }
            problem = "";
            return renewed.isPresent();
        } catch (IOException e) {
            // At the first time, another program may still be writing the files.
            if (problem.equals(e.getMessage())) {
                warnings.warn(
                        "certificate",
                        () -> "the new certificate cannot be used, the previous one stays: " + e.getMessage());
            }
            problem = e.getMessage();
            return false;
        }
    }

    private Credentials own(Credentials found) throws IOException {
        if (!found.name().equals(self)) {
            throw new IOException("the certificate in transport-tcp.tls.directory is for " + found.name()
                    + ", but this node is " + self + "; each node needs its own certificate");
        }
        return found;
    }

    /** Returns the reason why a certificate does not belong to the other end; empty if it does. */
    static Optional<String> mismatch(Optional<CertifiedName> certified, CertifiedName expected) {
        return certified.equals(Optional.of(expected))
                ? Optional.empty()
                : Optional.of("the certificate is for "
                        + certified.map(CertifiedName::uri).orElse("another purpose") + ", not for " + expected);
    }

    @Override
    public void close() {
        worker.close();
    }
}
