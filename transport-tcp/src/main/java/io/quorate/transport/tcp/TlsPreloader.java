package io.quorate.transport.tcp;

import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.spi.tls.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Loads the JDK's cryptography in the background, while the first replica of a process recovers its storage. The first credentials
 * take about 0.3 s, and later ones a tenth of that, so it derives some from a secret that nothing uses.
 */
final class TlsPreloader {
    private static final AtomicBoolean HAS_STARTED = new AtomicBoolean();

    private TlsPreloader() {}

    static void startOnce() {
        if (HAS_STARTED.compareAndSet(false, true)) {
            Thread thread = new Thread(TlsPreloader::load, "quorate-tls-preloader");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void load() {
        try {
            new CredentialSource(Optional.empty(), Secret.generate(), Path.of(""))
                    .ofVisitor(Role.CLIENT, false)
                    .ifPresent(credentials -> credentials.engine(false));
        } catch (IOException | RuntimeException e) {
            // The transport's start reports the problem if it affects the node's own credentials.
        }
    }
}
