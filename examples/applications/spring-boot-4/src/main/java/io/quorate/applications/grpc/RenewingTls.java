package io.quorate.applications.grpc;

import io.grpc.util.AdvancedTlsX509KeyManager;
import io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import io.netty.handler.ssl.util.TrustManagerFactoryWrapper;
import io.quorate.spi.tls.Credentials;
import java.io.File;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.stereotype.Component;

/**
 * Provides the SSL bundle {@code renewing}, which has the node's certificate. Spring's gRPC server reads an ordinary bundle only once,
 * whereas this one follows {@code cert.pem} and {@code key.pem} within a minute after both files have changed.
 */
@Component
@ConditionalOnProperty("quorate.transport-grpc.tls.directory")
final class RenewingTls implements SslBundleRegistrar, AutoCloseable {
    private final ScheduledExecutorService reloader = Executors.newSingleThreadScheduledExecutor();
    private final SslManagerBundle managers;

    RenewingTls(@Value("${quorate.transport-grpc.tls.directory}") String path)
            throws IOException, GeneralSecurityException {
        File directory = new File(path);
        AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
        managers = SslManagerBundle.of(
                new KeyManagerFactoryWrapper(keys),
                new TrustManagerFactoryWrapper(
                        Credentials.read(directory.toPath()).trustManager()));
        keys.updateIdentityCredentials(
                new File(directory, "cert.pem"), new File(directory, "key.pem"), 1, TimeUnit.MINUTES, reloader);
    }

    @Override
    public void registerBundles(SslBundleRegistry registry) {
        registry.registerBundle("renewing", SslBundle.of(null, null, null, null, managers));
    }

    @Override
    public void close() {
        reloader.shutdown();
    }
}
