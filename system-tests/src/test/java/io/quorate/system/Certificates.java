package io.quorate.system;

import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** Issues the certificates of one cluster, each into a directory of its own. */
public final class Certificates {
    private final Instant begin = Instant.now().minusSeconds(60);
    private final CertificateAuthority authority = CertificateAuthority.create(begin);
    private final Path parent;
    private final String cluster;

    public Certificates(Path parent, String cluster) {
        this.parent = parent;
        this.cluster = cluster;
    }

    /** Returns the directory of a new certificate. */
    public Path issue(CertifiedName.Role role, String name) throws IOException {
        Path directory = parent.resolve(name + "-certificate");
        authority
                .issue(new CertifiedName(cluster, role, name), begin, begin.plus(Duration.ofDays(1)))
                .write(directory);
        return directory;
    }
}
