package io.quorate.spi.tls;

import io.quorate.spi.tls.CertifiedName.Role;
import java.io.EOFException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Explains why a certificate or a handshake was refused, and what to do. */
final class TlsFailures {
    private static final String CLOSED =
            "the other end closed the connection during the handshake; perhaps it runs without TLS";

    private TlsFailures() {}

    /** Explains a failure of a certificate, whose CAs are in the file with the given name. */
    static String reason(Throwable failure, String authorities) {
        for (Throwable cause : causes(failure)) {
            if (cause instanceof CertificateExpiredException) {
                return "the certificate has expired (" + cause.getMessage() + "); renew it";
            } else if (cause instanceof CertificateNotYetValidException) {
                return "the certificate is not valid yet (" + cause.getMessage() + "); compare the clocks";
            }
        }
        Throwable last = last(failure);
        if (last instanceof EOFException) {
            return CLOSED;
        } else if (isUntrusted(last)) {
            return "the certificate is not from a CA in " + authorities
                    + "; issue all certificates of a cluster from its current CA or secret";
        }
        return isAlert(last)
                ? "the other end refuses the certificate of this end, and its log gives the reason ("
                        + last.getMessage() + ")"
                : String.valueOf(last.getMessage());
    }

    /** Explains the failures for which the holder of a secret needs other advice. */
    static Optional<String> reason(Throwable failure, Secret secret, Role holder) {
        Throwable last = last(failure);
        if (last instanceof EOFException && holder != Role.NODE) {
            return Optional.of(CLOSED + ". In that case, set QUORATE_SECRET=none, and give no TLS directory");
        } else if (isUntrusted(last) || (isAlert(last) && last.getMessage().matches(".*(certificate|unknown_ca).*"))) {
            return Optional.of("it uses another secret or CA: " + advice(secret, holder));
        }
        return Optional.empty();
    }

    private static String advice(Secret secret, Role holder) {
        return switch (holder) {
            case NODE -> "this node has " + secret + ". Give both ends the cluster's secret";
            case ADMIN ->
                "this command has " + secret
                        + ". Add --tls with your certificate or the cluster's secret, or run the command as the node's user";
            case CLIENT ->
                "this client has " + secret
                        + ". Give it its certificate or the cluster's secret, or run it as the node's user";
        };
    }

    static boolean isDistrust(Throwable failure) {
        return causes(failure).stream().anyMatch(cause -> cause instanceof CertificateException || isAlert(cause));
    }

    /** True if this end knows no CA for the other end's certificate, or if the other end has no certificate of a known CA. */
    private static boolean isUntrusted(Throwable last) {
        return Stream.of("valid certification path", "any of the trust anchors", "Empty client certificate chain")
                .anyMatch(String.valueOf(last.getMessage())::contains);
    }

    private static boolean isAlert(Throwable last) {
        return last instanceof SSLException && String.valueOf(last.getMessage()).contains("fatal alert");
    }

    private static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    }

    private static Throwable last(Throwable failure) {
        List<Throwable> causes = causes(failure);
        return causes.get(causes.size() - 1);
    }
}
