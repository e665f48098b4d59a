package io.quorate.transport.grpc.plugin;

import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.SettingException;
import io.quorate.spi.plugin.Settings;
import io.quorate.spi.stream.StreamTransport;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.transport.grpc.GrpcService;
import io.quorate.transport.grpc.GrpcStreams;
import jakarta.inject.Provider;
import java.nio.file.Path;
import java.util.Optional;

/** The plugin {@code transport = grpc}. */
public final class GrpcTransportPlugin extends Plugin {
    /** Creates the plugin. */
    public GrpcTransportPlugin() {
        super(Role.TRANSPORT, "grpc", SPI_VERSION);
    }

    @Override
    public Module module(Settings settings) {
        Optional<String> bind = ifSet(settings, "bind").map(settings::nodeAddress);
        Optional<CredentialSource> source = source(settings);
        return binder -> {
            Provider<Injector> injector = binder.getProvider(Injector.class);
            binder.bind(Transport.class)
                    .toProvider(() -> new StreamTransport(new GrpcStreams(bind, source, service(injector.get()))));
        };
    }

    private static Optional<CredentialSource> source(Settings settings) {
        Optional<Path> directory = ifSet(settings, "tls.directory").map(settings::directory);
        String plain = settings.config().getString("tls.plain");
        if (plain.equals("refused")) {
            return Optional.of(CredentialSource.of(directory));
        } else if (!plain.equals("accepted")) {
            throw new SettingException("tls.plain", "this is '" + plain + "', but must be refused or accepted");
        } else if (directory.isPresent()) {
            throw new SettingException(
                    "tls.plain", "a gRPC port serves either TLS or plaintext; remove this setting or tls.directory");
        }
        return Optional.empty();
    }

    private static Optional<GrpcService> service(Injector injector) {
        return Optional.ofNullable(injector.getExistingBinding(Key.get(GrpcService.class)))
                .map(binding -> binding.getProvider().get());
    }

    private static Optional<String> ifSet(Settings settings, String key) {
        return settings.config().getString(key).isEmpty() ? Optional.empty() : Optional.of(key);
    }
}
