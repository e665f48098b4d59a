package io.quorate.applications.grpc;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.AdvancedTlsX509TrustManager.Verification;
import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.Credentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;

/** Issues certificates for the cluster {@code counter} into subdirectories, as {@code quorate certs} does. */
final class Certificates {
    private final CertificateAuthority authority = CertificateAuthority.create(Instant.now());
    private final Path directory;

    Certificates(Path directory) {
        this.directory = directory;
    }

    Credentials issue(CertifiedName.Role role, String name, int days) {
        Instant now = Instant.now();
        try {
            authority
                    .issue(new CertifiedName("counter", role, name), now, now.plus(Duration.ofDays(days)))
                    .write(directory.resolve(name));
            return Credentials.read(directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the credentials for a caller of the application's own service. A node's certificate has no host name to verify. */
    static ChannelCredentials ofCaller(Credentials own) {
        try {
            AdvancedTlsX509TrustManager trust = AdvancedTlsX509TrustManager.newBuilder()
                    .setVerification(Verification.CERTIFICATE_ONLY_VERIFICATION)
                    .build();
            trust.updateTrustCredentials(own.trustManager().getAcceptedIssuers());
            return TlsChannelCredentials.newBuilder()
                    .keyManager(own.keyManager())
                    .trustManager(trust)
                    .build();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
