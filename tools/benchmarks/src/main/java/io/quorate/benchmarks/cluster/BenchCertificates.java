package io.quorate.benchmarks.cluster;

import io.quorate.api.NodeId;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;

/** Issues the certificates for a benchmark with TLS. */
final class BenchCertificates {
    private BenchCertificates() {}

    /** Issues the certificate of a replica, and returns its directory. */
    static Path issue(NodeSpec spec) {
        Path certificate = spec.directory().resolve("certificate");
        Instant now = Instant.now();
        try {
            authority(spec.directory().resolveSibling("authority"))
                    .issue(
                            CertifiedName.node("bench", NodeId.of("n" + spec.number())),
                            now.minusSeconds(60),
                            now.plus(Duration.ofDays(1)))
                    .write(certificate);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return certificate;
    }

    /** Returns the common authority. The first replica makes it, in this or another process. */
    private static synchronized CertificateAuthority authority(Path place) throws IOException {
        Path lock = place.resolveSibling("authority.lock");
        try (FileChannel file = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            var unused = file.lock(); // Ends with the channel.
            if (!Files.exists(place)) {
                CertificateAuthority.create(Instant.now().minusSeconds(60)).write(place);
            }
            return CertificateAuthority.read(place);
        }
    }
}
